package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.ElectionCause.Reason;
import dev.paxoskv.node.paxos.model.Ballot;

/** Records why this node follows its current ballot, and how many ballots before it produced no leader. */
final class BallotHistory {
    private final Tuning tuning;
    private ElectionCause cause = ElectionCause.NONE;
    private long ballotsWithoutLeader;

    /** The real time in ticks, including the dropped ones. */
    private long now;

    private long heardAt;
    private long pause;
    private long resumedAt;

    BallotHistory(Tuning tuning) {
        this.tuning = tuning;
    }

    void tick() {
        now++;
    }

    /** This node did not run for this number of ticks. */
    void paused(long ticks) {
        now += ticks;
        if (ticks >= tuning.heartbeatTicks()) {
            pause = ticks;
            resumedAt = now;
        }
    }

    /** The owner of the current ballot has responded, or this node is the owner and has a quorum. */
    void heard() {
        heardAt = now;
    }

    /** The current ballot has a leader. */
    void succeeded() {
        ballotsWithoutLeader = 0;
    }

    /** A higher ballot replaces the current one. */
    void replaced(Ballot ballot, Reason reason) {
        boolean missedIt = reason == Reason.UNSEEN && pause > 0 && now - resumedAt <= tuning.electionTicks();
        cause = missedIt
                ? new ElectionCause(ballot, cause.ballot().member(), Reason.OWN_PAUSE, pause)
                : new ElectionCause(ballot, cause.ballot().member(), reason, now - heardAt);
        ballotsWithoutLeader++;
        heardAt = now;
    }

    /** Sets the reason of a ballot that this node has just started although it was quorum-connected. */
    void explain(Reason reason) {
        cause = new ElectionCause(cause.ballot(), cause.former(), reason, cause.ticks());
    }

    ElectionCause cause() {
        return cause;
    }

    /** The number of ballots since the last leader, without the current one. */
    long failedBallots() {
        return Math.max(0, ballotsWithoutLeader - 1);
    }
}
