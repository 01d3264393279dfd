package dev.paxoskv.node.data.storage.mvstore.disk;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.platform.host.HostFeature;
import dev.paxoskv.node.platform.host.Volume;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A directory of the file system. */
public final class DirectoryDisk implements Disk {
    /** Java copies a heap buffer into a direct one before writing, so large buffers are written in pieces. */
    private static final int PIECE_BYTES = 1 << 20;

    private static final int PAGE_BYTES = 4 << 10;

    private final Path directory;
    private final Volume volume;

    public DirectoryDisk(Path directory) {
        this.directory = directory;
        volume = new Volume(directory);
    }

    @Override
    public SortedSet<String> list() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            SortedSet<String> names = new TreeSet<>();
            files.forEach(file -> names.add(file.getFileName().toString()));
            return names;
        }
    }

    @Override
    public File open(String name, Access access) throws IOException {
        Set<? extends OpenOption> options = switch (access) {
            case READ -> Set.of(StandardOpenOption.READ);
            case WRITE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
            case CREATE ->
                Set.of(
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING);
        };
        return new ChannelFile(PrivateFiles.open(directory.resolve(name), options));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(
                directory.resolve(from),
                directory.resolve(to),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(directory.resolve(name));
    }

    @Override
    public void syncDirectory() throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public long freeBytes() throws IOException {
        long free = volume.freeBytes();
        if (free == Volume.UNKNOWN_FREE_BYTES) {
            HostFeature.FREE_SPACE.reportMissing("the volume of " + directory + " reports no size");
        }
        return free;
    }

    @Override
    public Object identity(String name) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(directory.resolve(name), BasicFileAttributes.class)
                        .fileKey(),
                name);
    }

    @Override
    public String path(String name) {
        return directory.resolve(name).toString();
    }

    private record ChannelFile(FileChannel channel) implements File {

        @Override
        public void read(ByteBuffer into, long position) throws IOException {
            long at = position;
            while (into.hasRemaining()) {
                int read = channel.read(into, at);
                if (read < 0) {
                    throw new EOFException("the file ends at byte " + at);
                }
                at += read;
            }
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            writeInPieces(from, position, PIECE_BYTES);
        }

        /** Linux caches a large write as one unit, and each later write into it would dirty all of it. */
        @Override
        public void prefill(ByteBuffer from, long position) throws IOException {
            writeInPieces(from, position, PAGE_BYTES);
        }

        private void writeInPieces(ByteBuffer from, long position, int pieceBytes) throws IOException {
            int end = from.limit();
            long at = position;
            while (from.position() < end) {
                from.limit(Math.min(end, from.position() + pieceBytes));
                at += channel.write(from, at);
                from.limit(end);
            }
        }

        @Override
        public void force() throws IOException {
            // without the metadata: this omits time stamps, but never a size that reading needs
            channel.force(false);
        }

        @Override
        public File watched() throws IOException {
            return new WatchedFile(this);
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
