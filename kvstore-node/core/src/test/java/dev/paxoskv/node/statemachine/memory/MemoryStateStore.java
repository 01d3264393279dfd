package dev.paxoskv.node.statemachine.memory;

import dev.paxoskv.node.statemachine.store.PinnedView;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state on the heap, in persistent trees: a view is a pair of roots. The data is lost with the process.
 *
 * <p>This is the reference for tests and the simulator. It is simple rather than fast, and shares no code with the
 * store that it is compared to. It can store 2^31 - 1 versions. One writer; any thread may read published views.
 */
public final class MemoryStateStore implements StateStore {

    private MemoryView state = MemoryView.EMPTY;
    private MemoryView marked = MemoryView.EMPTY;
    private long compactRevision;
    private final MemoryCompaction compaction = new MemoryCompaction();
    private final TreeMap<String, byte[]> meta = new TreeMap<>();

    /** Returns an independent store with the current content, as after a crash directly after a checkpoint. */
    public MemoryStateStore copy() {
        MemoryStateStore copy = new MemoryStateStore();
        copy.state = state;
        copy.meta.putAll(meta);
        return copy;
    }

    /** Fills this store, which must be empty, with a state whose versions may come in any order. */
    public StateSink sink() {
        return new StateSink() {
            @Override
            public void add(byte[] key, Version version) {
                state = state.with(key, version);
            }

            @Override
            public void putMeta(String name, byte[] value) {
                meta.put(name, value);
            }
        };
    }

    @Override
    public void put(byte[] key, Version version) {
        state = state.with(key, version);
    }

    @Override
    public void mark() {
        marked = state;
    }

    @Override
    public void commit() {
        marked = MemoryView.EMPTY;
    }

    @Override
    public void rollback() {
        state = marked;
    }

    @Override
    public boolean compact(int maxVersions) {
        if (compaction.isDue(compactRevision)) {
            state = compaction.step(state, compactRevision, maxVersions);
        }
        return compaction.isDue(compactRevision);
    }

    @Override
    public byte @Nullable [] meta(String name) {
        return meta.get(name);
    }

    @Override
    public void putMeta(String name, byte[] value) {
        meta.put(name, value);
    }

    @Override
    public StateView publish(long leastRevision) {
        compactRevision = leastRevision;
        return state;
    }

    @Override
    public PinnedView pin() {
        return new PinnedView(state, () -> {});
    }

    @Override
    public @Nullable Version get(byte[] key) {
        return state.get(key);
    }

    @Override
    public @Nullable VersionInfo info(byte[] key) {
        return state.info(key);
    }

    @Override
    public VersionCursor range(byte[] from, byte @Nullable [] to) {
        return state.range(from, to);
    }

    @Override
    public long count(byte[] from, byte @Nullable [] to) {
        return state.count(from, to);
    }

    @Override
    public long size() {
        return state.size();
    }

    @Override
    public StateView at(long revision) {
        return state.at(revision);
    }

    @Override
    public VersionCursor versions(byte[] from, long fromRevision, byte @Nullable [] to) {
        return state.versions(from, fromRevision, to);
    }

    @Override
    public VersionCursor changes(long fromRevision, int fromSubRevision) {
        return state.changes(fromRevision, fromSubRevision);
    }

    @Override
    public long changesSince(long revision) {
        return state.changesSince(revision);
    }

    @Override
    public long versionCount() {
        return state.versionCount();
    }
}
