package dev.paxoskv.node.data.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Set;
import java.util.zip.CRC32C;

/** The file of a data directory with the evidence for and against its member. A directory is complete without it. */
public record HistoryFile(Path directory) {
    /** The name of the file. */
    public static final String NAME = "paxoskv.history";

    /** Its name while it is written. */
    public static final String NEW = NAME + ".new";

    private static final int MAX_BYTES = 1 << 20;

    /** Returns the content; none if there is no file. */
    public byte[] read() throws IOException {
        try (InputStream in = Files.newInputStream(directory.resolve(NAME))) {
            byte[] all = in.readNBytes(MAX_BYTES);
            byte[] content = Arrays.copyOf(all, Math.max(0, all.length - Integer.BYTES));
            if (!sealed(content).equals(ByteBuffer.wrap(all))) {
                throw new IOException(directory.resolve(NAME) + " has a wrong checksum");
            }
            return content;
        } catch (NoSuchFileException none) {
            return new byte[0];
        }
    }

    /** Replaces the content in one step; durable when this returns. */
    public void write(byte[] content) throws IOException {
        Path next = directory.resolve(NEW);
        try (FileChannel file = PrivateFiles.open(next, Set.of(CREATE, WRITE, TRUNCATE_EXISTING))) {
            ByteBuffer bytes = sealed(content);
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            file.force(false);
        }
        Files.move(next, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel names = FileChannel.open(directory)) {
            names.force(true);
        }
    }

    /**
     * The same for a running node. If its other files are deleted, it fails and leaves the directory empty: {@code kubeadm reset}
     * deletes them before it stops the node, and {@code kubeadm join} refuses a directory with any file.
     */
    public void writeBesideData(byte[] content) throws IOException {
        requireData();
        write(content);
        requireData();
    }

    private void requireData() throws IOException {
        Set<Path> own = Set.of(directory.resolve(NAME), directory.resolve(NEW));
        try (DirectoryStream<Path> others = Files.newDirectoryStream(directory, file -> !own.contains(file))) {
            if (others.iterator().hasNext()) {
                return;
            }
        }
        for (Path file : own) {
            Files.deleteIfExists(file);
        }
        throw new IOException("the data in " + directory + " was deleted");
    }

    private static ByteBuffer sealed(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt((int) checksum.getValue())
                .flip();
    }
}
