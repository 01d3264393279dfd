package dev.paxoskv.node.tools.etcd;

import dev.paxoskv.node.platform.host.Volume;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A queue of received bytes, which overflows from memory into a temporary file. What the file cannot take stays in memory too,
 * so the caller's flow control must limit those bytes. For one writer and one reader.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
final class Spool implements AutoCloseable {
    private static final int READ_BYTES = 64 << 10;

    private final Path directory;
    private final int memoryLimit;
    private final long fileLimit;
    private final Deque<Held> memory = new ArrayDeque<>();
    /** A ring buffer. On POSIX systems it has no name, so not even a killed process leaves it behind. */
    private @Nullable FileChannel file;

    private long written;
    private long read;
    private long memoryBytes;
    private boolean overflowed;
    private boolean unwritable;
    private boolean finished;

    /** The next bytes. */
    record Chunk(byte[] bytes, boolean fromFile) {}

    /** Bytes in memory, which follow those of the file up to a position. */
    private record Held(byte[] bytes, long position) {}

    Spool(Path directory, int memoryLimit, long fileLimit) {
        this.directory = directory;
        this.memoryLimit = memoryLimit;
        this.fileLimit = fileLimit;
    }

    /** Returns whether the bytes went into the file. */
    synchronized boolean add(byte[] bytes) {
        if (finished) {
            return false;
        }
        notifyAll();
        if (memoryBytes >= memoryLimit && !unwritable) {
            if (written - read + bytes.length > fileLimit) {
                overflowed = true;
            } else if (write(bytes)) {
                return true;
            }
        }
        memory.add(new Held(bytes, written));
        memoryBytes += bytes.length;
        return false;
    }

    private boolean write(byte[] bytes) {
        try {
            if (file == null) {
                file = create(directory, fileLimit);
            }
            for (int done = 0; done < bytes.length; ) {
                long at = (written + done) % fileLimit;
                done += file.write(
                        ByteBuffer.wrap(bytes, done, (int) Math.min(bytes.length - done, fileLimit - at)), at);
            }
            written += bytes.length;
            return true;
        } catch (IOException _) {
            unwritable = true; // the sender waits instead
            return false;
        }
    }

    /** Leaves as much space as it may take, because etcd may need the same disk. */
    static FileChannel create(Path directory, long fileLimit) throws IOException {
        if (new Volume(Files.createDirectories(directory)).freeBytes() / 2 < fileLimit) {
            throw new IOException(directory + " needs " + 2 * fileLimit + " free bytes");
        }
        return FileChannel.open(
                Files.createTempFile(directory, "paxoskv-", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns null after the last bytes, and if none arrive in time. */
    synchronized @Nullable Chunk take(long nanos) throws IOException, InterruptedException {
        long end = System.nanoTime() + nanos;
        while (!isReady() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        if (isEmpty()) {
            return null;
        }
        long inFile = (memory.isEmpty() ? written : memory.element().position()) - read;
        Chunk chunk = inFile > 0 ? fromFile(inFile) : fromMemory();
        if (isEmpty()) {
            reset();
        }
        return chunk;
    }

    private Chunk fromFile(long available) throws IOException {
        long at = read % fileLimit;
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(READ_BYTES, Math.min(available, fileLimit - at)));
        if (Objects.requireNonNull(file).read(bytes, at) <= 0) {
            throw new EOFException("a temporary file in " + directory + " is cut short");
        }
        read += bytes.position();
        return new Chunk(Arrays.copyOf(bytes.array(), bytes.position()), true);
    }

    private Chunk fromMemory() {
        byte[] bytes = memory.remove().bytes();
        memoryBytes -= bytes.length;
        return new Chunk(bytes, false);
    }

    private boolean isEmpty() {
        return memory.isEmpty() && read == written;
    }

    /** Whether {@link #take} returns at once. */
    synchronized boolean isReady() {
        return finished || !isEmpty();
    }

    /** Whether the file has reached its limit since the queue was last empty. */
    synchronized boolean hasOverflowed() {
        return overflowed;
    }

    /** Accepts no more bytes. */
    synchronized void finish() {
        finished = true;
        notifyAll();
    }

    private void reset() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException _) {
            // nothing in it is needed
        }
        file = null;
        written = 0;
        read = 0;
        overflowed = false;
        unwritable = false;
    }

    @Override
    public synchronized void close() {
        finish();
        memory.clear();
        reset();
    }
}
