package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.MemberId;

/**
 * Lengthens the timeout after a leader was replaced that had only paused, for example for a garbage collection. Such pauses
 * recur, and members with the same data and hardware share them, so the longer timeout applies to every leader. A leader
 * whose process has ended is still replaced at once.
 */
final class LeaderPauses {
    /** The longest pause to wait for, in election timeouts. A longer one is an outage, and changes nothing. */
    private static final int MOST_TIMEOUTS = 5;

    /** The longer timeout ends after this time without a pause: five minutes with ticks of 20 ms. */
    private static final int MEMORY_TICKS = 15_000;

    private final Tuning tuning;
    private MemberId deposed = MemberId.NONE;
    private long patience;
    private long pausedAt;

    LeaderPauses(Tuning tuning) {
        this.tuning = tuning;
    }

    /** A higher ballot has replaced this leader, which was silent. */
    void deposed(MemberId leader) {
        deposed = leader;
    }

    /**
     * Records a response. A member that has paused answers old questions, unlike one that has restarted or was cut off.
     *
     * @param leads whether it is from the current leader
     * @param askedAt when its question was sent
     * @param heardAt when the previous response arrived
     */
    void answered(MemberId from, boolean leads, long askedAt, long heardAt, long now) {
        boolean wasDeposed = from.equals(deposed);
        if (wasDeposed) {
            deposed = MemberId.NONE;
        }
        long silence = now - heardAt;
        long most = (long) MOST_TIMEOUTS * tuning.electionTicks();
        boolean hasPaused = silence > tuning.electionTicks() && silence <= most && now - askedAt >= silence / 3;
        if (hasPaused && (wasDeposed || (leads && patience(now) > 0))) {
            patience = Math.max(patience(now), Math.min(2 * silence, most));
            pausedAt = now;
        }
    }

    /** How long a leader may be silent; 0 if none has paused recently. */
    long patience(long now) {
        return now - pausedAt > MEMORY_TICKS ? 0 : patience;
    }
}
