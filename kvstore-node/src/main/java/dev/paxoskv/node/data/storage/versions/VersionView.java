package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.Changes;
import dev.paxoskv.node.data.storage.versions.index.IndexReader;
import dev.paxoskv.node.data.storage.versions.index.KeyEntry;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The state after a change. It consists of numbers, and so keeps no memory of the index. */
class VersionView implements StateView {
    private static final byte[] FIRST_KEY = {};

    private final Values values;
    private final IndexReader index;
    private final long lastChange;
    private final Origin origin;

    /** The state in which a view was taken. A view of an older revision has the same origin. */
    record Origin(long lastChange, long size, long versionCount) {}

    VersionView(Values values, IndexReader index, Origin origin) {
        this(values, index, origin, origin.lastChange);
    }

    private VersionView(Values values, IndexReader index, Origin origin, long lastChange) {
        this.values = values;
        this.index = index;
        this.origin = origin;
        this.lastChange = lastChange;
    }

    @Override
    public @Nullable Version get(byte[] key) {
        KeyEntry entry = index.find(key);
        long change = index.changeAt(key, entry, lastChange);
        return Changes.isLive(change) ? values.version(entry, Changes.number(change)) : null;
    }

    @Override
    public @Nullable VersionInfo info(byte[] key) {
        KeyEntry entry = index.find(key);
        long change = index.changeAt(key, entry, lastChange);
        return Changes.isLive(change) ? values.info(entry, Changes.number(change)) : null;
    }

    @Override
    public VersionCursor range(byte[] from, byte @Nullable [] to) {
        return new CurrentVersions(values, index, from, to, lastChange);
    }

    @Override
    public long count(byte[] from, byte @Nullable [] to) {
        return Keys.isBefore(from, to) ? index.count(from, to, lastChange) : 0;
    }

    @Override
    public OptionalLong quickCount(byte[] from, byte @Nullable [] to) {
        return Keys.isBefore(from, to) ? index.quickCount(from, to, lastChange) : OptionalLong.of(0);
    }

    @Override
    public long size() {
        return lastChange == origin.lastChange ? origin.size : count(FIRST_KEY, null);
    }

    @Override
    public StateView at(long revision) {
        return new VersionView(values, index, origin, Math.min(origin.lastChange, values.blocks.lastChange(revision)));
    }

    @Override
    public VersionCursor versions(byte[] from, long fromRevision, byte @Nullable [] to) {
        long firstKeyLimit = fromRevision == Long.MAX_VALUE ? lastChange : values.blocks.lastChange(fromRevision);
        return new AllVersions(values, index, from, to, firstKeyLimit, lastChange);
    }

    @Override
    public VersionCursor changes(long fromRevision, int fromSubRevision) {
        return new ChangeCursor(values.blocks, index, fromRevision, fromSubRevision, lastChange, true);
    }

    @Override
    public VersionCursor scanChanges(long fromRevision, int fromSubRevision) {
        return new ChangeCursor(values.blocks, index, fromRevision, fromSubRevision, lastChange, false);
    }

    @Override
    public long changesSince(long revision) {
        // compaction may have removed the last change up to the revision, but not the next one
        Blocks.Found next = values.blocks.findFrom(values.blocks.lastChange(revision) + 1);
        return next == null ? 0 : Math.max(0, lastChange - next.change() + 1);
    }

    @Override
    public long versionCount() {
        return origin.versionCount;
    }
}
