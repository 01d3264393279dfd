package dev.paxoskv.operator.admin;

import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.StoreCalls;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.AdminWire.ClassRule;
import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.client.internal.wire.MemberWire.NewMember;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.OperatorSettings;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Administers nodes with the Java client. */
@Singleton
public final class HttpNodeAdmin implements NodeAdmin {

    private final NodeRequests requests;
    private final NodeRequests archivers;

    @Inject
    public HttpNodeAdmin(OperatorSettings settings) {
        this(settings.nodeTimeout(), Names.HTTP_PORT, Names.ARCHIVER_PORT);
    }

    HttpNodeAdmin(Duration timeout, int port, int archiverPort) {
        this.requests = new NodeRequests(timeout, port);
        this.archivers = new NodeRequests(timeout, archiverPort);
    }

    @Override
    public Map<NodeAddress, AdminWire.Status> statuses(List<NodeAddress> nodes) {
        Map<NodeAddress, CompletableFuture<Optional<AdminWire.Status>>> asked = new HashMap<>();
        for (NodeAddress node : nodes) {
            asked.put(node, requests.getAsync(node, ClusterCalls.NODE_STATUS, AdminWire.Status.class));
        }
        Map<NodeAddress, AdminWire.Status> statuses = new HashMap<>();
        asked.forEach((node, answer) -> answer.join()
                .filter(status -> isOfNode(status.memberId(), status.configuration()))
                .ifPresent(status -> statuses.put(node, status)));
        return statuses;
    }

    @Override
    public Optional<Cluster> confirmed(NodeAddress node) {
        return requests.get(node, ClusterCalls.CONFIRMED_VIEW, Cluster.class)
                .filter(answer -> !answer.clusterId().isEmpty() && isOfNode(answer.memberId(), answer.configuration()));
    }

    /** Missing fields are read as empty, so the JSON of another program would look like a node with an empty disk. */
    private static boolean isOfNode(String memberId, MemberList configuration) {
        return !memberId.isEmpty()
                && configuration.members().stream()
                        .noneMatch(member ->
                                member.memberId().isEmpty() || member.role().isEmpty());
    }

    @Override
    public Reply bootstrap(NodeAddress node, String clusterId, String memberId) {
        return requests.send(node, ClusterCalls.bootstrap(clusterId, memberId));
    }

    @Override
    public Reply addLearner(NodeAddress node, long expectedEpoch, NewMember member) {
        return requests.send(node, ClusterCalls.inEpoch(expectedEpoch, ClusterCalls.addLearner(member)));
    }

    @Override
    public Reply promote(NodeAddress node, long expectedEpoch, String memberId) {
        return requests.send(node, ClusterCalls.inEpoch(expectedEpoch, ClusterCalls.promote(memberId)));
    }

    @Override
    public Reply remove(NodeAddress node, long expectedEpoch, String memberId) {
        return requests.send(node, ClusterCalls.inEpoch(expectedEpoch, ClusterCalls.remove(memberId)));
    }

    @Override
    public Reply transferLeader(NodeAddress node, String memberId) {
        return requests.send(node, ClusterCalls.transferLeadership(memberId));
    }

    @Override
    public Reply place(NodeAddress node, String memberId, Placed placement) {
        AdminWire.Place body =
                new AdminWire.Place(memberId, placement.zone(), placement.host(), (long) placement.leaderPriority());
        return requests.send(node, ClusterCalls.place(body));
    }

    @Override
    public Optional<ArchiverStatus> archiver(String host) {
        return archivers.get(new NodeAddress(host, null), StoreCalls.ARCHIVER_STATUS, ArchiverStatus.class);
    }

    @Override
    public Optional<List<ClassRule>> classes(NodeAddress node) {
        return requests.get(node, StoreCalls.CLASSES, AdminWire.ClassList.class).map(AdminWire.ClassList::classes);
    }

    @Override
    public Reply setClass(NodeAddress node, ClassRule rule) {
        return requests.send(node, StoreCalls.setClass(rule.name(), rule));
    }

    @Override
    public Reply removeClass(NodeAddress node, String name) {
        return requests.send(node, StoreCalls.removeClass(name));
    }

    @Override
    public NodeUsers users() {
        return new HttpNodeUsers(requests);
    }

    @Override
    public Optional<FollowProgress> follow(NodeAddress node) {
        return requests.get(node, ClusterCalls.FOLLOW, FollowProgress.class);
    }
}
