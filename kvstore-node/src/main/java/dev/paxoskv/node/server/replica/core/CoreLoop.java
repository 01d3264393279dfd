package dev.paxoskv.node.server.replica.core;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionEffect.WriteOutcome;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.paxos.session.SessionNode;
import dev.paxoskv.node.paxos.session.WallClock;
import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.server.replica.thread.Mailbox;
import dev.paxoskv.node.server.replica.thread.Worker;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes inputs to the pure node and executes its effects in order. Messages are sent immediately.
 * Writes, chosen entries and responses to clients follow at the end of a round, in this order. So an entry is in the queue
 * of the disk before the applier sees it, and callbacks of clients do not delay the protocol.
 *
 * <p>One thread at a time runs a round. While the core's own thread sleeps, that is the thread which brings a message, a
 * completed write or an applied slot. The threads of clients never do: they hold locks, and their callbacks may read the disk.
 */
public final class CoreLoop implements Worker.Task {
    /** The calls that both ports admit fill at most half of it. */
    private static final int CAPACITY =
            Math.max(1 << 17, 4 * MemoryPlan.ofProcess().calls());

    /** The maximum number of slots with a commit time. A node that catches up has more, but no clients wait for them. */
    private static final int TIMED_SLOTS = 4_096;

    private final SessionNode<Reply> node;
    private final MemberId self;
    private final Mailbox<CoreInput> mailbox = new Mailbox<>(CAPACITY);
    private final Outlets outlets;
    private final LongSupplier nanoTime;
    private final WallClock wallClock;
    private final TickSchedule ticks;
    private final int deadlineTicks;
    private final OpenRequests requests;
    private final DeferredSync deferred = new DeferredSync();
    private final List<Effect.Persist> persists = new ArrayList<>();
    private final List<Effect.ServePage> pages = new ArrayList<>();
    private final List<ChosenQueue.Chosen> chosen = new ArrayList<>();
    private final List<CompletableFuture<Void>> drains = new ArrayList<>();

    /** The commit times of slots that are not applied yet. */
    private final Deque<Committed> committed = new ArrayDeque<>();

    private List<CoreInput> round = List.of();
    private boolean inRound;
    private @Nullable Throwable failedElsewhere;
    private volatile long ownSession;
    private volatile Stamp time = new Stamp(0, 0);

    private record Committed(long slot, long nanos) {}

    /** The receivers of the effects. */
    public interface Outlets {

        /** Sends a message to another member; may drop it. */
        void send(Envelope envelope);

        /** Queues records for the disk. */
        void persist(List<Effect.Persist> requests);

        /** Starts to make the queued records durable. */
        void sync();

        /** Applies entries. */
        void apply(List<ChosenQueue.Chosen> entries);

        /** Responds to another member's request for a page of the log. */
        void servePage(Effect.ServePage page);

        /** This node's view of the leadership changed. */
        void leadershipChanged(Effect.LeadershipChanged change);

        /** Fetches the newest snapshot of a member and installs it. */
        void fetchSnapshot(MemberId from);

        /** There is a newer configuration. */
        void configurationChanged(Effect.ConfigurationChanged change);

        /** This member was removed from its cluster. */
        void removed(Effect.Removed removed);

        /** Another member has announced its digest. */
        void peerDigest(Effect.PeerDigest digest);

        /** The core did not run in time, and has dropped ticks. */
        void ticksDropped(long ticks);

        /** Time to publish the node's status: after a tick, and after a change of leadership or configuration. */
        void statusDue(SessionNode<Reply> node);
    }

    /**
     * Creates a loop for a node.
     *
     * @param node the node; this loop owns it from now on
     * @param self its member id
     * @param outlets the receivers of the effects
     * @param state the published state, for readers
     * @param nanoTime a monotonic clock
     * @param wallClock dates the batches that this node proposes
     * @param tickNanos the length of a tick
     * @param deadlineTicks the timeout of clients' requests
     */
    public CoreLoop(
            SessionNode<Reply> node,
            MemberId self,
            Outlets outlets,
            Supplier<ReadView> state,
            LongSupplier nanoTime,
            WallClock wallClock,
            long tickNanos,
            int deadlineTicks) {
        this.node = node;
        this.self = self;
        this.outlets = outlets;
        this.requests = new OpenRequests(state, nanoTime);
        this.nanoTime = nanoTime;
        this.wallClock = wallClock;
        this.ticks = new TickSchedule(tickNanos, nanoTime.getAsLong());
        this.deadlineTicks = deadlineTicks;
        this.ownSession = node.session();
    }

    // any thread

    /** Passes on messages. Drops them if the node is overloaded, because messages may be lost. */
    public void received(List<Envelope> envelopes) {
        mailbox.offerQuietly(new CoreInput.Messages(envelopes));
        runIfAsleep();
    }

    /**
     * Sends a message. A message for this node itself goes to the mailbox. Called in a round, and by the disk
     * thread just before it reports the write that the message waited for. That report starts a round for both.
     */
    void release(Envelope envelope) {
        if (envelope.to().equals(self)) {
            mailbox.putQuietly(new CoreInput.Messages(List.of(envelope)));
        } else {
            outlets.send(envelope);
        }
    }

    /** Passes on an event of another thread of the node. */
    public void report(SessionInput<Reply> what) {
        mailbox.put(new CoreInput.Report(what));
    }

    /** Passes on an event of another thread that concerns only the protocol. */
    public void report(Input.Report what) {
        report(new SessionInput.Protocol<>(what));
    }

    /** Passes on an event, and may run a round on this thread, which must not hold a lock. */
    public void reportAndRun(SessionInput<Reply> what) {
        mailbox.putQuietly(new CoreInput.Report(what));
        runIfAsleep();
    }

    private void runIfAsleep() {
        List<CoreInput> inputs = mailbox.borrow();
        if (inputs.isEmpty()) {
            return;
        }
        try {
            run(inputs);
        } catch (RuntimeException | Error failure) {
            failedElsewhere = failure;
            mailbox.wake();
        } finally {
            mailbox.giveBack(ticks.due());
        }
    }

    /** Completes when no client request is open, or when the loop has ended. */
    public CompletableFuture<Void> drained() {
        CompletableFuture<Void> drained = new CompletableFuture<>();
        if (!mailbox.put(new CoreInput.Drain(drained))) {
            drained.complete(null);
        }
        return drained;
    }

    /** Passes on the request of a client or an administrator; returns false if the queue is full. */
    public boolean request(CoreInput input) {
        return mailbox.offer(input);
    }

    /** The last reading of the wall clock. */
    public Stamp time() {
        return time;
    }

    /** The session of this node's commands. */
    public long ownSession() {
        return ownSession;
    }

    @Override
    public void wake() {
        mailbox.wake();
    }

    // one thread at a time

    @Override
    public void runOnce(long waitNanos) {
        boolean isTickFirst = waitNanos > 0 && ticks.due() - nanoTime.getAsLong() < waitNanos;
        List<CoreInput> inputs = isTickFirst ? mailbox.takeBy(ticks.due()) : mailbox.take(waitNanos);
        if (failedElsewhere != null) {
            inputs.forEach(CoreLoop::end);
            throw new CompletionException(failedElsewhere);
        }
        run(inputs);
    }

    private void run(List<CoreInput> inputs) {
        assert !inRound : "two threads run the core";
        inRound = true;
        round = inputs;
        long now = nanoTime.getAsLong();
        long dropped = ticks.dropMissed(now, node.ticksPerPause());
        if (dropped > 0) {
            step(new SessionInput.Protocol<>(new Input.Paused(dropped)));
            outlets.ticksDropped(dropped);
        }
        while (ticks.takeQuiet(now)) {
            step(new SessionInput.Tick<>());
        }
        readClock();
        takeAll(inputs, now);
        boolean isSyncDue = false;
        while (ticks.take(now)) {
            isSyncDue |= deferred.end();
            step(new SessionInput.Tick<>());
            outlets.statusDue(node);
        }
        ticks.quiet(node.quietTicks());
        finishRound(isSyncDue);
        inRound = false;
    }

    private void readClock() {
        Stamp now = wallClock.read();
        if (!now.equals(time)) {
            time = now;
            step(new SessionInput.Protocol<>(new Input.Clock(now)));
        }
    }

    private void takeAll(List<CoreInput> inputs, long now) {
        startReads(inputs, now);
        List<SessionInput.Write> clientWrites = new ArrayList<>();
        for (CoreInput input : inputs) {
            switch (input) {
                case CoreInput.Messages(List<Envelope> envelopes) ->
                    envelopes.forEach(envelope -> step(new SessionInput.Received<>(envelope)));
                case CoreInput.Write(byte[] payload, RequestFuture<Reply> reply) -> {
                    if (isWanted(reply, now)) {
                        clientWrites.add(new SessionInput.Write(
                                requests.addWrite(reply), payload, deadlineTicks, reply.isMovable()));
                    }
                }
                case CoreInput.Read read -> {} // started already
                case CoreInput.Change(long epoch, var change, CompletableFuture<ChangeOutcome> outcome) ->
                    step(new SessionInput.Change<>(requests.addChange(outcome), epoch, change, deadlineTicks));
                case CoreInput.Transfer(MemberId target, CompletableFuture<ChangeOutcome> outcome) ->
                    step(new SessionInput.Transfer<>(requests.addChange(outcome), target, deadlineTicks));
                case CoreInput.Report(SessionInput<Reply> what) -> {
                    noteApplied(what);
                    step(what);
                }
                case CoreInput.Drain(CompletableFuture<Void> drained) -> drains.add(drained);
            }
        }
        if (!clientWrites.isEmpty()) {
            step(new SessionInput.Writes<>(clientWrites));
        }
    }

    /**
     * Starts all reads that have arrived, before the other inputs. So they share a request for a read index. If the response
     * to the last request is among the inputs, the reads do not miss the next one.
     */
    private void startReads(List<CoreInput> inputs, long now) {
        List<SessionInput.Read> reads = new ArrayList<>();
        for (CoreInput input : inputs) {
            if (input instanceof CoreInput.Read(RequestFuture<ReadView> view) && isWanted(view, now)) {
                reads.add(new SessionInput.Read(requests.addRead(view), deadlineTicks, view.isMovable()));
            }
        }
        if (!reads.isEmpty()) {
            step(new SessionInput.Reads<>(reads));
        }
    }

    /**
     * Whether the client still waits. Under overload, many clients have given up, and skipping their requests saves time for
     * others.
     */
    private static boolean isWanted(RequestFuture<?> request, long now) {
        request.taken(now);
        return !request.isDone();
    }

    private void noteApplied(SessionInput<Reply> what) {
        if (what instanceof SessionInput.Applied<Reply> applied) {
            while (!committed.isEmpty() && committed.getFirst().slot <= applied.slot()) {
                requests.committed(committed.removeFirst().nanos);
            }
        }
    }

    private void step(SessionInput<Reply> input) {
        List<SessionEffect<Reply>> effects = node.step(input);
        ownSession = node.session(); // before any command of the session can be chosen
        effects.forEach(this::carryOut);
    }

    private void carryOut(SessionEffect<Reply> effect) {
        switch (effect) {
            case SessionEffect.Protocol<Reply>(Effect protocol) -> carryOut(protocol);
            case SessionEffect.WriteSettled<Reply>(long request, WriteOutcome<Reply> outcome) ->
                requests.writeSettled(request, outcome);
            case SessionEffect.ReadReady<Reply>(long request) -> requests.readReady(request);
            case SessionEffect.ReadFailed<Reply>(long request, SessionEffect.Failure failure) ->
                requests.readFailed(request, failure);
            case SessionEffect.Changed<Reply>(long request, ChangeOutcome outcome) ->
                requests.changed(request, outcome);
        }
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.Send(Envelope envelope) -> release(envelope);
            case Effect.Persist persist -> persists.add(persist);
            case Effect.Chosen(long slot, var entry) -> {
                chosen.add(new ChosenQueue.Chosen(slot, entry));
                if (committed.size() < TIMED_SLOTS) {
                    committed.addLast(new Committed(slot, nanoTime.getAsLong()));
                }
            }
            case Effect.ServePage page -> pages.add(page);
            case Effect.LeadershipChanged change -> {
                outlets.leadershipChanged(change);
                outlets.statusDue(node);
            }
            case Effect.FetchSnapshot(MemberId from) -> outlets.fetchSnapshot(from);
            case Effect.ConfigurationChanged change -> {
                outlets.configurationChanged(change);
                outlets.statusDue(node);
            }
            case Effect.Removed removed -> {
                outlets.removed(removed);
                outlets.statusDue(node);
            }
            case Effect.PeerDigest digest -> outlets.peerDigest(digest);
            case Effect.Halt(String reason) -> throw new NodeHaltedException(reason);
            case Effect.Changed changed -> throw unexpected(effect);
            case Effect.ReadReady ready -> throw unexpected(effect);
            case Effect.ReadRejected rejected -> throw unexpected(effect);
            case Effect.Rejected rejected -> throw unexpected(effect);
        }
    }

    private static IllegalStateException unexpected(Effect effect) {
        return new IllegalStateException("the session layer must not pass on this effect: " + effect);
    }

    /** Passes on the effects that were collected in this round. */
    private void finishRound(boolean isSyncDue) {
        boolean isAwaited = false;
        if (!persists.isEmpty()) {
            outlets.persist(List.copyOf(persists));
            isAwaited = !deferred.defers(
                    persists, chosen.isEmpty() ? 0 : chosen.getLast().slot());
            persists.clear();
        }
        if (isAwaited || isSyncDue) {
            outlets.sync();
        }
        pages.forEach(outlets::servePage); // after the writes: a page contains their result
        pages.clear();
        if (!chosen.isEmpty()) {
            outlets.apply(List.copyOf(chosen));
            chosen.clear();
        }
        requests.answer();
        if (!drains.isEmpty() && requests.noClientWaits()) {
            drains.forEach(drained -> drained.complete(null));
            drains.clear();
        }
    }

    /** Ends every open request with an unknown outcome. */
    @Override
    public void ended() {
        round.forEach(CoreLoop::end); // an error may have ended the round before all of them were started
        mailbox.close().forEach(CoreLoop::end);
        requests.endAll();
        drains.forEach(drained -> drained.complete(null));
    }

    private static void end(CoreInput input) {
        switch (input) {
            case CoreInput.Write(byte[] payload, RequestFuture<Reply> reply) -> OpenRequests.end(reply);
            case CoreInput.Read(RequestFuture<ReadView> view) -> OpenRequests.end(view);
            case CoreInput.Change(long epoch, var change, CompletableFuture<ChangeOutcome> outcome) ->
                OpenRequests.endChange(outcome);
            case CoreInput.Transfer(MemberId target, CompletableFuture<ChangeOutcome> outcome) ->
                OpenRequests.endChange(outcome);
            case CoreInput.Drain(CompletableFuture<Void> drained) -> drained.complete(null);
            case CoreInput.Messages messages -> {}
            case CoreInput.Report report -> {}
        }
    }

    /** Ends the loop when the core reports that the node cannot continue. */
    public static final class NodeHaltedException extends RuntimeException {
        NodeHaltedException(String reason) {
            super(reason);
        }
    }
}
