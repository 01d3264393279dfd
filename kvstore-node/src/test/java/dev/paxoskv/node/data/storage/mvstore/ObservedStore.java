package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.type.LongDataType;
import org.jspecify.annotations.Nullable;

/** The real MVStore with the settings of a node, but with its own recovery and no checksums. Records all its writes. */
final class ObservedStore implements AutoCloseable {
    static final int CACHE_MEGABYTES = 16;
    static final int VALUE_BYTES = 1000;

    /**
     * A write to the file.
     *
     * @param chunk null for a write that is no chunk
     * @param lastVersion the version of the chunk that the file called its last one then
     */
    record Write(@Nullable SFChunk chunk, long position, ByteBuffer bytes, long lastVersion, Thread thread) {}

    final List<Write> writes = new ArrayList<>();
    final MVStore store;
    final DiskFileStore file;
    boolean failsWrites;
    boolean failsReads;
    private final StoreFile maps;

    ObservedStore(Path directory, Disk.Access access) throws IOException {
        maps = StoreFile.open(new DirectoryDisk(directory), StoreFile.NAME, access, CACHE_MEGABYTES, Observed::new);
        store = maps.store();
        file = maps.file();
    }

    MVMap<Long, byte[]> map(String name) {
        return StoreFile.openMap(store, name, LongDataType.INSTANCE, BytesType.INSTANCE);
    }

    static byte[] value(int content) {
        byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, (byte) content);
        return value;
    }

    /** Sets the keys from one up to another. */
    static void fill(MVMap<Long, byte[]> map, int from, int to, int content) {
        for (long key = from; key < to; key++) {
            map.put(key, value(content));
        }
    }

    /** Commits, and returns the write of the chunk. */
    Write commit() {
        store.commit();
        return chunkWrites().getLast();
    }

    List<Write> chunkWrites() {
        return writes.stream().filter(write -> write.chunk() != null).toList();
    }

    void emptyCache() {
        store.setCacheSize(store.getCacheSize() << 10);
    }

    @Override
    public void close() {
        maps.close();
    }

    private final class Observed extends DiskFileStore {
        Observed(Disk disk, String name, Disk.Access access, Map<String, Object> config) throws IOException {
            super(disk, name, access, config);
        }

        @Override
        protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer from) {
            if (failsWrites) {
                throw DataUtils.newMVStoreException(DataUtils.ERROR_WRITING_FAILED, "a failed write");
            }
            ByteBuffer copy =
                    ByteBuffer.allocate(from.remaining()).put(from.duplicate()).flip();
            writes.add(new Write(
                    chunk, position, copy, lastChunk == null ? 0 : lastChunk.version, Thread.currentThread()));
            super.writeFully(chunk, position, from);
        }

        @Override
        public ByteBuffer readFully(@Nullable SFChunk chunk, long position, int length) {
            if (failsReads) {
                throw DataUtils.newMVStoreException(DataUtils.ERROR_READING_FAILED, "a failed read");
            }
            return super.readFully(chunk, position, length);
        }
    }
}
