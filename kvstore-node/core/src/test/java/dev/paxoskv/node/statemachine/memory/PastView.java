package dev.paxoskv.node.statemachine.memory;

import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import org.jspecify.annotations.Nullable;

/** The state after an old revision. */
record PastView(MemoryView view, long revision) implements StateView {

    private static final byte[] FIRST_KEY = {};

    @Override
    public @Nullable Version get(byte[] key) {
        return view.versionAt(key, revision);
    }

    @Override
    public @Nullable VersionInfo info(byte[] key) {
        Version version = get(key);
        return version == null ? null : version.info();
    }

    @Override
    public VersionCursor range(byte[] from, byte @Nullable [] to) {
        return new PastCursor(view, revision, from, to);
    }

    @Override
    public long count(byte[] from, byte @Nullable [] to) {
        return countAll(range(from, to));
    }

    @Override
    public long size() {
        return count(FIRST_KEY, null);
    }

    @Override
    public StateView at(long older) {
        return new PastView(view, older);
    }

    @Override
    public VersionCursor versions(byte[] from, long fromRevision, byte @Nullable [] to) {
        throw new UnsupportedOperationException("all versions are read from a published view");
    }

    @Override
    public VersionCursor changes(long fromRevision, int fromSubRevision) {
        throw new UnsupportedOperationException("changes are read from a published view");
    }

    @Override
    public long changesSince(long older) {
        throw new UnsupportedOperationException("changes are counted in a published view");
    }

    @Override
    public long versionCount() {
        throw new UnsupportedOperationException("all versions are counted in a published view");
    }

    private static long countAll(VersionCursor cursor) {
        long count = 0;
        while (cursor.next()) {
            count++;
        }
        return count;
    }
}
