package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Message.Commit;
import dev.paxoskv.node.paxos.message.Message.Health;
import dev.paxoskv.node.paxos.message.Message.Heartbeat;
import dev.paxoskv.node.paxos.message.Message.HeartbeatAck;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This node while it leads under a ballot, after Phase 1. It proposes the recovered values again, no-ops for gaps, one no-op
 * as the first slot of its ballot, and then commands, pipelined and batched. {@link Replicator} counts the votes.
 */
final class Leader {
    private static final long NO_BARRIER = Long.MAX_VALUE;

    private final Tuning tuning;
    private final Outbox outbox;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Configurations configurations;
    private final CommandQueue commands;
    private final PhaseOne phaseOne;
    private final ReadIndexQueue reads;
    private final Dispatch dispatch;
    private final Replicator replicator;
    private final ProgressTracker progress;
    private final Administration administration;
    private final SlowLeaderDetector slowness;
    private long nextSlot;

    /** The first slot of this ballot: once it is chosen, everything chosen before the ballot is known. */
    private long barrier = NO_BARRIER;

    /** The write of the last batch on this node's disk, and its slot. */
    private long lastWrite;

    private long lastBatch;

    /** The chosen prefix that the other members were last told. */
    private long announced;

    /** For how long this node's write had been pending when the other members began to choose values without it. */
    private long othersTook;

    Leader(
            Tuning tuning,
            Outbox outbox,
            Acceptor acceptor,
            Learner learner,
            Configurations configurations,
            CommandQueue commands,
            PhaseOne phaseOne,
            ReadIndexQueue reads,
            long now) {
        assert phaseOne.promisers().contains(outbox.self()) : "protocol rule 5: leads before its promise is durable";
        this.tuning = tuning;
        this.outbox = outbox;
        this.acceptor = acceptor;
        this.learner = learner;
        this.configurations = configurations;
        this.commands = commands;
        this.phaseOne = phaseOne;
        this.reads = reads;
        this.dispatch = new Dispatch(tuning, outbox, this::isSteady, now);
        this.replicator = new Replicator(
                tuning, outbox, dispatch, acceptor, learner, configurations, commands, phaseOne.ballot());
        this.progress = new ProgressTracker(tuning, outbox, learner, configurations);
        this.administration = new Administration(tuning, outbox, learner, configurations, progress, phaseOne, now);
        this.slowness = new SlowLeaderDetector(progress);
        this.nextSlot = learner.chosenUpTo() + 1;
    }

    // slots

    /** Proposes values as far as the windows and the disk allow. */
    void proposeMore(long now) {
        while (mayPropose()) {
            Entry entry = nextEntry();
            if (entry == null) {
                return;
            }
            assertPhaseOneAllows(nextSlot, entry);
            replicator.propose(nextSlot++, entry, now);
            announced = learner.chosenUpTo();
        }
    }

    /** Whether the window has space for the next slot, and a majority of the slot's configuration has promised (alpha rule). */
    private boolean mayPropose() {
        return replicator.hasRoom()
                && !administration.isTransferring()
                && nextSlot > phaseOne.chosenUpTo()
                && nextSlot <= learner.chosenUpTo() + configurations.alpha()
                && phaseOne.hasMajority(configurations.governing(nextSlot), nextSlot);
    }

    /** The value for the next slot: recovered, no-op, or the commands that arrived while the disk was busy. */
    private @Nullable Entry nextEntry() {
        AcceptedEntry recovered = phaseOne.accepted(nextSlot);
        if (recovered != null) {
            return recovered.entry();
        }
        if (nextSlot <= phaseOne.lastSlot()) {
            return Entry.NoOp.NO_OP;
        }
        if (barrier == NO_BARRIER) {
            barrier = nextSlot;
            return Entry.NoOp.NO_OP;
        }
        Configuration changed = administration.configurationFor(nextSlot);
        if (changed != null) {
            return new Entry.Reconfiguration(changed);
        }
        if (!commands.isEmpty() && !isLastBatchUnderWay()) {
            lastWrite = outbox.nextPersist();
            lastBatch = nextSlot;
            return commands.takeBatch(configurations.latest().featureLevel());
        }
        boolean changing = nextSlot <= configurations.lastSlotOfPreviousConfiguration();
        return changing ? Entry.NoOp.NO_OP : null; // so that the new configuration is in force immediately
    }

    /**
     * Whether new commands wait in order to share a slot. They wait until the last batch is durable on this node, or chosen
     * by other members. So writes continue while this disk hangs, as far as memory allows.
     */
    private boolean isLastBatchUnderWay() {
        boolean isChosen = learner.chosenUpTo() >= lastBatch && !outbox.disk().isBacklogged(tuning);
        return !outbox.isDurable(lastWrite) && !isChosen;
    }

    void onAccepted(MemberId from, long slot, long now) {
        if (replicator.onAccepted(from, slot)) {
            onChosen(now);
        }
    }

    /** The chosen prefix has grown: proposes more, and informs members, readers and administrators. */
    void onChosen(long now) {
        replicator.forgetChosen();
        nextSlot = Math.max(nextSlot, learner.chosenUpTo() + 1);
        proposeMore(now);
        if (learner.chosenUpTo() > announced) {
            announced = learner.chosenUpTo();
            dispatch.commit(activeMembers(), new Commit(phaseOne.ballot(), announced));
        }
        confirmReads();
        administration.onChosen(now);
        continueTransfer(now);
    }

    /** Whether a chosen value differs from this leader's proposal, because there was another leader. */
    boolean isContradictedBy(List<AcceptedEntry> chosen) {
        return chosen.stream().anyMatch(replicator::isContradicted);
    }

    /** Whether slots up to this one are in flight. */
    boolean hasProposedUpTo(long slot) {
        return replicator.hasProposedUpTo(slot);
    }

    int slotsInFlight() {
        return replicator.slotsInFlight();
    }

    /** Whether a majority of promises is missing for a configuration of the window, or for the next slot. */
    boolean lacksPromises() {
        for (Configuration configuration : configurations.inForce(learner.chosenUpTo() + 1)) {
            if (!phaseOne.hasMajority(configuration, nextSlot)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this node knows everything that was chosen before this ballot: the ballot's first slot is chosen. */
    private boolean knowsEarlierSlots() {
        return learner.chosenUpTo() >= barrier;
    }

    /** Whether neither the leader nor the members are changing. */
    private boolean isSteady() {
        return knowsEarlierSlots()
                && administration.isFree()
                && learner.chosenUpTo() > configurations.lastSlotOfPreviousConfiguration();
    }

    Dispatch dispatch() {
        return dispatch;
    }

    // heartbeats and reads

    void tick(long now) {
        dispatch.tick(activeMembers(), now);
        replicator.tick(now);
        long pending = outbox.disk().pendingTicks();
        othersTook = replicator.othersChoose() ? Math.min(othersTook, pending) : pending;
        if (now % tuning.heartbeatTicks() == 0) {
            heartbeat();
            if (knowsEarlierSlots()) {
                administration.raiseFeatures(now);
            }
        }
        administration.tick(now);
        proposeMore(now);
        continueTransfer(now);
    }

    /** Whether it waits for nothing but the next heartbeat. */
    boolean isIdle() {
        return replicator.slotsInFlight() == 0
                && commands.isEmpty()
                && dispatch.isEmpty()
                && administration.isFree()
                && !slowness.isSlow()
                && outbox.quorumDelay().isCalm(tuning)
                && !lacksPromises();
    }

    private void heartbeat() {
        announced = learner.chosenUpTo();
        long round = reads.startRound();
        progress.started(round);
        Heartbeat heartbeat = new Heartbeat(phaseOne.ballot(), round, announced, progress.settledEpoch());
        dispatch.heartbeat(activeMembers(), heartbeat);
    }

    private Set<MemberId> activeMembers() {
        return configurations.activeMembers(learner.chosenUpTo() + 1);
    }

    void onHeartbeatAck(MemberId from, HeartbeatAck ack, int version, long now) {
        dispatch.onAck(from, ack);
        reads.onAck(from, ack.round());
        progress.onAck(from, ack, version, now);
        replicator.onPeerChosen(from, ack.chosenUpTo());
        confirmReads();
        continueTransfer(now);
    }

    /**
     * Gives waiting reads their index once this leader knows everything that was chosen before its ballot, and starts the
     * rounds that confirm them.
     */
    void confirmReads() {
        if (!knowsEarlierSlots()) {
            return;
        }
        reads.assignIndex(readIndex());
        if (reads.wantsRound(learner.chosenUpTo())) {
            heartbeat();
        }
        reads.answer(learner.chosenUpTo());
    }

    /** The index for the reads that have arrived. */
    long readIndex() {
        assert learner.chosenUpTo() >= barrier : "protocol rule 8 (i): a read index before the barrier is chosen";
        return learner.chosenUpTo();
    }

    /**
     * Whether the acknowledgement of one member proves that this node still leads. Then a read that arrived before the
     * acknowledgement needs no heartbeat round: its index is the chosen prefix.
     */
    boolean isConfirmedBy(MemberId member) {
        return knowsEarlierSlots() && reads.isConfirmedBy(member, learner.chosenUpTo());
    }

    // membership and leadership transfer

    /** Changes the configuration, or returns the reason for a rejection. */
    void change(long request, long expectedEpoch, Change change, long now) {
        if (knowsEarlierSlots()) {
            administration.change(request, expectedEpoch, change, now);
            proposeMore(now);
        } else {
            Administration.reject(outbox, request);
        }
    }

    /** Transfers the leadership, or returns the reason for a rejection. */
    void transfer(long request, MemberId wanted, long now) {
        if (knowsEarlierSlots()) {
            administration.transfer(request, wanted, now);
            continueTransfer(now);
        } else {
            Administration.reject(outbox, request);
        }
    }

    private void continueTransfer(long now) {
        if (administration.isDrained(replicator.slotsInFlight(), now)) {
            heartbeat(); // the target reports its progress immediately
        }
        administration.tellSuccessor(now);
    }

    void onHealth(MemberId from, Health health) {
        progress.onHealth(from, health);
    }

    void onElectionRequest(MemberId from, long now) {
        progress.onElectionRequest(from, now);
    }

    /** The process of this member has ended, so it cannot become the leader. */
    void onConnectionRefused(MemberId member) {
        progress.onConnectionRefused(member);
        administration.cancelTransferTo(member);
    }

    /** Whether another member has been told to become the leader, or will be soon. */
    boolean isTransferring() {
        return administration.isTransferring();
    }

    /** Returns the voter that has been much faster than this leader for long enough; null if there is none. */
    SlowLeaderDetector.@Nullable Successor fasterVoter(boolean linksCount, long now) {
        SlowLeaderDetector.Successor faster = slowness.successor(governing().voters(), linksCount, now);
        return knowsEarlierSlots() ? faster : null;
    }

    void leaveSlowDisk(MemberId faster, long now) {
        administration.transfer(Administration.NO_REQUEST, faster, now);
        continueTransfer(now);
    }

    /** Whether {@link #leaveSlowDisk} started the current transfer. */
    boolean isLeavingSlowDisk() {
        return administration.isTransferringUnasked();
    }

    /**
     * Whether this node's disk hangs, while other members choose values without it, and much faster, or have chosen values
     * that it cannot fetch.
     */
    boolean isDiskHanging() {
        if (outbox.disk().isHung(tuning) && learner.waitsForDisk()) {
            return true;
        }
        return outbox.disk().isStuck(tuning)
                && knowsEarlierSlots()
                && replicator.othersChoose()
                && outbox.disk().pendingTicks() > DiskLatency.patienceAfter(tuning, othersTook);
    }

    /** Whether this node is no voter any more: it was removed by a change that was made too early. */
    boolean isNoVoter() {
        return !governing().isVoter(outbox.self());
    }

    /** Returns the voter that can replace this leader immediately; null if none is reachable. */
    @Nullable MemberId successor(long now) {
        return progress.best(governing().voters(), now);
    }

    /** The leadership ends, because of this higher ballot or by itself. */
    void stop(Ballot preempted) {
        administration.stop(preempted);
    }

    private Configuration governing() {
        return configurations.governing(learner.chosenUpTo() + 1);
    }

    // status

    Map<MemberId, PaxosNode.Progress> progress(long now) {
        return progress.progress(now);
    }

    /** The last epoch that this leader knows to be settled; 0 for none. */
    long settledEpoch() {
        return knowsEarlierSlots() ? progress.settledEpoch() : 0;
    }

    // invariants

    /** Checks a proposal against Phase 1, and Phase 1 against this node's acceptor, whose promise is always a part of it. */
    private void assertPhaseOneAllows(long slot, Entry entry) {
        AcceptedEntry reported = phaseOne.accepted(slot);
        AcceptedEntry own = acceptor.at(slot);
        assert reported == null || reported.entry().equals(entry)
                : "protocol rule 3: proposes over the reported entry of slot " + slot;
        assert own == null || (reported != null && !reported.ballot().isBelow(own.ballot()))
                : "protocol rule 3: Phase 1 has missed this member's entry of slot " + slot;
        assert !acceptor.isFaulty(slot) || configurations.governing(slot).isMajority(otherPromisers())
                : "protocol rule 12: this member's promise counts for its faulty slot " + slot;
    }

    private List<MemberId> otherPromisers() {
        return phaseOne.promisers().stream()
                .filter(member -> !member.equals(outbox.self()))
                .toList();
    }

    void assertInvariants() {
        assert slotsInFlight() == 0 || configurations.governing(nextSlot - 1).isMajority(phaseOne.promisers())
                : "protocol rule 3: slot " + (nextSlot - 1) + " is in flight without promises of a majority";
        assert learner.overruled().isBelow(phaseOne.ballot())
                : "protocol rule 6: still leads, although another entry than its own was chosen";
        replicator.assertInvariants();
    }

    void checkInvariants() {
        replicator.checkInvariants();
    }
}
