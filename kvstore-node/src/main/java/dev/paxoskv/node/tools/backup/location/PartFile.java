package dev.paxoskv.node.tools.backup.location;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file that one process writes under a temporary name. It gets its final name when it is complete. */
final class PartFile extends SnapshotOutput {
    private final Path path;
    private final Path name;
    private final FileChannel channel;
    private boolean named;

    private PartFile(Path path, Path name, FileChannel channel) {
        this.path = path;
        this.name = name;
        this.channel = channel;
    }

    /** Opens the file; overwrites the rest of an earlier attempt. */
    static PartFile open(Path path, Path name) throws IOException {
        requireRegular(path);
        FileChannel channel = PrivateFiles.open(
                path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
        if (channel.tryLock() == null) {
            channel.close();
            throw new LocationException(path + " is being written by another process");
        }
        return new PartFile(path, name, channel);
    }

    private static void requireRegular(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " is not a regular file; move it away");
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer left = ByteBuffer.wrap(bytes, offset, length);
        while (left.hasRemaining()) {
            channel.write(left);
        }
    }

    @Override
    public void restart() throws IOException {
        channel.truncate(0);
        channel.position(0);
    }

    @Override
    public long length() throws IOException {
        return channel.position();
    }

    /** Replaces an existing regular file. */
    @Override
    public void complete(@Nullable Check check) throws IOException {
        channel.force(true);
        if (check != null) {
            try (InputStream written = Files.newInputStream(path)) {
                check.of(written);
            }
        }
        requireRegular(name);
        Files.move(path, name, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        named = true;
        try (FileChannel directory = FileChannel.open(name.toAbsolutePath().getParent())) {
            directory.force(true);
        }
    }

    /** Deletes the file unless it got its final name: a partial file has no use. */
    @Override
    public void close() throws IOException {
        try (channel) {
            if (!named) {
                Files.deleteIfExists(path);
            }
        }
    }
}
