package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateHash;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;

/**
 * Computes {@link ReadView#hash(long)} in short steps. Each step may read a newer view, so a slow scan holds none, and delays no
 * compaction. Members of different versions compare the result, so it must never change. Not thread-safe.
 */
public final class ContentScan {
    /** A key counts as this many bytes more, because its value may cost the read of a block. */
    private static final int KEY_COST = 1024;

    private final long revision;
    private final StateHash hash;
    private byte[] next = {};

    public ContentScan(long revision) {
        this.revision = revision;
        hash = new StateHash(revision);
    }

    /** Whether a view has reached the revision, and has not compacted it. */
    public boolean canRead(ReadView view) {
        return view.compactRevision() <= revision && revision <= view.revision();
    }

    /**
     * Reads at least one key, and returns whether the scan is complete.
     *
     * @param bytes about how much to read
     * @throws IllegalArgumentException if it {@linkplain #canRead cannot read} the view
     */
    public boolean advance(ReadView view, long bytes) {
        try (ReadView.Hold _ = view.hold()) {
            VersionCursor keys = view.at(revision).range(next, null);
            long left = bytes;
            while (keys.next()) {
                Version version = keys.version();
                hash.add(keys.key(), version);
                next = Keys.successor(keys.key());
                left -= KEY_COST + next.length + version.value().length;
                if (left <= 0) {
                    return false;
                }
            }
            return true;
        }
    }

    /** The hash of the keys that were read so far. */
    public long value() {
        return hash.value();
    }
}
