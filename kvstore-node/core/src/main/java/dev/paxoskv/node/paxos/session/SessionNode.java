package dev.paxoskv.node.paxos.session;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.message.Message.Answer;
import dev.paxoskv.node.paxos.message.Message.AskChange;
import dev.paxoskv.node.paxos.message.Message.AskTransfer;
import dev.paxoskv.node.paxos.message.Message.Forward;
import dev.paxoskv.node.paxos.message.Message.ForwardRejected;
import dev.paxoskv.node.paxos.message.Message.ReadIndexRejected;
import dev.paxoskv.node.paxos.message.Message.ReadIndexReply;
import dev.paxoskv.node.paxos.message.Message.ReadIndexRequest;
import dev.paxoskv.node.paxos.message.Message.Rejection;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link PaxosNode} with the requests of its own clients. It forwards their writes to the leader, and retries them when
 * the leader changes or does not respond. A write is complete when this node's state machine has applied it. Reads get their
 * index from the leader.
 *
 * <p>A client's write contains the node's session and a sequence number. The state machine executes each number once
 * (Liskov and Cowling, <em>Viewstamped Replication Revisited</em>, section 4.1, extended to many concurrent requests).
 * So a node can send a write any number of times.
 *
 * <p>Pure, like the node itself: time arrives as ticks, and session ids come from the constructor's supplier. One thread
 * owns it.
 *
 * @param <R> the reply type of the state machine
 */
public final class SessionNode<R> {
    private static final Obstacle CATCHING_UP = new Obstacle(Obstacle.Cause.CATCHING_UP, false);

    private final PaxosNode node;
    private final MemberId self;
    private final ClientWrites<R> writes;
    private final ClientReads<R> reads;
    private final ClientChanges<R> changes;
    private final int version;
    private final Tuning tuning;
    private final Genesis genesis;
    private Effect.Role role = Effect.Role.FOLLOWER;
    private Ballot leader = Ballot.ZERO;
    private List<SessionEffect<R>> effects = new ArrayList<>();
    private @Nullable MemberId relay;
    private long now;
    private boolean removed;

    /**
     * Creates a node that starts.
     *
     * @param tuning the limits and times
     * @param genesis the genesis of the cluster
     * @param self this member
     * @param recovered the state that it recovered from its disk
     * @param appliedSlot the last slot that its state machine has applied
     * @param sessionIds returns random 64-bit numbers, never the same twice in any process
     * @param knownIncarnation the highest incarnation of this member's sessions that the state machine knows; 0 for none
     * @param openSessionPayload encodes the command that opens a session of this member with an incarnation
     */
    public SessionNode(
            Tuning tuning,
            Genesis genesis,
            MemberId self,
            Recovered recovered,
            long appliedSlot,
            LongSupplier sessionIds,
            long knownIncarnation,
            LongFunction<byte[]> openSessionPayload) {
        this(
                tuning,
                genesis,
                self,
                Envelope.PROTOCOL_VERSION,
                recovered,
                appliedSlot,
                sessionIds,
                knownIncarnation,
                openSessionPayload);
    }

    /** Creates a node that supports protocol versions up to this one. */
    public SessionNode(
            Tuning tuning,
            Genesis genesis,
            MemberId self,
            int version,
            Recovered recovered,
            long appliedSlot,
            LongSupplier sessionIds,
            long knownIncarnation,
            LongFunction<byte[]> openSessionPayload) {
        this.node = new PaxosNode(tuning, genesis, self, version, recovered);
        this.version = version;
        this.tuning = tuning;
        this.self = self;
        this.genesis = genesis;
        this.writes = new ClientWrites<>(tuning, sessionIds, knownIncarnation + 1, openSessionPayload);
        this.reads = new ClientReads<>(tuning, sessionIds.getAsLong(), appliedSlot);
        this.changes = new ClientChanges<>(tuning, sessionIds.getAsLong() >>> 2);
        node.onApplied(appliedSlot);
    }

    /**
     * Processes an input and returns its effects, in order.
     *
     * @param input the input
     */
    public List<SessionEffect<R>> step(SessionInput<R> input) {
        switch (input) {
            case SessionInput.Received<R>(Envelope envelope) -> receive(envelope);
            case SessionInput.Tick<R>() -> tick();
            case SessionInput.Protocol<R>(Input.Paused pause) -> {
                now += pause.ticks();
                run(pause);
            }
            case SessionInput.Protocol<R>(Input.Report report) -> run(report);
            case SessionInput.Writes<R>(var batch) -> writes.add(batch, obstacle() != null, now, effects);
            case SessionInput.Reads<R>(var batch) -> reads.add(batch, obstacle() != null, now, effects);
            case SessionInput.Applied<R>(long slot, var results) -> {
                node.onApplied(slot);
                writes.onApplied(results, effects);
                reads.onApplied(slot, effects);
            }
            case SessionInput.Change<R>(long request, long expectedEpoch, var change, int deadlineTicks) ->
                changes.change(request, expectedEpoch, change, now + deadlineTicks, effects);
            case SessionInput.Transfer<R>(long request, MemberId target, int deadlineTicks) ->
                changes.transfer(request, target, now + deadlineTicks, effects);
            case SessionInput.Installed<R>(long slot, var configurations, var kept) -> {
                run(new Input.Installed(slot, configurations));
                node.onApplied(slot);
                writes.onInstalled(kept, effects);
                reads.onApplied(slot, effects);
            }
        }
        followRelay();
        sendWrites();
        sendReads();
        sendChanges();
        List<SessionEffect<R>> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }

    private void receive(Envelope envelope) {
        if (!node.isForThisNode(envelope)) {
            return;
        }
        MemberId from = envelope.from();
        if (node.isRemoved(from)) {
            run(new Input.Received(envelope)); // the answer says that it was removed
            return;
        }
        switch (envelope.message()) {
            case Forward forward -> onForward(from, forward);
            case ForwardRejected rejected -> writes.onRejected(rejected, now);
            case ReadIndexRequest request when request.relay() -> reads.relay(from, request.request());
            case ReadIndexRequest(long request, Ballot acknowledged, boolean _) ->
                run(new Input.Read(reads.remote(from, request), from, acknowledged));
            case ReadIndexReply reply -> onIndex(reply.request(), reply.index());
            case ReadIndexRejected rejected -> reads.onRejected(rejected.request(), now);
            case AskChange(long request, long expectedEpoch, var change) ->
                askHere(from, request, id -> new Input.ChangeMembers(id, expectedEpoch, change));
            case AskTransfer(long request, MemberId target) ->
                askHere(from, request, id -> new Input.Transfer(id, target));
            case Answer(long request, var outcome) -> changes.onAnswer(request, outcome, now, effects);
            default -> run(new Input.Received(envelope));
        }
    }

    private void onForward(MemberId from, Forward forward) {
        if (forward.commands().isEmpty()) {
            return;
        }
        if (forward.relay() && !leader.equals(Ballot.ZERO) && !leader.member().equals(self)) {
            send(leader.member(), new Forward(forward.commands())); // without the flag, so it cannot circle
            return;
        }
        Effect.Rejected rejected = propose(forward.commands(), from);
        if (rejected == null) {
            return;
        }
        List<Long> sequences =
                rejected.commands().stream().map(Command::sequence).toList();
        long session = forward.commands().getFirst().session();
        send(from, new ForwardRejected(session, sequences, rejected.reason()));
    }

    private void tick() {
        now++;
        run(new Input.Tick());
        writes.tick(now, !leader.equals(Ballot.ZERO) && node.reachesLeader(), effects);
        reads.tick(now, effects);
        changes.tick(now, effects);
        if (obstacle() != null) {
            writes.sendBack(effects);
            reads.sendBack(effects);
        }
        if (removed) {
            endRequests();
        }
    }

    /**
     * This node was removed, and other members reject its messages. Commands without an effect, according to its own log,
     * fail as not executed. A write that was sent to the leader waits for its deadline, because it may have arrived.
     */
    private void endRequests() {
        writes.endUnsent(effects);
        reads.tick(Long.MAX_VALUE, effects);
        changes.tick(Long.MAX_VALUE, effects);
    }

    /** What was sent on the previous way to the leader may be lost, so a new relay gets it at once. */
    private void followRelay() {
        MemberId current = node.relay();
        if (current != null && !current.equals(relay)) {
            writes.resendAll();
            reads.askAgain();
        }
        relay = current;
    }

    // writes

    /** Sends pending writes: to this node's proposer if it is the leader, else to the leader. */
    private void sendWrites() {
        if (leader.equals(Ballot.ZERO)) {
            return;
        }
        for (List<Command> commands : writes.due(leader, node.reachesLeader(), now)) {
            if (leader.member().equals(self)) {
                Effect.Rejected rejected = propose(commands, self);
                if (rejected != null) {
                    writes.onRejected(commands, rejected.reason(), now, effects);
                }
            } else {
                send(relay == null ? leader.member() : relay, new Forward(commands, relay != null));
            }
        }
    }

    private Effect.@Nullable Rejected propose(List<Command> commands, MemberId from) {
        Effect.Rejected rejected = null;
        for (Effect effect : node.step(new Input.Propose(commands, from))) {
            if (effect instanceof Effect.Rejected rejection) {
                rejected = rejection;
            } else {
                absorb(effect);
            }
        }
        return rejected;
    }

    // reads

    private void sendReads() {
        if (leader.equals(Ballot.ZERO)) {
            return;
        }
        if (role != Effect.Role.FOLLOWER) {
            for (long id : reads.dueHere(now)) {
                run(new Input.Read(id, self, Ballot.ZERO));
            }
        } else if (!leader.member().equals(self)) {
            for (long id : reads.dueAt(leader, now)) {
                Ballot acknowledged = node.acknowledges(leader) ? leader : Ballot.ZERO;
                send(relay == null ? leader.member() : relay, new ReadIndexRequest(id, acknowledged, relay != null));
            }
        }
    }

    // changes of the configuration and of the leadership

    private void sendChanges() {
        if (changes.isEmpty() || leader.equals(Ballot.ZERO)) {
            return;
        }
        if (leader.member().equals(self)) {
            changes.dueHere(leader, now).forEach(this::run);
        } else {
            changes.dueAt(leader, now).forEach(message -> send(leader.member(), message));
        }
    }

    private void askHere(MemberId from, long request, LongFunction<Input> input) {
        Long id = changes.remote(from, request);
        if (id == null) {
            send(from, ClientChanges.tooMany(request));
        } else {
            run(input.apply(id));
        }
    }

    private void onChanged(long id, ChangeOutcome outcome) {
        ClientChanges.Remote remote = changes.takeRemote(id);
        if (remote == null) {
            changes.onAnswer(id, outcome, now, effects);
        } else {
            send(remote.member(), new Answer(remote.request(), outcome));
        }
    }

    // the protocol's effects

    private void run(Input input) {
        for (Effect effect : node.step(input)) {
            absorb(effect);
        }
    }

    private void absorb(Effect effect) {
        switch (effect) {
            case Effect.ReadReady(long request, long index) -> onReadReady(request, index);
            case Effect.ReadRejected(long request, Rejection reason) -> onReadRejected(request, reason);
            case Effect.Changed(long request, ChangeOutcome outcome) -> onChanged(request, outcome);
            case Effect.Chosen chosen -> {
                if (chosen.entry() instanceof Entry.Batch batch) {
                    writes.onChosen(batch.commands());
                }
                effects.add(new SessionEffect.Protocol<>(chosen));
            }
            case Effect.LeadershipChanged changed -> {
                role = changed.role();
                leader = changed.leader();
                effects.add(new SessionEffect.Protocol<>(changed));
            }
            case Effect.Removed gone -> {
                removed = true;
                effects.add(new SessionEffect.Protocol<>(gone));
            }
            default -> effects.add(new SessionEffect.Protocol<>(effect));
        }
    }

    private void onReadReady(long request, long index) {
        ClientReads.Remote remote = reads.takeRemote(request);
        if (remote == null) {
            onIndex(request, index);
        } else {
            send(remote.member(), new ReadIndexReply(remote.request(), index));
        }
    }

    private void onIndex(long request, long index) {
        reads.onIndex(request, index, effects)
                .forEach((member, relayed) -> send(member, new ReadIndexReply(relayed, index)));
    }

    private void onReadRejected(long request, Rejection reason) {
        ClientReads.Remote remote = reads.takeRemote(request);
        if (remote == null) {
            reads.onRejected(request, now);
        } else {
            send(remote.member(), new ReadIndexRejected(remote.request(), reason));
        }
    }

    private void send(MemberId to, Message message) {
        Envelope envelope = new Envelope(genesis.cluster(), self, to, version, message);
        effects.add(new SessionEffect.Protocol<>(new Effect.Send(envelope)));
    }

    /** See {@link PaxosNode#quietTicks}. There are none while a request is open. */
    public int quietTicks() {
        boolean isIdle = writes.isOpen() && writes.size() == 0 && reads.isIdle() && changes.isEmpty();
        return isIdle ? node.quietTicks() : 0;
    }

    /** The number of ticks that a driver may pass on at once after a pause: so few that one pause makes no peer look silent. */
    public int ticksPerPause() {
        return Math.max(1, tuning.electionTicks() / 3);
    }

    /** The session of this node's writes; it changes when a new one has to be opened. */
    public long session() {
        return writes.session();
    }

    /** Whether this node can send writes: its session is open. */
    public boolean isSessionOpen() {
        return writes.isOpen();
    }

    /**
     * Why this node sends movable requests back; null if it does not. It can send no write until it has applied the opening of its
     * session, which follows everything that it has missed.
     */
    public @Nullable Obstacle obstacle() {
        Obstacle obstacle = node.obstacle();
        boolean catchesUp = !writes.isOpen() && role == Effect.Role.FOLLOWER && node.reachesLeader();
        return obstacle == null && catchesUp ? CATCHING_UP : obstacle;
    }

    /** See {@link PaxosNode#checkInvariants}. */
    public void checkInvariants() {
        node.checkInvariants();
    }

    /** Returns the current state of the node. */
    public PaxosNode.Status status() {
        return node.status();
    }

    /** The number of writes of this node's clients without a result. */
    public int pendingWrites() {
        return writes.size();
    }

    /** The number of unconfirmed reads of this node's clients. */
    public int pendingReads() {
        return reads.size();
    }
}
