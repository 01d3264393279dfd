package dev.paxoskv.node.data.storage.mvstore.chunk;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.zip.ZipOutputStream;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.RandomAccessStore;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.WriteBuffer;
import org.jspecify.annotations.Nullable;

/** MVStore's file format and rules, on a {@link Disk}. */
public class DiskFileStore extends RandomAccessStore {
    private static final int SMALLEST_BUFFER_BYTES = 64 << 10;

    /** MVStore measures the size of a chunk in such blocks. */
    private static final int BLOCK_BYTES = 4096;

    /** Holds the page of any block that has more than one version. */
    private static final int PAGE_BUFFER_BYTES = 24 << 10;

    private static final ThreadLocal<ByteBuffer> PAGE_BUFFER =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(PAGE_BUFFER_BYTES));

    private final String path;
    private final Disk disk;
    private final Disk.File file;
    private final ChunkBuffers buffers = new ChunkBuffers();
    private @Nullable Runnable onCaptured;
    private Collection<SFChunk> rewriteCandidates = List.of();

    @SuppressWarnings("this-escape") // init and setSize only set fields of MVStore's class
    public DiskFileStore(Disk disk, String name, Disk.Access access, Map<String, Object> config) throws IOException {
        super(config);
        this.disk = disk;
        path = disk.path(name);
        file = disk.open(name, access).watched();
        init(path, access == Disk.Access.READ);
        setSize(file.size());
    }

    /** Reads a page of a chunk into a buffer that the thread reuses. So the data types of all maps must copy what they read. */
    @Override
    public ByteBuffer readFully(@Nullable SFChunk chunk, long position, int length) {
        return chunk == null || length > PAGE_BUFFER_BYTES
                ? read(position, length)
                : read(position, PAGE_BUFFER.get().clear().limit(length));
    }

    /** Reads this number of bytes at a position. */
    final ByteBuffer read(long position, int length) {
        return read(position, ByteBuffer.allocate(length));
    }

    private ByteBuffer read(long position, ByteBuffer into) {
        int length = into.remaining();
        try {
            file.read(into, position);
        } catch (IOException e) {
            throw DataUtils.newMVStoreException(
                    DataUtils.ERROR_READING_FAILED, "reading {0} bytes at {1} of {2}: {3}", length, position, path, e);
        }
        readCount.incrementAndGet();
        readBytes.addAndGet(length);
        return into.rewind();
    }

    @Override
    protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer from) {
        int length = from.remaining();
        setSize(Math.max(size(), position + length));
        try {
            file.write(from, position);
        } catch (IOException e) {
            throw failed("writing", e);
        }
        writeCount.incrementAndGet();
        writeBytes.addAndGet(length);
    }

    /** Runs this once, on the committing thread, as soon as the next commit has captured the roots of all maps. */
    public final void onNextCapture(Runnable action) {
        onCaptured = action;
    }

    /** MVStore calls this when a commit starts to serialize: the roots are captured, and writing starts. */
    @Override
    public WriteBuffer getWriteBuffer() {
        Runnable action = onCaptured;
        onCaptured = null;
        if (action != null) {
            action.run();
        }
        // allocate its maximum size, because growing it would temporarily need more than twice as much
        return buffers.take(SMALLEST_BUFFER_BYTES + Math.max(0, getMvStore().getUnsavedMemory()));
    }

    @Override
    public final void releaseWriteBuffer(WriteBuffer buffer) {
        buffers.keep(buffer);
    }

    /** Frees the buffer that is kept for the next commit. Thread-safe. */
    public final void discardWriteBuffer() {
        buffers.discard();
    }

    public final Collection<SFChunk> chunks() {
        return getChunks().values();
    }

    /** Sets the chunks that MVStore's next compaction, on this thread, may copy pages out of. */
    public final void rewriteOnly(Collection<SFChunk> candidates) {
        rewriteCandidates = candidates;
    }

    @Override
    public final Collection<SFChunk> getRewriteCandidates() {
        return rewriteCandidates;
    }

    /** The free space inside the file, in bytes: later commits use it before the file grows. Thread-safe. */
    public final long reusableBytes() {
        long used = 0;
        for (SFChunk chunk : getChunks().values()) {
            used += (long) chunk.len * BLOCK_BYTES;
        }
        return Math.max(0, size() - used);
    }

    /** The largest free space between two chunks, in bytes. Thread-safe, but inexact while a commit places its chunk. */
    public final long largestGap() {
        SortedMap<Long, Long> ends = new TreeMap<>();
        for (SFChunk chunk : getChunks().values()) {
            long block = chunk.block;
            if (block > 0 && block < size() / BLOCK_BYTES) { // otherwise it is not in the file yet
                ends.put(block, block + chunk.len);
            }
        }
        long largest = 0;
        long end = 0;
        for (Map.Entry<Long, Long> chunk : ends.entrySet()) {
            largest = Math.max(largest, chunk.getKey() - end);
            end = chunk.getValue();
        }
        return largest * BLOCK_BYTES;
    }

    /** The space that later commits can use, inside the file and on the volume; 0 if the volume cannot be read. */
    public final long freeBytes() {
        try {
            return disk.freeBytes() + reusableBytes();
        } catch (IOException unreadable) {
            return 0;
        }
    }

    /** The versions that were skipped when the file was opened, and why; null if the newest version was used. */
    public @Nullable String fallback() {
        return null;
    }

    /**
     * Starts to record the position of the newest chunk, so that a start does not have to search for it. The newest chunk
     * must be durable. Older versions of PaxosKV do not update this record, so they must not open the file any more.
     */
    public void recordNewestChunk() {}

    /** Maps with this number and above belong to states. Called before anything is written. */
    public void stateMapsFrom(int map) {}

    /**
     * Reads all chunks that are in use and returns the damaged ones. Thread-safe.
     *
     * @param onRead called with the number of bytes after each piece; may wait
     */
    public List<DamagedChunk> findDamage(IntConsumer onRead) {
        return List.of();
    }

    /** Whether another process has overwritten or truncated the file. Thread-safe. */
    public final boolean isOverwritten() {
        return file.isOverwritten();
    }

    /** The bytes written since this was opened. */
    public final long writtenBytes() {
        return writeBytes.get();
    }

    /** The bytes read and written since this was opened. */
    public final long workedBytes() {
        return readBytes.get() + writeBytes.get();
    }

    @Override
    public void sync() {
        try {
            file.force();
        } catch (IOException e) {
            throw failed("syncing", e);
        }
    }

    @Override
    protected void truncate(long size) {
        try {
            file.truncate(size);
        } catch (IOException e) {
            throw failed("truncating", e);
        }
        writeCount.incrementAndGet();
        setSize(Math.min(size(), size));
    }

    private RuntimeException failed(String what, IOException e) {
        return DataUtils.newMVStoreException(DataUtils.ERROR_WRITING_FAILED, what + " {0}: {1}", path, e);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw failed("closing", e);
        } finally {
            super.close();
        }
    }

    @Override
    public void open(String fileName, boolean readOnly, char[] encryptionKey) {
        throw new UnsupportedOperationException("it is already open");
    }

    @Override
    public RandomAccessStore open(String fileName, boolean readOnly) {
        throw new UnsupportedOperationException("only MVStore's offline compaction opens a second file");
    }

    @Override
    public void backup(ZipOutputStream out) {
        throw new UnsupportedOperationException("use a snapshot for a backup, not a copy of the file");
    }
}
