package dev.paxoskv.node.server.service.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.data.storage.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A file of lines with a limited size. A full file gets the suffix {@code .1}, the one before it {@code .2}, and so on; the oldest
 * is deleted. Only its owner can read the files. Not thread-safe.
 */
final class RotatedFile implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(RotatedFile.class);

    private final Path path;
    private final long maxBytes;
    private final int maxFiles;
    private @Nullable FileChannel channel;

    /**
     * Opens a file, and creates it if necessary.
     *
     * @param maxBytes the size of a file
     * @param maxFiles the number of files
     * @throws IOException if the file cannot be written
     */
    RotatedFile(Path path, long maxBytes, int maxFiles) throws IOException {
        this.path = path.toAbsolutePath();
        this.maxBytes = maxBytes;
        this.maxFiles = maxFiles;
        open();
    }

    Path path() {
        return path;
    }

    private FileChannel open() throws IOException {
        FileChannel opened = channel;
        if (opened == null) {
            PrivateFiles.createDirectories(path.resolveSibling(""));
            opened = PrivateFiles.open(path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND));
            channel = opened;
        }
        return opened;
    }

    /** Appends a line. After a failure, the next call opens the file again. */
    void append(String line) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(UTF_8));
        try {
            long size = open().size();
            if (size > 0 && size + bytes.remaining() > maxBytes) {
                close();
                rotate();
            }
            FileChannel current = open();
            while (bytes.hasRemaining()) {
                current.write(bytes);
            }
        } catch (IOException failure) {
            close();
            throw failure;
        }
    }

    private void rotate() throws IOException {
        for (int number = maxFiles - 1; number > 0; number--) {
            Path from = numbered(number - 1);
            if (Files.exists(from)) {
                Files.move(from, numbered(number), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path numbered(int number) {
        return number == 0 ? path : path.resolveSibling(path.getFileName() + "." + number);
    }

    @Override
    public void close() {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException failure) {
                LOG.warnf("cannot close the audit log %s: %s", path, failure);
            }
        }
    }
}
