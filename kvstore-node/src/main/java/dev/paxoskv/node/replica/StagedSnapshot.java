package dev.paxoskv.node.replica;

import dev.paxoskv.node.snapshot.Frame;
import dev.paxoskv.node.snapshot.SnapshotException;
import dev.paxoskv.node.snapshot.SnapshotHeader;
import dev.paxoskv.node.snapshot.SnapshotReader;
import dev.paxoskv.node.snapshot.SnapshotSink;
import dev.paxoskv.node.storage.Pieces;
import dev.paxoskv.node.storage.PrivateFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The file in which another member's snapshot is collected: its frames, each with its length in front. There is one at a
 * time. The next process removes the file of an earlier one, so it does not need to be durable. It is synced only so
 * that it reaches the disk in {@link Pieces}.
 */
final class StagedSnapshot implements AutoCloseable {
    private static final String NAME = "incoming.snapshot";
    private static final int BUFFER_BYTES = 1 << 20;

    private final Path file;
    private final FileChannel channel;
    private final DataOutputStream out;
    private final SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
    private long bytes;
    private long syncedBytes;
    private final AtomicLong readBytes = new AtomicLong();
    private volatile boolean closed;

    private StagedSnapshot(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
    }

    /** Removes the file of an earlier process. */
    static void removeLeftOver(Path directory) {
        try {
            Files.deleteIfExists(directory.resolve(NAME));
        } catch (IOException stuck) {
            throw new SnapshotException("cannot remove " + directory.resolve(NAME) + ": " + stuck, stuck);
        }
    }

    /** Creates an empty file. */
    static StagedSnapshot create(Path directory) throws IOException {
        PrivateFiles.createDirectories(directory);
        Path file = directory.resolve(NAME);
        FileChannel channel = PrivateFiles.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING));
        return new StagedSnapshot(file, channel);
    }

    /** The frames that were read and verified so far, and the next position. */
    SnapshotReader reader() {
        return reader;
    }

    /**
     * Verifies and stores the next frame.
     *
     * @throws SnapshotException if it is damaged, or not the next one
     * @throws IOException if it cannot be written
     */
    void append(byte[] frame) throws IOException {
        reader.accept(frame);
        out.writeInt(frame.length);
        out.write(frame);
        bytes += frame.length;
        if (reader.isComplete()) {
            out.close();
        } else if (bytes - syncedBytes >= Pieces.BYTES) {
            syncedBytes = bytes;
            channel.force(false);
        }
    }

    /** The header of the snapshot, once its first frame has arrived. */
    SnapshotHeader header() {
        return reader.header();
    }

    /** The size of its frames so far. */
    long bytes() {
        return bytes;
    }

    /**
     * Reads a complete snapshot, and verifies everything again.
     *
     * @throws SnapshotException if the file is damaged
     * @throws IOException if it cannot be read
     */
    void readInto(SnapshotSink sink) throws IOException {
        SnapshotReader again = new SnapshotReader(sink);
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            while (!again.isComplete()) {
                int length = in.readInt();
                if (length < 0 || length > Frame.MAX_BYTES) {
                    throw new SnapshotException(file + " is damaged: it has a frame of " + length + " bytes");
                }
                byte[] frame = new byte[length];
                in.readFully(frame);
                again.accept(frame);
                readBytes.addAndGet(length);
            }
        } catch (EOFException cutShort) {
            throw new SnapshotException(file + " is damaged: it is truncated", cutShort);
        }
    }

    /** How far {@link #readInto} is. Thread-safe. */
    long readBytes() {
        return readBytes.get();
    }

    /** Frees the space of a complete snapshot that was read. The next transfer still waits for {@link #close}. */
    void deleteFile() throws IOException {
        try (FileChannel deleted = FileChannel.open(file, StandardOpenOption.WRITE)) {
            Files.delete(file); // first, so that a failure below frees the rest
            long step = Pieces.freedAtOnce(deleted.size(), Pieces.BYTES);
            for (long size = deleted.size() - step; size > 0; size -= step) {
                deleted.truncate(size).force(false);
            }
        } catch (NoSuchFileException _) {
            // it was deleted before
        }
    }

    /** Whether the file is no longer needed, so that there can be another one. Thread-safe. */
    boolean isClosed() {
        return closed;
    }

    /** Removes the file. */
    @Override
    public void close() throws IOException {
        try (out) {
            deleteFile();
        } finally {
            closed = true;
        }
    }
}
