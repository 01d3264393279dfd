package dev.paxoskv.node.server.replica.core;

import dev.paxoskv.node.paxos.Effect.Persist;
import dev.paxoskv.node.paxos.model.LogRecord;
import java.util.List;

/**
 * Decides which writes may wait for the next sync, or else for the next tick: entries that were already chosen when they arrived.
 * A quorum has them on disk, and no client waits for this member's vote. The vote still leaves only after the sync, so to the
 * protocol this is a slower disk. Not thread-safe.
 */
final class DeferredSync {
    /** Entries without a vote count against the leader's window for this member. */
    static final int MOST_WRITES = 8;

    static final int MOST_BYTES = 64 << 10;

    private int writes;
    private long bytes;

    /** Returns whether these writes may wait. If not, the earlier ones go with them. */
    boolean defers(List<Persist> requests, long chosenUpTo) {
        boolean mayWait = true;
        for (Persist request : requests) {
            writes++;
            long entryBytes = chosenBytes(request.records(), chosenUpTo);
            bytes += entryBytes;
            mayWait &= entryBytes > 0;
        }
        if (mayWait && writes <= MOST_WRITES && bytes <= MOST_BYTES) {
            return true;
        }
        var _ = end();
        return false;
    }

    /** The size of the accepted entries; 0 if another member may wait for one of the records. */
    private static long chosenBytes(List<LogRecord> records, long chosenUpTo) {
        long size = 0;
        for (LogRecord record : records) {
            if (record instanceof LogRecord.Accepted(var accepted) && accepted.slot() <= chosenUpTo) {
                size += accepted.entry().size();
            } else if (!(record instanceof LogRecord.ChosenUpTo)) {
                return 0;
            }
        }
        return size;
    }

    /** Ends the wait, and returns whether any write was waiting. */
    boolean end() {
        boolean waited = writes > 0;
        writes = 0;
        bytes = 0;
        return waited;
    }
}
