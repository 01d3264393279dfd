package dev.paxoskv.node.data.storage.mvstore.disk;

import dev.paxoskv.node.data.storage.StorageException;
import org.jspecify.annotations.Nullable;

/** The messages for a damaged data directory. */
public final class Damage {
    private static final String ADVICE = " The node does not start, because it may have lost a promise or an entry"
            + " that it had confirmed. Check the disk; then remove this member from its cluster and add it again with an"
            + " empty data directory. If the other members have no quorum, run 'paxoskv recover' on an intact one."
            + " If it is the only member, or no other one is intact, restore a backup with"
            + " 'paxoskv snapshot restore' into an empty directory. Keep the damaged one until the cluster is healthy.";

    private Damage() {}

    public static StorageException at(String file, long offset, String what) {
        return new StorageException(file + " is damaged at byte " + offset + ": " + what + "." + ADVICE);
    }

    public static StorageException in(String file, String what, @Nullable Throwable cause) {
        return new StorageException(file + " is damaged: " + what + "." + ADVICE, cause);
    }

    /** A damaged entry that a running node would have repaired from another member. */
    public static StorageException ofEntry(String file, long slot) {
        return new StorageException(
                file + " is damaged: the entry at log index " + slot + " has a wrong checksum. Start the node and"
                        + " connect it to the other members: it fetches"
                        + " the entry from one of them. Check the disk.");
    }
}
