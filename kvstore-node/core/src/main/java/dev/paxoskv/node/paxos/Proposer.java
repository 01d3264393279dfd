package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.ElectionCause.Reason;
import dev.paxoskv.node.paxos.message.Message.Commit;
import dev.paxoskv.node.paxos.message.Message.Health;
import dev.paxoskv.node.paxos.message.Message.HeartbeatAck;
import dev.paxoskv.node.paxos.message.Message.Promise;
import dev.paxoskv.node.paxos.message.Message.Rejection;
import dev.paxoskv.node.paxos.message.Message.TimeoutNow;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Stamp;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The proposer of a node, from the start of a ballot to its end. It runs Phase 1 once per ballot as a {@link Candidate}, and
 * then Phase 2 for each slot as a {@link Leader}. Messages for other ballots are ignored.
 */
final class Proposer {
    /**
     * After a transfer for bad links, a member makes no other one for 10 minutes with ticks of 20 ms. If the load of a leader
     * causes the delay, the leadership would otherwise circle.
     */
    private static final int LINK_HOLD_TICKS = 30_000;

    private final Tuning tuning;
    private final Outbox outbox;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Configurations configurations;
    private final CommandQueue commands;

    /** Phase 1 of the current ballot; null while this node has none. */
    private @Nullable Candidate candidate;

    /** Phase 2 of the current ballot; null before it starts. */
    private @Nullable Leader leader;

    /** The reads of the current ballot. */
    private ReadIndexQueue reads;

    /** Why this node gave up its last ballot; null if it did not. */
    private @Nullable Reason left;

    private int linkHoldTicks;

    Proposer(Tuning tuning, Outbox outbox, Acceptor acceptor, Learner learner, Configurations configurations) {
        this.tuning = tuning;
        this.outbox = outbox;
        this.acceptor = acceptor;
        this.learner = learner;
        this.configurations = configurations;
        this.commands = new CommandQueue(tuning);
        this.reads = new ReadIndexQueue(outbox, configurations);
    }

    /** The role of this node as a proposer. */
    Effect.Role role() {
        if (candidate == null) {
            return Effect.Role.FOLLOWER;
        }
        return leader == null ? Effect.Role.CANDIDATE : Effect.Role.LEADER;
    }

    /** The ballot that this node prepares or leads under; {@link Ballot#ZERO} if none. */
    Ballot ballot() {
        return candidate == null ? Ballot.ZERO : candidate.phaseOne().ballot();
    }

    // start and end of a ballot

    /** Starts Phase 1 under a new ballot of this node. Waiting commands remain in the queue. */
    void start(Ballot ballot, long now) {
        assert ballot.member().equals(outbox.self()) && ballot.isAbove(acceptor.promised())
                : "protocol rule 1: " + ballot + " is no new ballot of this member";
        endBallot(ballot);
        left = null;
        Candidate started = new Candidate(tuning, outbox, learner, configurations, ballot, now);
        candidate = started;
        reads = new ReadIndexQueue(outbox, configurations);
        // Prepare is sent only after this node's own promise is durable: its own Promise message, sent after the sync,
        // triggers it
        acceptor.onPrepare(outbox.self(), started.prepare());
    }

    /**
     * Gives up the leadership. The nodes whose clients are waiting send the commands again, to the next leader.
     *
     * @param preempted the higher ballot; this node's own ballot if there is none
     */
    void stop(Ballot preempted) {
        endBallot(preempted);
        commands.clear();
    }

    private void endBallot(Ballot preempted) {
        Leader last = leader;
        candidate = null;
        leader = null;
        commands.forgetInFlight();
        if (last != null) {
            last.stop(preempted);
        }
        reads.rejectAll();
    }

    /** Steps down, and tells a member to start an election immediately. */
    private void leaveTo(MemberId successor, Reason reason) {
        outbox.send(successor, new TimeoutNow(ballot()));
        giveUp(reason);
    }

    /** Ends the ballot although there is no higher one. */
    void giveUp(Reason reason) {
        left = reason;
        stop(ballot());
    }

    /** Why this node gives up its ballot, or gave up the last one; null if it does not do so by itself. */
    @Nullable Reason reasonToLeave() {
        if (leader != null && leader.isTransferring()) {
            return leader.isLeavingSlowDisk() ? Reason.OWN_DISK : Reason.TRANSFER;
        }
        return left;
    }

    // Phase 1

    void onPromise(MemberId from, Promise promise, long now) {
        if (candidate != null && promise.ballot().equals(ballot())) {
            candidate.onPromise(from, promise, now);
            proceed(now);
        }
    }

    /** There are more promises or chosen values: completes Phase 1 if it waited for them, and continues Phase 2. */
    void proceed(long now) {
        if (candidate != null && leader == null) {
            completePhaseOne(candidate, now);
        }
        if (leader != null) {
            leader.onChosen(now);
            leaveIfRemoved(leader, now);
        }
    }

    private void completePhaseOne(Candidate current, long now) {
        if (!current.checkMajority(now)) {
            return;
        }
        if (!current.isBehind()) {
            leader = new Leader(
                    tuning, outbox, acceptor, learner, configurations, commands, current.phaseOne(), reads, now);
            return;
        }
        MemberId better = current.ownerOfSnapshot();
        if (better == null) {
            current.fetchMissing(now);
        } else {
            leaveTo(better, Reason.TRANSFER);
        }
    }

    // Phase 2

    /** Accepts commands of clients, or rejects them. */
    void propose(List<Command> sent, MemberId from, long now) {
        if (candidate == null) {
            outbox.add(new Effect.Rejected(sent, Rejection.NOT_LEADER));
            return;
        }
        List<Command> rejected = commands.add(sent);
        if (!rejected.isEmpty()) {
            outbox.add(new Effect.Rejected(rejected, Rejection.OVERLOADED));
        } else if (leader != null && !sent.isEmpty()) {
            leader.dispatch().onCommands(from, sent.getFirst().session());
            leader.proposeMore(now);
        }
    }

    void onClock(Stamp stamp) {
        commands.onClock(stamp);
    }

    /** This node's disk has completed writes: the next batch may have waited for them. */
    void onPersisted(long now) {
        if (leader != null) {
            leader.proposeMore(now);
        }
    }

    void onAccepted(MemberId from, Ballot ballot, long slot, long now) {
        if (leader != null && ballot.equals(ballot())) {
            leader.onAccepted(from, slot, now);
            leaveIfRemoved(leader, now);
        }
    }

    /**
     * Chosen values arrived from another member. If one differs from this leader's proposal, there was another leader, and
     * this one steps down immediately. It must not announce the slot as chosen under its own ballot. Members that
     * accepted its value under that ballot would take that value for the chosen one.
     */
    void onLearned(List<AcceptedEntry> chosen, long now) {
        if (leader != null && leader.isContradictedBy(chosen)) {
            stop(ballot());
        }
        proceed(now);
    }

    /** The same for a snapshot, which does not contain the values of its slots. */
    void onInstalled(long slot, long now) {
        if (leader != null && leader.hasProposedUpTo(slot)) {
            stop(ballot());
        }
        proceed(now);
    }

    /**
     * Reads get their index when this node knows everything that was chosen before its ballot, and still leads.
     *
     * @param from the member of the client
     * @param acknowledged the ballot that this member has acknowledged after the read arrived
     */
    void read(long request, MemberId from, Ballot acknowledged) {
        if (leader != null) {
            leader.dispatch().onRead(from);
        }
        if (candidate == null) {
            outbox.add(new Effect.ReadRejected(request, Rejection.NOT_LEADER));
        } else if (leader != null && acknowledged.equals(ballot()) && leader.isConfirmedBy(from)) {
            long index = leader.readIndex();
            if (!from.equals(outbox.self())) {
                // the member waits until it knows that this index is chosen, and the next Accept may be late
                outbox.send(from, new Commit(ballot(), index));
            }
            outbox.add(new Effect.ReadReady(request, index));
        } else if (reads.size() >= tuning.pendingReads()) {
            outbox.add(new Effect.ReadRejected(request, Rejection.OVERLOADED));
        } else {
            reads.add(request);
            if (leader != null) {
                leader.confirmReads();
            }
        }
    }

    void onHeartbeatAck(MemberId from, HeartbeatAck ack, int version, long now) {
        learner.noteElsewhere(from, ack.chosenUpTo());
        if (leader != null && ack.ballot().equals(ballot())) {
            leader.onHeartbeatAck(from, ack, version, now);
            leaveIfRemoved(leader, now);
        }
    }

    void tick(long now) {
        linkHoldTicks = Math.max(0, linkHoldTicks - 1);
        if (candidate == null) {
            return;
        }
        if (leader == null ? !candidate.hasMajority() : leader.lacksPromises()) {
            candidate.askAgain(now);
        }
        if (leader != null) {
            leader.tick(now);
            leaveForDiskOrLinks(leader, now);
        }
    }

    private void leaveForDiskOrLinks(Leader current, long now) {
        if (!current.isDiskHanging()) {
            leaveIfSlow(current, now);
            return;
        }
        MemberId successor = current.successor(now);
        if (successor != null) {
            leaveTo(successor, Reason.OWN_DISK);
        }
    }

    /** An orderly transfer stops all writes for several round trips, which on bad links take seconds. Phase 1 elsewhere does not. */
    private void leaveIfSlow(Leader current, long now) {
        SlowLeaderDetector.Successor faster = current.fasterVoter(linkHoldTicks == 0, now);
        if (faster == null || current.isTransferring()) {
            return;
        }
        if (faster.hasBetterLinks()) {
            linkHoldTicks = LINK_HOLD_TICKS;
            leaveTo(faster.member(), Reason.OWN_LINKS);
        } else {
            current.leaveSlowDisk(faster.member(), now);
        }
    }

    /** A change that was made too early may have removed this leader. */
    private void leaveIfRemoved(Leader current, long now) {
        MemberId successor = current.isNoVoter() ? current.successor(now) : null;
        if (successor != null) {
            leaveTo(successor, Reason.TRANSFER);
        }
    }

    // membership and leadership transfer

    /** Changes the configuration, or returns the reason for a rejection. */
    void change(long request, long expectedEpoch, Change change, long now) {
        if (leader == null) {
            Administration.reject(outbox, request);
        } else {
            leader.change(request, expectedEpoch, change, now);
        }
    }

    /** Transfers the leadership, or returns the reason for a rejection. */
    void transfer(long request, MemberId wanted, long now) {
        if (leader == null) {
            Administration.reject(outbox, request);
        } else {
            leader.transfer(request, wanted, now);
        }
    }

    void onHealth(MemberId from, Health health) {
        if (leader != null) {
            leader.onHealth(from, health);
        }
    }

    void onElectionRequest(MemberId from, long now) {
        if (leader != null) {
            leader.onElectionRequest(from, now);
        }
    }

    void onConnectionRefused(MemberId member) {
        if (leader != null) {
            leader.onConnectionRefused(member);
        }
    }

    /** Whether another member has been told to become the leader, or will be soon. */
    boolean isTransferring() {
        return leader != null && leader.isTransferring();
    }

    // status

    /** Whether it waits for nothing but the next heartbeat. */
    boolean isIdle() {
        return candidate == null || (leader != null && leader.isIdle());
    }

    /** Whether Phase 1 has waited too long. */
    boolean isStuck(long now, long failedBallots) {
        return candidate != null && leader == null && candidate.isStuck(now, failedBallots);
    }

    int slotsInFlight() {
        return leader == null ? 0 : leader.slotsInFlight();
    }

    /** The size of the commands that wait for a slot. */
    long pendingBytes() {
        return commands.waitingBytes();
    }

    /** The progress of the other members; empty if this node is not the leader. */
    Map<MemberId, PaxosNode.Progress> progress(long now) {
        return leader == null ? Collections.emptyMap() : leader.progress(now);
    }

    /** The last epoch that this leader knows to be settled; 0 if it is not the leader. */
    long settledEpoch() {
        return leader == null ? 0 : leader.settledEpoch();
    }

    void assertInvariants() {
        commands.assertInvariants();
        assert candidate == null || acceptor.promised().equals(ballot())
                : "protocol rule 1: proposes under " + ballot() + ", but has promised " + acceptor.promised();
        if (leader != null) {
            leader.assertInvariants();
        }
    }

    void checkInvariants() {
        if (leader != null) {
            leader.checkInvariants();
        }
    }
}
