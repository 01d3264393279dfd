package dev.paxoskv.node.statemachine.memory;

import dev.paxoskv.node.statemachine.store.Version;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Removes the versions that compaction made unreadable. Scans all keys once for each compacted revision, in steps. */
final class MemoryCompaction {

    private static final byte[] FIRST_KEY = {};

    private long target = -1;
    private byte @Nullable [] nextKey;

    /** Returns whether there is work for this compacted revision. */
    boolean isDue(long compactRevision) {
        return nextKey != null || target < compactRevision;
    }

    /** Examines at least {@code maxVersions} versions, up to the end of a key, and returns the state without the unreadable ones. */
    MemoryView step(MemoryView state, long compactRevision, int maxVersions) {
        byte[] start = nextKey;
        if (start == null) {
            target = compactRevision;
            start = FIRST_KEY;
        }
        MemoryView kept = state;
        PersistentTree.Walk<VersionKey, Version> walk = state.versions().from(new VersionKey(start, Long.MAX_VALUE));
        byte @Nullable [] key = null;
        boolean newerReadable = false;
        int examined = 0;
        for (var node = walk.next(); node != null; node = walk.next()) {
            if (!Arrays.equals(key, node.key().key())) {
                key = node.key().key();
                newerReadable = false;
                if (examined >= maxVersions) {
                    nextKey = key;
                    return kept;
                }
            }
            examined++;
            if (node.key().modRevision() <= target) {
                if (newerReadable || (node.value().isTombstone() && node.key().modRevision() < target)) {
                    kept = kept.without(node.key(), node.value());
                }
                newerReadable = true;
            }
        }
        nextKey = null;
        return kept;
    }
}
