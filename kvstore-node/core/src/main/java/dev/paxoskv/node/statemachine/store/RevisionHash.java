package dev.paxoskv.node.statemachine.store;

import java.util.Arrays;

/**
 * The hash of all data that can be read at or below a revision. Versions that compaction made unreadable do not count, even
 * if the engine still stores them. So members at different revisions have the same hash for a common revision.
 */
public final class RevisionHash {

    private static final byte[] FIRST_KEY = new byte[0];

    private final long revision;
    private final long compactRevision;
    private final StateHash hash;
    private byte[] key = FIRST_KEY;
    private boolean started;
    private boolean compactedBelow;

    private RevisionHash(long revision, long compactRevision) {
        this.revision = revision;
        this.compactRevision = compactRevision;
        hash = new StateHash(revision).add(compactRevision);
    }

    public static long of(StateView view, long revision, long compactRevision) {
        RevisionHash walk = new RevisionHash(revision, compactRevision);
        VersionCursor versions = view.versions(FIRST_KEY, Long.MAX_VALUE, null);
        while (versions.next()) {
            walk.visit(versions.key(), versions.version());
        }
        return walk.hash.value();
    }

    /** Adds the versions of a key from the newest to the oldest. */
    private void visit(byte[] nextKey, Version version) {
        if (!started || !Arrays.equals(key, nextKey)) {
            started = true;
            key = nextKey;
            compactedBelow = false;
        }
        boolean readable = !compactedBelow && !(version.isTombstone() && version.modRevision() <= compactRevision);
        compactedBelow |= version.modRevision() <= compactRevision;
        if (readable && version.modRevision() <= revision) {
            hash.add(key, version);
        }
    }
}
