package dev.paxoskv.node.paxos;

/**
 * The limits and times of the protocol. Times are in ticks; the driver defines the length of a tick (20 ms by default).
 *
 * @param heartbeatTicks the ticks between election rounds, and between heartbeats of the leader
 * @param missedRounds the election timeout in such rounds: after this time, a silent leader is replaced, and a leader
 *     without a majority steps down
 * @param resendTicks the ticks after which an unanswered message is retransmitted
 * @param maxEntryBytes the size up to which commands share a slot; a larger command gets its own slot
 * @param windowSlots the maximum number of slots in flight; at most the cluster's alpha
 * @param windowBytes the maximum number of bytes in flight
 * @param peerWindowBytes the maximum number of unacknowledged bytes per peer
 * @param pendingBytes the maximum size of the commands that wait for a slot; above it, commands are rejected as overloaded
 * @param pendingReads the maximum number of waiting reads; above it, reads are rejected as overloaded
 * @param pendingWrites the maximum number of writes without a result from a node's own clients; above it, writes are
 *     rejected as overloaded
 * @param pageBytes the size of a catch-up page, and of a chunk of a promise
 */
public record Tuning(
        int heartbeatTicks,
        int missedRounds,
        int resendTicks,
        int maxEntryBytes,
        int windowSlots,
        int windowBytes,
        int peerWindowBytes,
        int pendingBytes,
        int pendingReads,
        int pendingWrites,
        int pageBytes) {

    /**
     * Checks that the numbers are consistent.
     *
     * @throws IllegalArgumentException if one is below 1, or a window or queue is too small for one entry
     */
    public Tuning {
        require(heartbeatTicks >= 1 && missedRounds >= 1 && resendTicks >= 1, "times must be at least 1 tick or round");
        require(maxEntryBytes >= 1 && windowSlots >= 1 && pageBytes >= 1, "sizes must be at least 1");
        require(pendingReads >= 1 && pendingWrites >= 1, "a queue must hold at least 1 request");
        require(
                Math.min(windowBytes, Math.min(peerWindowBytes, pendingBytes)) >= maxEntryBytes,
                "windowBytes, peerWindowBytes and pendingBytes must be at least maxEntryBytes");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /** The defaults for production, with ticks of 20 ms: a dead leader is replaced within about half a second. */
    public static Tuning defaults() {
        return new Tuning(5, 3, 10, 1 << 20, 256, 16 << 20, 8 << 20, 64 << 20, 65_536, 16_384, 1 << 20);
    }

    /** The election timeout in ticks. */
    public int electionTicks() {
        return heartbeatTicks * missedRounds;
    }

    /** The ticks without an answer or without progress after which clients are better served elsewhere: three heartbeats. */
    public int overdueTicks() {
        return heartbeatTicks * Math.min(3, missedRounds);
    }

    /** Returns the same settings with other times. */
    public Tuning withTimes(int newHeartbeatTicks, int newMissedRounds, int newResendTicks) {
        return new Tuning(
                newHeartbeatTicks,
                newMissedRounds,
                newResendTicks,
                maxEntryBytes,
                windowSlots,
                windowBytes,
                peerWindowBytes,
                pendingBytes,
                pendingReads,
                pendingWrites,
                pageBytes);
    }

    /** Returns the same settings with another limit for the commands that wait for a slot, and no larger windows. */
    public Tuning withPendingBytes(int newPendingBytes) {
        return new Tuning(
                heartbeatTicks,
                missedRounds,
                resendTicks,
                maxEntryBytes,
                windowSlots,
                Math.min(windowBytes, newPendingBytes),
                Math.min(peerWindowBytes, newPendingBytes),
                newPendingBytes,
                pendingReads,
                pendingWrites,
                pageBytes);
    }

    /** Returns the same settings with another limit for the reads that wait. */
    public Tuning withPendingReads(int newPendingReads) {
        return new Tuning(
                heartbeatTicks,
                missedRounds,
                resendTicks,
                maxEntryBytes,
                windowSlots,
                windowBytes,
                peerWindowBytes,
                pendingBytes,
                newPendingReads,
                pendingWrites,
                pageBytes);
    }
}
