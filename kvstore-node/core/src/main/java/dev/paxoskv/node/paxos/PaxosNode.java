package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.ElectionCause.Reason;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.message.Message.Accept;
import dev.paxoskv.node.paxos.message.Message.Accepted;
import dev.paxoskv.node.paxos.message.Message.Answer;
import dev.paxoskv.node.paxos.message.Message.AskChange;
import dev.paxoskv.node.paxos.message.Message.AskTransfer;
import dev.paxoskv.node.paxos.message.Message.ChosenPage;
import dev.paxoskv.node.paxos.message.Message.Commit;
import dev.paxoskv.node.paxos.message.Message.ElectionReply;
import dev.paxoskv.node.paxos.message.Message.ElectionRequest;
import dev.paxoskv.node.paxos.message.Message.FetchChosen;
import dev.paxoskv.node.paxos.message.Message.Forward;
import dev.paxoskv.node.paxos.message.Message.ForwardRejected;
import dev.paxoskv.node.paxos.message.Message.Heartbeat;
import dev.paxoskv.node.paxos.message.Message.HeartbeatAck;
import dev.paxoskv.node.paxos.message.Message.Nack;
import dev.paxoskv.node.paxos.message.Message.Prepare;
import dev.paxoskv.node.paxos.message.Message.Promise;
import dev.paxoskv.node.paxos.message.Message.ReadIndexRejected;
import dev.paxoskv.node.paxos.message.Message.ReadIndexReply;
import dev.paxoskv.node.paxos.message.Message.ReadIndexRequest;
import dev.paxoskv.node.paxos.message.Message.Removed;
import dev.paxoskv.node.paxos.message.Message.StateDigest;
import dev.paxoskv.node.paxos.message.Message.TimeoutNow;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member of a Multi-Paxos group, as a pure state machine. It receives inputs ({@link Input}) and returns effects for its
 * driver ({@link Effect}). It uses no clock, disk, network or randomness, so the same inputs always produce the same
 * effects.
 *
 * <p>{@link Acceptor}, {@link PhaseOne}, {@link Replicator} and {@link Learner} ensure safety. {@link Election} only decides
 * which node tries to lead, and its mistakes do not affect safety.
 *
 * <p>The assertions state the invariants of {@code src-docs/internals/protocol.md}, and name its rules by number. They run in
 * production, where a driver stops the node if one fails. So no message and no request may be able to break one, and those that
 * scan belong in {@link #checkInvariants}.
 *
 * <p>Not thread-safe: one thread owns it.
 */
public final class PaxosNode {
    private final Tuning tuning;
    private final Genesis genesis;
    private final MemberId self;
    private final Outbox outbox;
    private final Configurations configurations;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Proposer proposer;
    private final Election election;
    private final BallotHistory history;
    private final ObstacleDetector obstacles;
    private long now;
    private Effect.Role reportedRole = Effect.Role.FOLLOWER;
    private Ballot reportedLeader = Ballot.ZERO;

    private long reportedConfiguration = -1;
    private long heardSettled;
    private boolean removed;

    /** Creates a member that starts, with the current protocol version. */
    public PaxosNode(Tuning tuning, Genesis genesis, MemberId self, Recovered recovered) {
        this(tuning, genesis, self, Envelope.PROTOCOL_VERSION, recovered);
    }

    /**
     * Creates a member that starts.
     *
     * @param tuning the limits and times
     * @param genesis the genesis of the cluster
     * @param self this member
     * @param version the newest protocol version that it supports
     * @param recovered the state that it recovered from its disk
     */
    public PaxosNode(Tuning tuning, Genesis genesis, MemberId self, int version, Recovered recovered) {
        this.tuning = tuning;
        this.genesis = genesis;
        this.self = self;
        this.outbox = new Outbox(genesis.cluster(), self, version, recovered.chosenUpTo());
        this.configurations = Configurations.of(genesis, recovered.configurations());
        this.acceptor = new Acceptor(tuning, outbox, recovered);
        this.learner = new Learner(tuning, outbox, acceptor, configurations, recovered.chosenUpTo());
        this.proposer = new Proposer(tuning, outbox, acceptor, learner, configurations);
        this.history = new BallotHistory(tuning);
        this.election = new Election(tuning, outbox, history, proposer::reasonToLeave);

        this.obstacles = new ObstacleDetector(tuning, election, outbox.disk());
        election.noteBallot(recovered.promised());
    }

    /**
     * Processes an input and returns its effects, in order. There are no effects after an {@link Effect.Halt}.
     *
     * @param input the input
     */
    public List<Effect> step(Input input) {
        switch (input) {
            case Input.Received(Envelope envelope) -> {
                if (isForThisNode(envelope)) {
                    receive(envelope.from(), envelope.version(), envelope.message());
                }
            }
            case Input.Tick() -> tick();
            case Input.Paused(long ticks) -> history.paused(ticks);
            case Input.Propose(var commands, MemberId from) -> proposer.propose(commands, from, now);
            case Input.Read(long request, MemberId from, Ballot acknowledged) ->
                proposer.read(request, from, acknowledged);
            case Input.Persisted(long id, long micros) -> {
                outbox.persisted(id, micros);
                proposer.onPersisted(now);
            }
            case Input.ChangeMembers rejected
            when !election.isQuorumConnected() -> Administration.reject(outbox, rejected.request());
            case Input.Transfer rejected
            when rejected.target().equals(self) && !election.isQuorumConnected() ->
                Administration.reject(outbox, rejected.request());
            case Input.ChangeMembers(long request, long expectedEpoch, Change change) ->
                proposer.change(request, expectedEpoch, change, now);
            case Input.Transfer(long request, MemberId target) -> proposer.transfer(request, target, now);
            case Input.Installed(long slot, var known) -> {
                learner.onInstalled(slot, known, now);
                proposer.onInstalled(slot, now);
            }
            case Input.Loading(boolean loading) -> acceptor.loading(loading);
            case Input.Patient(boolean patient) -> onPatient(patient);
            case Input.InstallFailed() -> learner.onInstallFailed();
            case Input.Truncated(long upToSlot) -> learner.onTruncated(upToSlot);
            case Input.Damaged(long slot) -> learner.onDamaged(slot);
            case Input.ConnectionRefused(MemberId member) -> {
                election.onConnectionRefused(member);
                proposer.onConnectionRefused(member);
            }
            case Input.Clock(var stamp) -> proposer.onClock(stamp);
            case Input.Digest(long slot, long hash) -> announce(new StateDigest(slot, hash));
        }
        reportConfiguration();
        reportLeadership();
        assertInvariants();
        return outbox.take();
    }

    /**
     * Whether this message belongs to this cluster, is for this node and has a supported version. The sender may be a member
     * that this node does not know yet. This is safe, because votes are counted by configuration.
     */
    public boolean isForThisNode(Envelope envelope) {
        return !removed
                && envelope.cluster().equals(genesis.cluster())
                && envelope.to().equals(self)
                && envelope.version() >= Envelope.OLDEST_VERSION
                && envelope.version() <= outbox.version();
    }

    /**
     * Whether this member has been removed and is no longer needed, as far as this node knows. Its messages are rejected. A
     * member is needed until its removal is settled: before that, it may be the only one with data that others lack.
     */
    public boolean isRemoved(MemberId member) {
        // runs for every message, so the cheap test is first: a later configuration lists the members that earlier ones
        // removed
        return configurations.latest().isRemoved(member) && lastSettled().isRemoved(member);
    }

    /** Whether this node acknowledges the leader with this ballot now: it has promised no higher one. */
    public boolean acknowledges(Ballot ballot) {
        return !ballot.isBelow(acceptor.promised());
    }

    /** Whether this node is a leader that has a quorum, or hears from one, directly or through a {@link #relay}. */
    public boolean reachesLeader() {
        return election.isQuorumConnected() || election.relay() != null;
    }

    /** The member that passes this node's requests on to the leader; null if they go there directly. */
    public @Nullable MemberId relay() {
        return election.relay();
    }

    /** Why this node cannot make progress while other members may; null if nothing shows that. */
    public @Nullable Obstacle obstacle() {
        return obstacles.obstacle();
    }

    /** The state machine has applied all slots up to this one. This has no effects. */
    public void onApplied(long slot) {
        obstacles.onApplied(slot);
    }

    // messages

    private void receive(MemberId from, int version, Message message) {
        if (isRemoved(from)) {
            if (!(message instanceof Removed)) {
                outbox.send(from, new Removed(configurations.latest().epoch()));
            }
            return;
        }
        if ((isAnswer(message) && !isAsked(from))
                || usesOwnBallot(message)
                || BallotLimit.isExceededBy(message, election.highestSeen().round())) {
            return;
        }
        switch (message) {
            case Prepare prepare -> {
                acceptor.onPrepare(from, prepare);
                follow(prepare.ballot());
            }
            case Promise promise -> proposer.onPromise(from, promise, now);
            case Nack nack -> election.noteBallot(nack.promised());
            case Accept accept -> {
                acceptor.onAccept(from, accept);
                onLeader(from, accept.ballot(), accept.chosenUpTo());
            }
            case Accepted vote -> proposer.onAccepted(from, vote.ballot(), vote.slot(), now);
            case Commit commit -> onLeader(from, commit.ballot(), commit.chosenUpTo());
            case Heartbeat heartbeat -> onHeartbeat(from, heartbeat);
            case HeartbeatAck ack -> proposer.onHeartbeatAck(from, ack, version, now);
            case ElectionRequest request -> {
                election.onRequest(from, request, learner.chosenUpTo(), obstacles.applied());
                proposer.onElectionRequest(from, now);
            }
            case ElectionReply reply -> {
                learner.noteElsewhere(from, reply.chosenUpTo());
                obstacles.onAppliedElsewhere(reply.chosenUpTo() - reply.health().unapplied());
                proposer.onHealth(from, reply.health());
                election.onReply(from, reply);
                stepDownIfPreempted();
            }
            case FetchChosen fetch -> onFetch(from, fetch);
            case ChosenPage page -> proposer.onLearned(learner.onPage(from, page, now), now);
            case TimeoutNow(Ballot offered) -> onTimeoutNow(from, offered);
            case Removed(long epoch) -> onRemoved(epoch);
            case StateDigest(long slot, long hash) -> outbox.add(new Effect.PeerDigest(from, slot, hash));
            // the session layers handle these messages before they get here
            case Forward forward -> {}
            case ForwardRejected rejected -> {}
            case ReadIndexRequest request -> {}
            case ReadIndexReply reply -> {}
            case ReadIndexRejected rejected -> {}
            case AskChange ask -> {}
            case AskTransfer ask -> {}
            case Answer answer -> {}
        }
    }

    /** Whether this node asked for this message. Unrequested responses could fill its tables with unknown members. */
    private static boolean isAnswer(Message message) {
        return message instanceof Promise
                || message instanceof Accepted
                || message instanceof HeartbeatAck
                || message instanceof ElectionReply
                || message instanceof StateDigest;
    }

    private boolean isAsked(MemberId member) {
        return member.equals(self)
                || configurations.activeMembers(learner.chosenUpTo() + 1).contains(member);
    }

    /** Whether a message prepares or leads under a ballot of this node, which sends no such message to itself. */
    private boolean usesOwnBallot(Message message) {
        return (message instanceof Prepare prepare && isOwn(prepare.ballot()))
                || (message instanceof Accept accept && isOwn(accept.ballot()))
                || (message instanceof Commit commit && isOwn(commit.ballot()))
                || (message instanceof Heartbeat heartbeat && isOwn(heartbeat.ballot()));
    }

    private boolean isOwn(Ballot ballot) {
        return ballot.member().equals(self);
    }

    /** The leader gives up the leadership for this node, which can start without waiting for a timeout. */
    private void onTimeoutNow(MemberId from, Ballot offered) {
        boolean isValid = from.equals(offered.member())
                && !offered.isBelow(acceptor.promised())
                && proposer.ballot().isBelow(offered);
        if (isValid
                && governing().isVoter(self)
                && !acceptor.isLoading()
                && !outbox.disk().isUnusual(tuning)) {
            election.follow(offered);
            proposer.start(election.nextBallot(acceptor.promised()), now);
            history.explain(Reason.TRANSFER);
        }
    }

    private void onHeartbeat(MemberId from, Heartbeat heartbeat) {
        if (acceptor.rejected(from, heartbeat.ballot())) {
            return;
        }
        onLeader(from, heartbeat.ballot(), heartbeat.chosenUpTo());
        election.onHeartbeat(heartbeat.ballot());
        heardSettled = Math.max(heardSettled, heartbeat.settledEpoch());
        outbox.send(from, acceptor.acknowledge(heartbeat.ballot(), heartbeat.round()));
    }

    /** A new watcher must not wait for the next heartbeat. Round 0 confirms no read. */
    private void onPatient(boolean patient) {
        acceptor.patient(patient);
        Ballot leader = election.leader();
        if (!patient
                && !removed
                && !leader.equals(Ballot.ZERO)
                && !leader.member().equals(self)
                && acknowledges(leader)) {
            outbox.send(leader.member(), acceptor.acknowledge(leader, 0));
        }
    }

    /** A message of a leader. Its report about chosen slots is true, regardless of later promises. */
    private void onLeader(MemberId from, Ballot ballot, long chosenUpTo) {
        if (!from.equals(self)) {
            learner.onCommitted(from, ballot, chosenUpTo);
            follow(ballot);
            proposer.proceed(now);
        }
    }

    /** Follows this ballot, unless this node has promised a higher one. A lower ballot of its own ends. */
    private void follow(Ballot ballot) {
        if (!ballot.isBelow(acceptor.promised())) {
            election.follow(ballot);
        }
        election.noteBallot(ballot);
        stepDownIfPreempted();
    }

    private void stepDownIfPreempted() {
        Ballot highest = Ballot.max(acceptor.promised(), election.leader());
        if (highest.isAbove(proposer.ballot()) && proposer.role() != Effect.Role.FOLLOWER) {
            proposer.stop(highest);
        }
    }

    private void onFetch(MemberId from, FetchChosen fetch) {
        int bytes = Math.clamp(fetch.maxBytes(), 1, Learner.answerBytes(tuning));
        outbox.add(new Effect.ServePage(from, fetch.from(), bytes, tuning.pageBytes(), learner.chosenUpTo()));
    }

    private void announce(StateDigest digest) {
        for (MemberId member : configurations.activeMembers(learner.chosenUpTo() + 1)) {
            if (!member.equals(self)) {
                outbox.send(member, digest);
            }
        }
    }

    // time

    private void tick() {
        now++;
        if (removed) {
            return;
        }
        outbox.disk().tick();
        history.tick();
        learner.tick(now);
        proposer.tick(now);
        elect();
        obstacles.tick(governing());
        if (now % tuning.heartbeatTicks() == 0) {
            outbox.writeChosenPrefix(configurations.lastSlotOfPreviousConfiguration());
        }
    }

    /**
     * The number of coming ticks that have no effect unless another input arrives first. A driver can sleep through them, and
     * pass them on before the next input.
     */
    public int quietTicks() {
        int untilHeartbeat = tuning.heartbeatTicks() - 1 - (int) (now % tuning.heartbeatTicks());
        boolean isQuiet = outbox.disk().isIdle(tuning)
                && learner.isIdle()
                && proposer.isIdle()
                && election.staysConnected(governing(), proposer.ballot(), untilHeartbeat);
        return isQuiet ? untilHeartbeat : 0;
    }

    private void elect() {
        boolean isActive = proposer.role() != Effect.Role.FOLLOWER;
        boolean wasFollowed = isActive && election.leader().equals(proposer.ballot());
        boolean isElectionDue =
                election.tick(governing(), configurations.activeMembers(learner.chosenUpTo() + 1), wasFollowed, now);
        boolean isFollowed = wasFollowed && election.isQuorumConnected();
        boolean shouldPrepare =
                isElectionDue || (isFollowed && (isPreempted() || proposer.isStuck(now, history.failedBallots())));
        // without its disk a node cannot even promise, so it leaves the leadership to other members
        boolean hangs = isDiskTooSlow() || acceptor.isLoading();
        if (shouldPrepare && !hangs) {
            Reason retry = isPreempted() ? Reason.PREEMPTED : Reason.PHASE_ONE_TIMEOUT;
            proposer.start(election.nextBallot(acceptor.promised()), now);
            if (!isElectionDue) {
                history.explain(retry);
            }
        } else if (wasFollowed
                && (election.isAbandoned() || shouldPrepare || (hangs && proposer.role() == Effect.Role.CANDIDATE))) {
            proposer.giveUp(election.isAbandoned() ? Reason.OWN_QUORUM_LOST : Reason.OWN_DISK);
        }
    }

    /** A member with a slow disk gives way to faster ones. After a failed ballot, there may be none, so it waits for its disk. */
    private boolean isDiskTooSlow() {
        if (history.failedBallots() == 0
                && proposer.role() == Effect.Role.CANDIDATE
                && history.cause().reason() == Reason.TRANSFER) {
            return outbox.disk().isUnusual(tuning); // it was asked to lead, so it gives way only if its disk gets worse
        }
        return history.failedBallots() == 0
                ? outbox.disk().isLate(tuning)
                : outbox.disk().isStuck(tuning);
    }

    /**
     * Whether a member has promised a higher ballot. It would reject this leader forever. During a leadership transfer, that
     * ballot belongs to the new leader.
     */
    private boolean isPreempted() {
        return now % tuning.heartbeatTicks() == 0
                && !proposer.isTransferring()
                && election.highestSeen().isAbove(proposer.ballot());
    }

    // reports of changes, at the end of each step

    /** Another member, or this node's log, reports that this member was removed. */
    private void onRemoved(long epoch) {
        if (!removed) {
            removed = true;
            proposer.stop(proposer.ballot());
            reportLeadership();
            outbox.add(new Effect.Removed(epoch));
        }
    }

    private void reportConfiguration() {
        if (reportedConfiguration != configurations.latestSlot()) {
            reportedConfiguration = configurations.latestSlot();
            outbox.add(new Effect.ConfigurationChanged(reportedConfiguration, configurations.latest()));
            int level = configurations.latest().featureLevel();
            if (level > outbox.version()) {
                outbox.add(
                        new Effect.Halt("the cluster uses feature level " + level + ", but this version supports only "
                                + outbox.version() + ": run the same version as the other members"));
            }
        }
        if (!removed && isRemoved(self)) {
            onRemoved(configurations.latest().epoch());
        }
    }

    private void reportLeadership() {
        if (reportedRole != proposer.role() || !reportedLeader.equals(election.leader())) {
            reportedRole = proposer.role();
            reportedLeader = election.leader();
            if (reportedRole == Effect.Role.LEADER) {
                history.succeeded();
            }
            outbox.add(new Effect.LeadershipChanged(reportedRole, reportedLeader));
        }
    }

    private Configuration governing() {
        return configurations.governing(learner.chosenUpTo() + 1);
    }

    /** Runs at the end of each step, before its effects leave. */
    private void assertInvariants() {
        outbox.assertInvariants();
        acceptor.assertInvariants();
        learner.assertInvariants();
        proposer.assertInvariants();
    }

    /** Asserts the invariants that need a scan of all open slots. Only tests call it, between two steps. */
    public void checkInvariants() {
        acceptor.checkInvariants();
        proposer.checkInvariants();
    }

    /** Returns the current state of this node. */
    public Status status() {
        return new Status(
                proposer.role(),
                reachesLeader() ? election.leader() : Ballot.ZERO,
                acceptor.promised(),
                learner.chosenUpTo(),
                learner.needsSnapshot(),
                outbox.disk().isHung(tuning) ? learner.chosenAnywhere() : 0,
                proposer.slotsInFlight(),
                proposer.pendingBytes(),
                governing(),
                configurations.latest(),
                configurations.latestSlot(),
                lastSettled(),
                settledEpoch() >= configurations.latest().epoch(),
                outbox.durableUpTo(),
                removed,
                proposer.progress(now),
                history.cause(),
                obstacles.impairment());
    }

    private Configuration lastSettled() {
        return configurations.settled(learner.chosenUpTo() + 1, settledEpoch());
    }

    /** The last epoch that this node knows to be settled. */
    private long settledEpoch() {
        return Math.max(heardSettled, proposer.settledEpoch());
    }

    /**
     * The state of a node for status pages, metrics and tests.
     *
     * @param role its role
     * @param leader the ballot that it follows or leads under; {@link Ballot#ZERO} if it knows no leader with a quorum
     * @param promised its promise
     * @param chosenUpTo its chosen prefix
     * @param needsSnapshot whether it lags behind a truncated log, and continues only with a snapshot
     * @param waitsForDiskUpTo the last slot that is chosen anywhere, if this node's disk hangs; 0 if the disk works.
     *     The node may be unable to learn or apply it
     * @param slotsInFlight the number of slots that it has proposed and not seen chosen
     * @param pendingBytes the size of the commands that wait for a slot
     * @param configuration the members in force for the next slot
     * @param latest the latest configuration known to be chosen
     * @param latestSlot its slot; 0 for the genesis
     * @param lastSettled the configuration in force for the next slot if it is settled, else the previous one, whose members
     *     are still needed
     * @param settled whether the leader reports that the latest configuration is settled: the next change can start, and
     *     removed members are no longer needed
     * @param durableUpTo the chosen prefix as far as this node's disk has it
     * @param removed whether this member was removed
     * @param progress the progress of the members, by id; empty if this node is not the leader
     * @param election why it follows its current ballot
     * @param impairment its lasting fault; null if it has none
     */
    public record Status(
            Effect.Role role,
            Ballot leader,
            Ballot promised,
            long chosenUpTo,
            boolean needsSnapshot,
            long waitsForDiskUpTo,
            int slotsInFlight,
            long pendingBytes,
            Configuration configuration,
            Configuration latest,
            long latestSlot,
            Configuration lastSettled,
            boolean settled,
            long durableUpTo,
            boolean removed,
            Map<MemberId, Progress> progress,
            ElectionCause election,
            @Nullable Impairment impairment) {}

    /**
     * The progress of a member, as the leader knows it.
     *
     * @param chosenUpTo its chosen prefix
     * @param durableUpTo the part of it that its disk has
     * @param heard whether it responded within an election timeout
     * @param caughtUp whether it is reachable, has loaded its state, and is within one window of the leader
     * @param version the newest protocol version that both support; 0 if unknown
     * @param fast false if its disk or its links make it much slower than the leader
     */
    public record Progress(
            long chosenUpTo, long durableUpTo, boolean heard, boolean caughtUp, int version, boolean fast) {
        /** Whether it would serve clients as well as the leader does. */
        public boolean keepsUp() {
            return caughtUp && fast;
        }
    }
}
