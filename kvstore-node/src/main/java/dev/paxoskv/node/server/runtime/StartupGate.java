package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.LogService;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.SnapshotHandle;
import dev.paxoskv.node.server.replica.SnapshotService;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The store and the cluster for clients, from the start of the process. Rejects requests with the reason until the replica
 * runs, and while the node is out.
 */
public final class StartupGate implements ReplicatedStore, ClusterAdmin, NodeAdmin, SnapshotService, LogService {
    /** The status of a node that has not opened its data, or does not take part in its cluster yet. */
    static final String STARTING = "the node is starting";

    private static final String NO_VOTER_YET = "the member is catching up before it becomes a voter";

    private static final String NO_LOGINS_YET = "the password of root is not applied yet";

    private volatile boolean awaitsLogins;
    private volatile boolean wasUnformed;
    private volatile @Nullable Replica replica;
    private volatile @Nullable NodeAdmin admin;
    private volatile Verdict verdict = Verdict.IN;
    private volatile CompletableFuture<?> hold = CompletableFuture.completedFuture(null);
    private volatile Supplier<NodeStatus> before = () -> notServing(State.STARTING, MemberId.NONE, "", STARTING);

    /** The status of a node without a replica. */
    static NodeStatus notServing(State state, MemberId member, String name, String detail) {
        return new NodeStatus(
                state,
                detail,
                member,
                name,
                Optional.empty(),
                Role.FOLLOWER,
                Ballot.ZERO,
                Ballot.ZERO,
                0,
                0,
                0,
                List.of(),
                false,
                0,
                0,
                0,
                SpaceStatus.UNLIMITED);
    }

    /** Sets the status that is reported until there is a replica. */
    void waiting(Supplier<NodeStatus> status) {
        before = status;
    }

    /** Sets the implementation for requests about the node itself. */
    void administer(NodeAdmin local) {
        admin = local;
    }

    /** Rejects requests that need a quorum, and reports the reason, while the node must stay out of its cluster. */
    void obey(Verdict current) {
        if (current.isOutFor(Exclusion.Cause.NOT_ADDED)) {
            wasUnformed = true;
        }
        verdict = current;
    }

    @Override
    public boolean isEmptyNewcomer() {
        Replica running = replica;
        return running == null ? wasUnformed : running.isEmptyNewcomer();
    }

    @Override
    public @Nullable Exclusion exclusion() {
        return verdict.exclusion();
    }

    /** Lets requests wait for the next verdict, which must be {@linkplain #obey obeyed} before the future completes. */
    void holdUntil(CompletableFuture<?> decided) {
        hold = decided;
    }

    @Override
    public @Nullable CompletableFuture<?> hold() {
        CompletableFuture<?> current = hold;
        return current.isDone() ? null : current;
    }

    private <T> CompletableFuture<T> whenAdmitted(Function<Replica, CompletableFuture<T>> request) {
        CompletableFuture<?> held = hold();
        if (held != null) {
            return held.thenCompose(_ -> whenAdmitted(request));
        }
        Replica running = admitted();
        return running == null ? rejected() : request.apply(running);
    }

    /** Returns the replica, unless there is none or it must stay out. */
    private @Nullable Replica admitted() {
        return verdict.isOut() ? null : replica;
    }

    /** Keeps the node unready while authentication is disabled, for a node that enables it by itself. */
    void awaitLogins() {
        awaitsLogins = true;
    }

    /** Sends all further requests to this replica. */
    void serve(Replica running) {
        replica = running;
    }

    @Override
    public CompletableFuture<Reply> write(Operation operation) {
        return whenAdmitted(running -> running.write(operation));
    }

    @Override
    public CompletableFuture<Reply> writeUnlessObstructed(Operation operation) {
        return whenAdmitted(running -> running.writeUnlessObstructed(operation));
    }

    @Override
    public CompletableFuture<ReadView> readUnlessObstructed(Principal reader) {
        return whenAdmitted(running -> running.readUnlessObstructed(reader));
    }

    @Override
    public @Nullable Obstacle obstacle() {
        Replica running = replica;
        return running == null ? new Obstacle(Obstacle.Cause.STARTING, false) : running.obstacle();
    }

    @Override
    public @Nullable Impairment impairment() {
        Replica running = admitted();
        return running == null ? null : running.impairment();
    }

    @Override
    public CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
        if (consistency != Consistency.STALE) {
            return whenAdmitted(running -> running.read(consistency, reader));
        }
        Replica running = replica;
        return running == null ? rejected() : running.read(consistency, reader);
    }

    @Override
    public @Nullable ReadView applied() {
        Replica running = replica;
        return running == null ? null : running.applied();
    }

    @Override
    public AuthState auth() {
        Replica running = replica;
        return running == null ? AuthState.INITIAL : running.auth();
    }

    @Override
    public NodeStatus status() {
        Replica running = replica;
        return explained(running == null ? before.get() : running.status());
    }

    @Override
    public boolean disarm() {
        Replica running = replica;
        return running != null && running.disarm();
    }

    private NodeStatus explained(NodeStatus status) {
        Verdict current = verdict;
        NodeStatus judged = current.equals(Verdict.IN) ? status : status.under(current);
        if (awaitsLogins && judged.isReady() && !auth().isEnabled()) {
            return judged.withDetail(NO_LOGINS_YET);
        }
        return judged.isReady() && awaitsPromotion(judged) ? judged.withDetail(NO_VOTER_YET) : judged;
    }

    /** Tools that have added a voter count on its vote as soon as it is ready. */
    private static boolean awaitsPromotion(NodeStatus status) {
        for (Member member : status.members()) {
            if (member.id().equals(status.member())) {
                return member.awaitsPromotion();
            }
        }
        return false;
    }

    @Override
    public ClusterView view() {
        Replica running = replica;
        if (running == null) {
            return new ClusterView(status(), Optional.empty(), false, Map.of());
        }
        ClusterView view = running.view();
        return new ClusterView(explained(view.node()), view.configuration(), view.configCommitted(), view.peers());
    }

    @Override
    public CompletableFuture<ClusterView> confirmed() {
        return whenAdmitted(Replica::confirmed);
    }

    @Override
    public CompletableFuture<ChangeOutcome> change(long expectedEpoch, Change change) {
        return whenAdmitted(running -> running.change(expectedEpoch, change));
    }

    @Override
    public CompletableFuture<ChangeOutcome> transfer(MemberId target) {
        return whenAdmitted(running -> running.transfer(target));
    }

    @Override
    public CompletableFuture<SnapshotHandle> snapshot() {
        Replica halted = lacksFiles() ? replica : null;
        return halted != null ? halted.snapshot() : whenAdmitted(Replica::snapshot);
    }

    @Override
    public Stamp clock() {
        return running().clock();
    }

    @Override
    public LogPage readLog(long fromSlot, int maxBytes, long millis) {
        return running().readLog(fromSlot, maxBytes, millis);
    }

    @Override
    public void keepLog(long fromSlot) {
        running().keepLog(fromSlot);
    }

    private Replica running() {
        Replica running = admitted();
        if (running == null) {
            throw notServing();
        }
        return running;
    }

    @Override
    public NodeIdentity identity() {
        NodeAdmin local = admin;
        return local == null ? new NodeIdentity(MemberId.NONE, "", "", "", "", Optional.empty()) : local.identity();
    }

    @Override
    public boolean admitsRemoteClientsWithoutCertificate() {
        NodeAdmin local = admin;
        return local != null && local.admitsRemoteClientsWithoutCertificate();
    }

    @Override
    public boolean isSteady(MemberId member) {
        NodeAdmin local = admin;
        return local != null && local.isSteady(member);
    }

    @Override
    public boolean isConnected(MemberId member) {
        NodeAdmin local = admin;
        return local != null && local.isConnected(member);
    }

    @Override
    public CompletableFuture<NodeIdentity> identify(String peerAddress) {
        NodeAdmin local = admin;
        return local == null ? rejected() : local.identify(peerAddress);
    }

    @Override
    public Bootstrap bootstrap(ClusterId cluster, MemberId member) {
        NodeAdmin local = admin;
        return local == null ? new Bootstrap.Rejected(STARTING) : local.bootstrap(cluster, member);
    }

    @Override
    public void scrub() {
        NodeAdmin local = admin;
        if (local == null) {
            throw notServing();
        }
        local.scrub();
    }

    private <T> CompletableFuture<T> rejected() {
        return CompletableFuture.failedFuture(notServing());
    }

    private RequestException notServing() {
        Exclusion exclusion = exclusion();
        return Failures.excluded(exclusion == null ? before.get().detail() : exclusion.text());
    }
}
