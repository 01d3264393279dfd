package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Rejected;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requests of administrators to a leader: membership changes and leadership transfers, one at a time. Every request gets
 * exactly one response.
 */
final class Administration {
    /** Stands for a change or transfer that no administrator requested. */
    static final long NO_REQUEST = -1;

    private final Tuning tuning;
    private final Outbox outbox;
    private final Learner learner;
    private final Configurations configurations;
    private final ProgressTracker progress;
    private final PhaseOne phaseOne;
    private final MembershipRules rules;
    private final long leadsSince;
    private @Nullable PendingChange change;
    private @Nullable LeadershipTransfer transfer;

    /** Until this tick, a member with a new peer address may count as reachable for its responses from the old one. */
    private long movingUntil;

    /** A configuration that is being chosen, and the request that waits for it. */
    private static final class PendingChange {
        private final long request;
        private final Configuration configuration;

        /** The slot of its proposal; 0 before that. */
        private long slot;

        /** Whether it changes a peer address. */
        private boolean moves;

        PendingChange(long request, Configuration configuration) {
            this.request = request;
            this.configuration = configuration;
        }
    }

    Administration(
            Tuning tuning,
            Outbox outbox,
            Learner learner,
            Configurations configurations,
            ProgressTracker progress,
            PhaseOne phaseOne,
            long now) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.learner = learner;
        this.configurations = configurations;
        this.progress = progress;
        this.phaseOne = phaseOne;
        this.rules = new MembershipRules(progress, outbox.self(), outbox.version());
        this.leadsSince = now;
    }

    /** Rejects a request, because this node is not the leader, or does not know yet what was chosen before. */
    static void reject(Outbox outbox, long request) {
        outbox.add(new Effect.Changed(request, notLeader()));
    }

    private static Rejected notLeader() {
        return new Rejected(Reason.NOT_LEADER, "this node is not the leader, or not ready yet: retry");
    }

    private static Rejected busy() {
        return new Rejected(
                Reason.BUSY,
                "another membership change or leadership transfer is in progress: retry when it is complete");
    }

    private void answer(long request, ChangeOutcome outcome) {
        if (request != NO_REQUEST) {
            outbox.add(new Effect.Changed(request, outcome));
        }
    }

    // membership

    /** Prepares a new configuration for the next slot, or returns the reason for a rejection. */
    void change(long request, long expectedEpoch, Change wanted, long now) {
        long epoch = configurations.latest().epoch();
        if (expectedEpoch != epoch) {
            answer(request, Rejected.epochMoved(epoch, expectedEpoch));
        } else if (!isFree()) {
            answer(request, busy());
        } else if (now < movingUntil && affectsQuorum(wanted)) {
            // a member that has moved may be cut off, and must not count for a quorum before the leader would notice
            // the asking node retries after this reason
            answer(
                    request,
                    new Rejected(
                            Reason.NOT_LEADER,
                            "the leader does not know yet whether a member that has moved is reachable: retry"));
        } else {
            Configuration latest = configurations.latest();
            Rejected rejection = rules.rejection(latest, wanted, leadsSince, now);
            if (rejection != null) {
                answer(request, rejection);
            } else {
                change = new PendingChange(request, latest.after(wanted));
                change.moves = wanted instanceof Change.Update(Member member)
                        && !latest.member(member.id())
                                .orElseThrow()
                                .peerAddress()
                                .equals(member.peerAddress());
            }
        }
    }

    private static boolean affectsQuorum(Change wanted) {
        return wanted instanceof Change.Promote || wanted instanceof Change.Demote || wanted instanceof Change.Remove;
    }

    /** Whether a change of the configuration is possible now. */
    boolean isFree() {
        return change == null
                && transfer == null
                && learner.chosenUpTo() >= phaseOne.lastSlot()
                && progress.settledEpoch() == configurations.latest().epoch();
    }

    /**
     * Prepares the newest feature level that all members support. It rises in one step, because each change of the
     * configuration fills its alpha window with no-ops.
     */
    void raiseFeatures(long now) {
        Configuration latest = configurations.latest();
        if (latest.featureLevel() < outbox.version() && isFree()) {
            int supported = rules.supportedLevel(latest, now);
            if (supported > latest.featureLevel()) {
                change = new PendingChange(NO_REQUEST, latest.after(new Change.RaiseFeatures(supported)));
            }
        }
    }

    /** Returns the new configuration to propose at this slot; null if there is none. */
    @Nullable Configuration configurationFor(long slot) {
        if (change == null || change.slot != 0) {
            return null;
        }
        long previous = change.configuration.epoch() - 1;
        assert configurations.governing(slot).epoch() >= previous
                : "protocol rule 10: proposes a change at slot " + slot + " before the previous one is in force";
        change.slot = slot;
        return change.configuration;
    }

    /** The chosen prefix has grown: responds to the request whose configuration is chosen. */
    void onChosen(long now) {
        PendingChange proposed = change;
        if (proposed != null && proposed.slot > 0 && learner.chosenUpTo() >= proposed.slot) {
            change = null;
            if (proposed.moves) {
                movingUntil = now + progress.longestSilence();
            }
            boolean mine = configurations.latest().equals(proposed.configuration);
            answer(
                    proposed.request,
                    mine
                            ? new ChangeOutcome.Done(proposed.configuration.epoch(), proposed.slot)
                            : new ChangeOutcome.Unknown());
        }
    }

    // leadership transfer

    /** Starts a leadership transfer, or returns the reason for a rejection. */
    void transfer(long request, MemberId wanted, long now) {
        if (wanted.equals(outbox.self())) {
            answer(request, epochNow());
            return;
        }
        if (transfer != null || change != null) {
            answer(request, busy());
            return;
        }
        List<MemberId> voters = possibleSuccessors();
        MemberId target = wanted.equals(MemberId.NONE) ? progress.best(voters, now) : wanted;
        Rejected rejection = target == null ? noCandidate(voters, now) : cannotLead(target, voters, now);
        if (rejection != null) {
            answer(request, rejection);
        } else if (target != null) {
            transfer = new LeadershipTransfer(tuning, outbox, request, target, now);
        }
    }

    /** The other current voters that remain voters. */
    private List<MemberId> possibleSuccessors() {
        Configuration governing = configurations.governing(learner.chosenUpTo() + 1);
        List<MemberId> voters = new ArrayList<>(configurations.latest().voters());
        voters.removeIf(voter -> !governing.isVoter(voter) || voter.equals(outbox.self()));
        return voters;
    }

    /** Returns the reason why no member can become the leader. */
    private Rejected noCandidate(List<MemberId> voters, long now) {
        if (voters.isEmpty() && configurations.latest().voters().size() > 1) {
            return busy(); // the other member's promotion is not in force yet
        }
        boolean areSilent =
                voters.stream().allMatch(progress::hasEnded) || progress.isMissed(MemberId.NONE, leadsSince, now);
        return areSilent && voters.stream().noneMatch(voter -> progress.isReturning(voter, now))
                ? new Rejected(Reason.BAD_TARGET, "no other voter is reachable")
                : new Rejected(Reason.NOT_CAUGHT_UP, "no other voter has responded to this leader yet: retry");
    }

    /**
     * Returns why a member cannot become the leader, or not yet; null if it can. The leader proposes nothing during the
     * transfer, so it starts only when the member can lead immediately.
     */
    private @Nullable Rejected cannotLead(MemberId target, List<MemberId> voters, long now) {
        if (!configurations.latest().isVoter(target)) {
            return new Rejected(Reason.BAD_TARGET, "member " + target + " is not a voter: promote it first");
        }
        if (!voters.contains(target)) {
            return busy(); // its promotion is not in force yet
        }
        if (progress.isMissed(target, leadsSince, now)) {
            return new Rejected(Reason.BAD_TARGET, "member " + target + " is not reachable");
        }
        return progress.isCaughtUp(target, now) && !progress.hasEnded(target)
                ? null
                : new Rejected(Reason.NOT_CAUGHT_UP, "member " + target + " has not caught up yet: retry once it has");
    }

    /** Whether a transfer is in progress: this leader proposes nothing. */
    boolean isTransferring() {
        return transfer != null;
    }

    /** Whether this leader started a transfer without a request. */
    boolean isTransferringUnasked() {
        return transfer != null && transfer.request() == NO_REQUEST;
    }

    /** Whether the last slot in flight was chosen just now, so that the target can lead. */
    boolean isDrained(int slotsInFlight, long now) {
        return transfer != null && transfer.drainsNow(slotsInFlight, now);
    }

    /** Tells the target to start an election when it has all entries. */
    void tellSuccessor(long now) {
        if (transfer != null) {
            transfer.tell(phaseOne.ballot(), progress.chosenUpTo(transfer.target()), learner.chosenUpTo(), now);
        }
    }

    /** Ends a transfer to this member. The reason lets the requesting node retry, which can select another target. */
    void cancelTransferTo(MemberId member) {
        LeadershipTransfer current = transfer;
        if (current != null && current.target().equals(member)) {
            transfer = null;
            answer(current.request(), new Rejected(Reason.NOT_CAUGHT_UP, "member " + member + " has stopped: retry"));
        }
    }

    /** Ends a transfer whose target does not respond. */
    void tick(long now) {
        LeadershipTransfer late = transfer;
        if (late != null && late.isOver(now)) {
            transfer = null;
            answer(
                    late.request(),
                    new Rejected(
                            Reason.TIMED_OUT,
                            "member " + late.target()
                                    + " did not become the leader in time. This leader continues, unless that"
                                    + " member still succeeds: retry"));
        }
    }

    /** The leadership ends while administrators are waiting. */
    void stop(Ballot preempted) {
        if (change != null) {
            answer(change.request, change.slot == 0 ? notLeader() : new ChangeOutcome.Unknown());
        }
        if (transfer != null) {
            boolean done = preempted.member().equals(transfer.target());
            answer(transfer.request(), done ? epochNow() : new ChangeOutcome.Unknown());
        }
    }

    private ChangeOutcome epochNow() {
        return new ChangeOutcome.Done(configurations.latest().epoch(), configurations.latestSlot());
    }
}
