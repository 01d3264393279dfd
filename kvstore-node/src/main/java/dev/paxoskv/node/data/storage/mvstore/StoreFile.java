package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Damage;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.DataType;
import org.h2.mvstore.type.LongDataType;
import org.jspecify.annotations.Nullable;

/**
 * The MVStore file with all maps of a node. Changes are in memory until a commit, and only callers of {@link MVStore#commit}
 * commit.
 */
public final class StoreFile implements AutoCloseable {
    public static final String NAME = SafeFileStore.STORE_FILE;

    /** The name of the file while it is being formatted. */
    static final String NEW = "paxoskv.mv.new";

    /**
     * The number of versions whose pages are kept; older pages may be overwritten, unless a reader pins them. Checkpoints
     * are synced one by one, so a power failure needs the last one, and damage to that one needs the one before. Each
     * further version uses as much space as a checkpoint.
     */
    static final int VERSIONS_TO_KEEP = 5;

    /**
     * A changed page is rewritten as a whole, so pages are small: their size determines the cost of a checkpoint with random
     * keys. 60,000 updates of a million keys of 256 bytes write 78 MiB with pages of 4 KiB, 128 with 8, 200 with 16
     * ({@code StorageBenchmark}).
     */
    private static final int PAGE_BYTES = 4 << 10;

    /** Creates the file store: {@code SafeFileStore}, except in tests that show its purpose. */
    interface FileStoreFactory {
        DiskFileStore open(Disk disk, String name, Disk.Access access, Map<String, Object> config) throws IOException;
    }

    private final String path;
    private final DiskFileStore file;
    private final MVStore store;
    private final FileCompaction compaction;
    private final MVMap<Long, StoredEntry> log;
    private final MVMap<Long, byte[]> reconfigurations;
    private final MetaMap meta;
    private final StateMaps states;

    private StoreFile(String path, DiskFileStore file, MVStore store) {
        this.path = path;
        this.file = file;
        this.store = store;
        this.compaction = new FileCompaction(file, store);
        this.log = openMap(store, "log", LongDataType.INSTANCE, StoredEntry.Type.INSTANCE);
        this.reconfigurations = openMap(store, "reconfigurations", LongDataType.INSTANCE, BytesType.INSTANCE);
        this.meta = new MetaMap(store);
        this.states = new StateMaps(store);
        // map numbers only grow, and states are always created later
        file.stateMapsFrom(1 + Math.max(log.getId(), Math.max(reconfigurations.getId(), meta.getId())));
    }

    static <K, V> MVMap<K, V> openMap(MVStore store, String name, DataType<K> keys, DataType<V> values) {
        return store.openMap(
                name, new MVMap.Builder<K, V>().keyType(new ExactType<>(keys)).valueType(new ExactType<>(values)));
    }

    /** Opens the file at its newest complete version. */
    static StoreFile open(Disk disk, String name, Disk.Access access, int cacheMegabytes, FileStoreFactory factory)
            throws IOException {
        Map<String, Object> config = new HashMap<>();
        config.put("cacheSize", cacheMegabytes);
        config.put("pageSplitSize", PAGE_BYTES);
        String path = disk.path(name);
        DiskFileStore file = factory.open(disk, name, access, config);
        try {
            MVStore store = new MVStore.Builder()
                    .adoptFileStore(file)
                    .autoCommitDisabled()
                    .autoCommitBufferSize(0)
                    .open();
            store.setVersionsToKeep(VERSIONS_TO_KEEP);
            // with 0, MVStore would not reuse the space of chunks that were written while the clock was ahead
            store.setRetentionTime(-1);
            return new StoreFile(path, file, store);
        } catch (MVStoreException e) {
            throw Damage.in(path, String.valueOf(e.getMessage()), e);
        }
    }

    /** The log's entries that an older version of PaxosKV stored here, by slot, except those that are in the journal. */
    MVMap<Long, StoredEntry> log() {
        return log;
    }

    /** The reconfigurations among the log's entries, by slot. */
    MVMap<Long, byte[]> reconfigurations() {
        return reconfigurations;
    }

    MetaMap meta() {
        return meta;
    }

    /** The maps of the states in this file. */
    StateMaps states() {
        return states;
    }

    FileCompaction compaction() {
        return compaction;
    }

    MVStore store() {
        return store;
    }

    DiskFileStore file() {
        return file;
    }

    /** Returns the exception for a failure to read this file. */
    StorageException unreadable(MVStoreException e) {
        return new StorageException("Cannot read " + path + ": " + e.getMessage(), e);
    }

    /** The versions that were skipped when the file was opened. */
    @Nullable String fallback() {
        return file.fallback();
    }

    /** Closes the file without writing uncommitted changes. */
    @Override
    public void close() {
        store.closeImmediately();
    }
}
