package dev.paxoskv.node.server.api;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.ClusterView.Progress;
import dev.paxoskv.node.server.replica.DetailCode;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.request.RequestException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Administers a cluster in memory, without other nodes. It rejects changes of unknown members, and makes all others: tests set
 * which of the next requests are rejected.
 */
public final class LocalClusterAdmin implements ClusterAdmin, NodeAdmin {

    private final LocalKeyValueService store;
    private final Queue<ChangeOutcome> scripted = new ArrayDeque<>();
    private final Map<String, NodeIdentity> nodes = new HashMap<>();
    private final List<String> requests = new ArrayList<>();
    private final Set<MemberId> disconnected = new HashSet<>();
    private RequestException.@Nullable Kind failureAfterChange;
    private Configuration configuration;
    private MemberId leader = LocalKeyValueService.MEMBER;
    private boolean caughtUp = true;
    private boolean formed = true;
    private boolean exposed;
    private boolean steady = true;
    private int viewsToSettle;
    private int unsettledViews;
    private RequestException.@Nullable Kind failure;
    private @Nullable DetailCode detailCode;

    /** Creates a cluster whose only member is the node of this store. */
    public LocalClusterAdmin(LocalKeyValueService store) {
        this.store = store;
        this.configuration = genesis();
    }

    private Configuration genesis() {
        return new Configuration(1, store.status().members());
    }

    /** Restores the initial configuration, and removes all outcomes that a test has set. */
    public synchronized void reset() {
        detailCode = null;
        configuration = genesis();
        leader = LocalKeyValueService.MEMBER;
        caughtUp = true;
        formed = true;
        exposed = false;
        steady = true;
        failure = null;
        viewsToSettle = 0;
        unsettledViews = 0;
        scripted.clear();
        nodes.clear();
        disconnected.clear();
        failureAfterChange = null;
        requests.clear();
    }

    /** Lets the node listen for other machines, without requiring client certificates. */
    public synchronized void expose() {
        exposed = true;
    }

    @Override
    public synchronized boolean admitsRemoteClientsWithoutCertificate() {
        return exposed;
    }

    /** Makes a node reachable at its peer address. */
    public synchronized void running(String peerAddress, NodeIdentity node) {
        nodes.put(peerAddress, node);
    }

    /** Sets whether the other members have been connected for long enough. */
    public synchronized void steady(boolean now) {
        steady = now;
    }

    @Override
    public synchronized boolean isSteady(MemberId member) {
        return steady || member.equals(LocalKeyValueService.MEMBER);
    }

    /** Ends the connection to a member. */
    public synchronized void disconnect(MemberId member) {
        disconnected.add(member);
    }

    @Override
    public synchronized boolean isConnected(MemberId member) {
        return !disconnected.contains(member);
    }

    /** Like {@link #failWith}, once the next change is made. */
    public synchronized void failAfterChange(RequestException.Kind kind) {
        failureAfterChange = kind;
    }

    /** Lets each later change be incomplete in this many views. */
    public synchronized void settleAfter(int views) {
        viewsToSettle = views;
    }

    /** Sets whether learners have caught up. */
    public synchronized void caughtUp(boolean now) {
        caughtUp = now;
    }

    /** Simulates that this node has no cluster. */
    public synchronized void unformed() {
        formed = false;
    }

    /** Makes all later confirmations, changes and transfers fail. */
    public synchronized void failWith(RequestException.Kind kind) {
        failure = kind;
    }

    /** Rejects the next request with this reason. */
    public synchronized void nextIsRejected(Reason reason) {
        scripted.add(rejected(reason));
    }

    /** Applies the next change, but returns an unknown outcome. */
    public synchronized void nextIsLost() {
        scripted.add(new ChangeOutcome.Unknown());
    }

    /** Sets the code in the status of the node. */
    public synchronized void report(DetailCode code) {
        detailCode = code;
    }

    /** Returns all requests since the last {@link #reset}. */
    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    @Override
    public synchronized ClusterView view() {
        NodeStatus node = store.status();
        NodeStatus current = new NodeStatus(
                formed ? node.state() : NodeStatus.State.UNFORMED,
                formed ? node.detail() : "waits to be told what to do",
                node.member(),
                node.name(),
                formed ? node.genesis() : Optional.empty(),
                node.role(),
                formed && !node.leader().equals(Ballot.ZERO)
                        ? new Ballot(node.leader().round(), leader)
                        : Ballot.ZERO,
                node.promised(),
                node.commitIndex(),
                node.appliedIndex(),
                node.revision(),
                formed ? configuration.members() : List.of(),
                node.sessionOpen(),
                node.pendingWrites(),
                node.pendingReads(),
                node.storedBytes(),
                node.space(),
                Verdict.IN,
                0,
                detailCode);
        Map<MemberId, Progress> peers = new HashMap<>();
        if (leader.equals(LocalKeyValueService.MEMBER)) {
            configuration.members().stream()
                    .filter(member -> !member.id().equals(leader))
                    .forEach(member -> peers.put(member.id(), new Progress(1, 1, true, 2, true)));
        }
        return new ClusterView(
                current, formed ? Optional.of(configuration) : Optional.empty(), unsettledViews-- <= 0, peers);
    }

    @Override
    public synchronized CompletableFuture<ClusterView> confirmed() {
        return failure == null ? CompletableFuture.completedFuture(view()) : failed();
    }

    @Override
    public synchronized CompletableFuture<ChangeOutcome> change(long expectedEpoch, Change change) {
        requests.add(expectedEpoch + " " + change.getClass().getSimpleName());
        ChangeOutcome script = scripted.poll();
        if (failure != null) {
            return failed();
        }
        if (script instanceof ChangeOutcome.Rejected) {
            return CompletableFuture.completedFuture(script);
        }
        if (isOfUnknownMember(change)) {
            return CompletableFuture.completedFuture(rejected(Reason.NO_SUCH_MEMBER));
        }
        if (change instanceof Change.AddLearner(var added)
                && configuration.member(added.id()).isPresent()) {
            return CompletableFuture.completedFuture(rejected(Reason.ALREADY_MEMBER));
        }
        if (change instanceof Change.Promote && !caughtUp) {
            return CompletableFuture.completedFuture(rejected(Reason.NOT_CAUGHT_UP));
        }
        configuration = configuration.after(change);
        unsettledViews = viewsToSettle;
        failure = failureAfterChange;
        return CompletableFuture.completedFuture(
                script == null ? new ChangeOutcome.Done(configuration.epoch(), 100 + configuration.epoch()) : script);
    }

    private boolean isOfUnknownMember(Change change) {
        return switch (change) {
            case Change.Promote(MemberId id) -> configuration.member(id).isEmpty();
            case Change.Demote(MemberId id) -> configuration.member(id).isEmpty();
            case Change.Remove(MemberId id) -> configuration.member(id).isEmpty();
            case Change.AddLearner _, Change.Reserve _, Change.Claim _, Change.Update _, Change.RaiseFeatures _ ->
                false;
        };
    }

    private static ChangeOutcome rejected(Reason reason) {
        return new ChangeOutcome.Rejected(reason, "the test rejects: " + reason);
    }

    @Override
    public synchronized CompletableFuture<ChangeOutcome> transfer(MemberId target) {
        requests.add("transfer " + target);
        ChangeOutcome script = scripted.poll();
        if (failure != null) {
            return failed();
        }
        if (script != null) {
            return CompletableFuture.completedFuture(script);
        }
        leader = target.equals(MemberId.NONE) ? otherVoter() : target;
        return CompletableFuture.completedFuture(new ChangeOutcome.Done(configuration.epoch(), 0));
    }

    private MemberId otherVoter() {
        return configuration.voters().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public NodeIdentity identity() {
        return new NodeIdentity(
                LocalKeyValueService.MEMBER,
                "node-1",
                "127.0.0.1:3000",
                "127.0.0.1:4000",
                "127.0.0.1:5000",
                Optional.of(LocalKeyValueService.CLUSTER));
    }

    @Override
    public synchronized CompletableFuture<NodeIdentity> identify(String peerAddress) {
        NodeIdentity node = nodes.get(peerAddress);
        return node == null
                ? CompletableFuture.failedFuture(new RequestException(
                        RequestException.Kind.NOT_SERVING, "cannot reach a node at " + peerAddress))
                : CompletableFuture.completedFuture(node);
    }

    @Override
    public synchronized Bootstrap bootstrap(ClusterId cluster, MemberId member) {
        requests.add("bootstrap " + cluster + " " + member);
        return formed ? new Bootstrap.Rejected("the node has a cluster") : new Bootstrap.Done(cluster);
    }

    @Override
    public synchronized void scrub() {
        requests.add("scrub");
    }

    private <T> CompletableFuture<T> failed() {
        RequestException.Kind kind = failure == null ? RequestException.Kind.UNKNOWN : failure;
        return CompletableFuture.failedFuture(new RequestException(kind, "the test wants " + kind + "; try again"));
    }
}
