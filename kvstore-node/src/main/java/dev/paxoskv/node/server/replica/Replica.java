package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.core.CoreInput;
import dev.paxoskv.node.server.replica.peers.InboundHandler;
import dev.paxoskv.node.server.replica.peers.SnapshotServer;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.server.replica.space.AddedData;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.server.replica.space.StalledMember;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FeatureGate;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A running member: the pure core with a disk, a network and clients.
 *
 * <p>Thread-safe; {@link ReplicaThreads} does the work.
 */
public final class Replica implements ReplicatedStore, ClusterAdmin, SnapshotService, LogService, InboundHandler {
    private static final Logger LOG = Logger.getLogger(Replica.class);

    private static final DetailCode VOLUME_FULL = new DetailCode.VolumeFull();

    private static final String NO_FILES = "files of this node are missing";

    private final ReplicaOptions options;
    private final Genesis genesis;
    private final MemberId self;
    private final String name;
    private final ReplicaDependencies around;
    private final Phase phase = new Phase();
    private final ReplicaThreads threads;

    /**
     * Creates a replica for an open data directory. {@link #start} starts it.
     *
     * @param options its settings
     * @param storage its data; the caller closes it after {@link #stop}
     * @param genesis the genesis of its cluster
     * @param name its name
     * @param around its dependencies
     */
    public Replica(
            ReplicaOptions options, NodeStorage storage, Genesis genesis, String name, ReplicaDependencies around) {
        this.options = options;
        this.genesis = genesis;
        this.self = storage.member();
        this.name = name;
        this.around = around;
        around.space().allow(options.largestRequest());
        this.threads = new ReplicaThreads(options, storage, genesis, name, around, phase, this::leaveLeadership);
    }

    private void leaveLeadership(MemberId to) {
        var _ = transfer(to)
                .whenComplete((outcome, failure) -> LOG.infof(
                        "transferring the leadership to member %s, because this member has no space or a damaged"
                                + " state: %s",
                        to, failure == null ? outcome : failure.getMessage()));
    }

    /** Starts the threads. */
    public void start() {
        phase.enter(State.SERVING, "");
        threads.start();
    }

    /** Completes when the state of the start is loaded, or found damaged. Until then, this member only votes. */
    public CompletableFuture<Void> loaded() {
        return threads.load().started();
    }

    /**
     * Lets compaction free the changes up to a revision, and keep the later ones for the undo history. Without a first call
     * before the {@link #start}, none are kept.
     */
    public void releaseChanges(long revision) {
        threads.kept().release(revision);
    }

    /** The applied state; null while it is damaged or not loaded. */
    public @Nullable ReadView intactState() {
        return threads.isRepairing() || !threads.load().isReadable() ? null : threads.state();
    }

    /** A founder is never one, also while it has applied nothing. */
    @Override
    public boolean isEmptyNewcomer() {
        return threads.state().appliedSlot() == 0
                && genesis.configuration().member(self).isEmpty();
    }

    /** Provides snapshots of this node's state to other members. */
    public SnapshotServer snapshots() {
        return threads.snapshots();
    }

    @Override
    public void received(List<Envelope> envelopes) {
        threads.core().received(around.space().isStalled() ? StalledMember.heard(envelopes) : envelopes);
    }

    @Override
    public void connectionRefused(MemberId peer) {
        threads.core().report(new Input.ConnectionRefused(peer));
    }

    // clients

    @Override
    public CompletableFuture<Reply> write(Operation request) {
        return write(request, false);
    }

    @Override
    public CompletableFuture<Reply> writeUnlessObstructed(Operation request) {
        return write(request, true);
    }

    private CompletableFuture<Reply> write(Operation operation, boolean movable) {
        Configuration latest = threads.coreView().protocol().latest();
        int level = latest.featureLevel();
        ErrorCode error = OperationValidator.check(operation, options.limits());
        if (error != null && !agreed(latest).equals(RequestSize.DEFAULT)) {
            error = OperationValidator.check(operation, options.limits().with(agreed(latest)));
            if (error == null) {
                error = FeatureGate.checkLarge(level);
            }
        }
        if (error == null) {
            error = FeatureGate.check(operation, level);
        }
        if (error != null) {
            return failed(error);
        }
        if (AddedData.isIn(operation) && !around.space().admitsData() && !hasStoredResult(operation)) {
            return failed(ErrorCode.NO_SPACE);
        }
        byte[] command = OperationCodec.encode(operation);
        // Only the ports limit some fields, such as the key of a delete, and they follow the setting of this node.
        if (command.length > RequestSize.DEFAULT.jsonBytes()
                && command.length > agreed(latest).messageBytes()) {
            return failed(ErrorCode.REQUEST_TOO_LARGE);
        }
        RequestFuture<Reply> reply = new WriteFuture().movable(movable);
        submit(new CoreInput.Write(command, reply), reply);
        return reply;
    }

    @Override
    public @Nullable Obstacle obstacle() {
        Obstacle ofCore = threads.coreView().obstacle();
        return ofCore == null ? phaseForClients().obstacle() : ofCore;
    }

    /** A member that loads or copies its data, or whose volume is full, reports that instead. */
    @Override
    public @Nullable Impairment impairment() {
        String detail = phaseForClients().detail();
        boolean isExplained = around.space().isStalled() || !(detail.isEmpty() || detail.equals(Failures.HUNG_DISK));
        return isExplained ? null : threads.coreView().protocol().impairment();
    }

    /** The retry of an executed write adds no data. */
    private boolean hasStoredResult(Operation command) {
        SessionWrite attempt = SessionWrite.in(command);
        return attempt != null && threads.state().leases().sessions().storedBytes(attempt.id()) > 0;
    }

    private RequestSize agreed(Configuration latest) {
        return around.space()
                .agreedRequest(latest.members().stream().map(Member::id).toList());
    }

    private CompletableFuture<Reply> failed(ErrorCode error) {
        return CompletableFuture.completedFuture(
                new Reply.Failure(error, threads.state().revision()));
    }

    @Override
    public CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
        return consistency == Consistency.STALE ? staleView(reader) : read(new ViewFuture(reader));
    }

    @Override
    public CompletableFuture<ReadView> readUnlessObstructed(Principal reader) {
        return read(new ViewFuture(reader).movable(true));
    }

    private CompletableFuture<ReadView> read(RequestFuture<ReadView> view) {
        submit(new CoreInput.Read(view), view);
        return view;
    }

    @Override
    public AuthState auth() {
        return threads.state().auth();
    }

    @Override
    public ReadView applied() {
        return threads.state();
    }

    private CompletableFuture<ReadView> staleView(Principal reader) {
        if (!reader.equals(Principal.NODE)) {
            threads.readers().read();
        }
        try {
            return CompletableFuture.completedFuture(threads.readableState().as(reader));
        } catch (RequestException damaged) {
            return CompletableFuture.failedFuture(damaged);
        }
    }

    private Phase.Now phase() {
        Phase.Now now = phase.now();
        return now.state() == State.SERVING && threads.lacksFiles() ? new Phase.Now(State.SERVING, NO_FILES) : now;
    }

    private Phase.Now phaseForClients() {
        Phase.Now now = phase();
        if (!now.detail().isEmpty()) {
            return now;
        }
        if (threads.isRepairing()) {
            return new Phase.Now(State.REPAIRING, Failures.REPAIRING);
        }
        if (threads.load().isRunning()) {
            return new Phase.Now(loaded().isDone() ? State.SERVING : State.STARTING, Failures.LOADING);
        }
        PaxosNode.Status protocol = threads.coreView().protocol();
        if (!around.space().isStalled() && threads.state().appliedSlot() < protocol.waitsForDiskUpTo()) {
            return new Phase.Now(State.SERVING, Failures.HUNG_DISK);
        }
        return protocol.needsSnapshot() ? now.because(threads.snapshotProgress()) : now;
    }

    private void submit(CoreInput request, CompletableFuture<?> future) {
        boolean ofClient = request instanceof CoreInput.Write || request instanceof CoreInput.Read;
        Phase.Now now = ofClient ? phaseForClients() : phase();
        if (!now.detail().isEmpty()) {
            future.completeExceptionally(Failures.notServing(now.detail()));
        } else if (around.space().isStalled() && !(request instanceof CoreInput.Transfer)) {
            future.completeExceptionally(Failures.notServing(VOLUME_FULL.text()));
        } else if (!threads.core().request(request)) {
            future.completeExceptionally(Failures.overloaded());
        }
    }

    @Override
    public CompletableFuture<SnapshotHandle> snapshot() {
        CompletableFuture<SnapshotHandle> answer = new CompletableFuture<>();
        var _ = read(threads.lacksFiles() ? Consistency.STALE : Consistency.LINEARIZABLE)
                .thenAccept(everythingAcknowledged -> threads.snapshots().forBackup(answer))
                .exceptionally(failure -> {
                    answer.completeExceptionally(failure);
                    return null;
                });
        return answer;
    }

    @Override
    public Stamp clock() {
        return threads.core().time();
    }

    @Override
    public LogPage readLog(long fromSlot, int maxBytes, long millis) {
        return threads.log().read(fromSlot, maxBytes, millis);
    }

    @Override
    public void keepLog(long fromSlot) {
        threads.hold().keep(fromSlot);
    }

    // administrators

    @Override
    public ClusterView view() {
        return threads.coreView().clusterView(status());
    }

    @Override
    public CompletableFuture<ClusterView> confirmed() {
        return read(Consistency.LINEARIZABLE).thenApply(state -> view());
    }

    @Override
    public CompletableFuture<ChangeOutcome> change(long expectedEpoch, Change change) {
        CompletableFuture<ChangeOutcome> outcome = new CompletableFuture<>();
        submit(new CoreInput.Change(expectedEpoch, change, outcome), outcome);
        return outcome;
    }

    @Override
    public CompletableFuture<ChangeOutcome> transfer(MemberId target) {
        CompletableFuture<ChangeOutcome> outcome = new CompletableFuture<>();
        submit(new CoreInput.Transfer(target, outcome), outcome);
        return outcome;
    }

    @Override
    public NodeStatus status() {
        CoreView now = threads.coreView();
        ReadView view = threads.state();
        Phase.Now here = phaseForClients();
        SpaceStatus space = around.space().status();
        if (space.state() == SpaceStatus.State.STALLED && here.detail().isEmpty()) {
            here = here.because(VOLUME_FULL);
        }
        return new NodeStatus(
                here.state(),
                here.detail().isEmpty() ? now.standstill() : here.detail(),
                self,
                name,
                Optional.of(genesis),
                now.protocol().role(),
                now.protocol().leader(),
                now.protocol().promised(),
                now.protocol().chosenUpTo(),
                view.appliedSlot(),
                view.revision(),
                now.protocol().configuration().members(),
                now.sessionOpen(),
                now.pendingWrites(),
                now.pendingReads(),
                around.space().storedBytes(),
                around.space().data().addTo(space, self),
                Verdict.IN,
                view.fence(),
                here.code());
    }

    @Override
    public boolean disarm() {
        return around.space().data().disarm();
    }

    // the end

    /**
     * Stops the replica. Transfers the leadership if this node has it, rejects new requests, and waits up to the given time
     * for open ones. Makes a last checkpoint, so that the next start has nothing to replay. Requests that are still open end
     * with an unknown outcome. Blocks until all threads have ended.
     *
     * @return false if a thread hangs, or the last checkpoint has failed
     */
    public boolean stop(Duration patience) {
        transferLeadership(patience);
        if (phase.enter(State.STOPPING, "the node is stopping")) {
            await(
                    threads.core().drained(),
                    patience,
                    "some requests were still open when the node stopped; their outcome is unknown");
        }
        return threads.stop();
    }

    /**
     * Transfers the leadership if this node is the leader and another voter is available. So clients wait only for one round
     * of messages, and not for an election timeout. The node continues to serve requests.
     */
    public void transferLeadership(Duration patience) {
        PaxosNode.Status now = threads.coreView().protocol();
        boolean needed = phase.now().state() == State.SERVING
                && now.role() == Role.LEADER
                && now.latest().voters().size() > 1;
        if (needed) {
            await(
                    transfer(MemberId.NONE),
                    patience,
                    "the leadership transfer failed during the shutdown; the other members will elect a leader"
                            + " after a timeout");
        }
    }

    private static void await(CompletableFuture<?> event, Duration limit, String otherwise) {
        try {
            event.get(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException late) {
            LOG.info(otherwise);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
