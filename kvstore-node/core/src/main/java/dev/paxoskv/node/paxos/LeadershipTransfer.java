package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.TimeoutNow;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;

/**
 * An attempt of the leader to transfer its leadership. It proposes nothing new, waits until the target has all proposed
 * entries, and tells it to run Phase 1 immediately (Ongaro's dissertation, section 3.10). The entries get the time that the
 * disk usually needs. The target then gets an election timeout, so an unresponsive one costs no more than a failed leader.
 */
final class LeadershipTransfer {
    private final Tuning tuning;
    private final Outbox outbox;
    private final long request;
    private final MemberId target;
    private final long since;
    private boolean drained;
    private long drainedAt;
    private boolean told;
    private long toldAt;

    LeadershipTransfer(Tuning tuning, Outbox outbox, long request, MemberId target, long now) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.request = request;
        this.target = target;
        this.since = now;
    }

    long request() {
        return request;
    }

    MemberId target() {
        return target;
    }

    /** Whether the last slot was chosen in this step, so that the target should report its progress immediately. */
    boolean drainsNow(int slotsInFlight, long now) {
        if (drained || slotsInFlight > 0) {
            return false;
        }
        drained = true;
        drainedAt = now;
        return true;
    }

    /** Tells the target to start an election when it has all entries; repeats this if there is no response. */
    void tell(Ballot ballot, long targetChosenUpTo, long chosenUpTo, long now) {
        boolean due = !told || now - toldAt >= tuning.resendTicks();
        if (drained && due && targetChosenUpTo >= chosenUpTo) {
            told = true;
            toldAt = now;
            outbox.send(target, new TimeoutNow(ballot));
        }
    }

    boolean isOver(long now) {
        return drained
                ? now - drainedAt > tuning.electionTicks()
                : now - since > outbox.disk().usualLimit(tuning);
    }
}
