package dev.paxoskv.node.server.replica;

import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the applied entries in the log, and decides how many can be truncated: the rest must reach one of the limits.
 * Counts in runs of slots to save memory, and truncates whole runs. Not thread-safe.
 */
final class LogTail {
    /** The slots of a run. */
    static final int RUN = 128;

    /** While a member receives a snapshot, the log keeps this multiple of the limits. */
    private static final int LAGGARD_FACTOR = 4;

    /** A member without space keeps only this fraction of the bytes, and no run that is larger. */
    private static final int SCARCE_SHARE = 8;

    private final ReplicaOptions.Tail keep;
    private boolean scarce;

    /**
     * The part of the log that members need after they have received a snapshot. The transfer of a large snapshot takes
     * long, and the log grows meanwhile. If it were truncated too early, the transfer would have to start again, possibly
     * without end. An archiver wants a part too: see {@link LogHold}.
     *
     * @param above the slots above this one
     * @param bytes the minimum size to keep. For a snapshot, it is the same as was sent of the snapshot, so that the log never uses more space
     *     than the state
     */
    record Wanted(long above, long bytes) {
        static final Wanted NOTHING = new Wanted(Long.MAX_VALUE, 0);

        /** Returns what both need. */
        Wanted and(Wanted other) {
            return new Wanted(Math.min(above, other.above), Math.max(bytes, other.bytes));
        }
    }

    private final TreeMap<Long, Long> bytesOfRun = new TreeMap<>();
    private long bytes;
    private long lastSlot;

    LogTail(ReplicaOptions.Tail keep) {
        this.keep = keep;
    }

    /** Whether there is no space for a long tail. Members that lag behind the remaining log get a snapshot. */
    void scarce(boolean now) {
        scarce = now;
    }

    /** Adds an applied slot's entry of this size, in any order. */
    void add(long slot, long size) {
        bytesOfRun.merge(slot / RUN, size, Long::sum);
        bytes += size;
        lastSlot = Math.max(lastSlot, slot);
    }

    /** The log has nothing up to this slot. */
    void cut(long upToSlot) {
        var gone = bytesOfRun.headMap((upToSlot + 1) / RUN);
        bytes -= gone.values().stream().mapToLong(Long::longValue).sum();
        gone.clear();
    }

    /**
     * Returns the last slot that can be truncated; 0 if none.
     *
     * @param durable the last slot of a durable checkpoint; later slots are kept
     * @param wanted what members need that receive a snapshot
     */
    long spare(long durable, Wanted wanted) {
        long keptBytes = scarce ? keep.bytes() / SCARCE_SHARE : keep.bytes();
        long left = bytes;
        long spare = 0;
        for (Map.Entry<Long, Long> run : bytesOfRun.entrySet()) {
            long lastOfRun = (run.getKey() + 1) * RUN - 1;
            left -= run.getValue();
            boolean isWanted = lastOfRun > wanted.above;
            int factor = isWanted ? LAGGARD_FACTOR : 1;
            boolean enoughBehind = left / factor >= keptBytes || (lastSlot - lastOfRun) / factor >= keep.slots();
            enoughBehind |= scarce && run.getValue() > keptBytes;
            enoughBehind &= !isWanted || scarce || left >= wanted.bytes;
            if (lastOfRun > durable || !enoughBehind) {
                break;
            }
            spare = lastOfRun;
        }
        return spare;
    }
}
