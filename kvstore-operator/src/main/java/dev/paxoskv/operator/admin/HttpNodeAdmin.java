package dev.paxoskv.operator.admin;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.AdminWire.ClassRule;
import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.client.internal.wire.MemberWire;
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

    private static final String CLASSES = "/api/v1/admin/classes";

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
            asked.put(node, requests.getAsync(node, Call.get("/api/v1/admin/status"), AdminWire.Status.class));
        }
        Map<NodeAddress, AdminWire.Status> statuses = new HashMap<>();
        asked.forEach((node, answer) -> answer.join()
                .filter(status -> isOfNode(status.memberId(), status.configuration()))
                .ifPresent(status -> statuses.put(node, status)));
        return statuses;
    }

    @Override
    public Optional<Cluster> confirmed(NodeAddress node) {
        return requests.get(node, Call.get("/api/v1/cluster").flag("confirmed", true), Cluster.class)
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
        return requests.send(
                node, Call.write("POST", "/api/v1/admin/bootstrap").json(new AdminWire.Bootstrap(clusterId, memberId)));
    }

    @Override
    public Reply addLearner(NodeAddress node, long expectedEpoch, NewMember member) {
        return requests.send(node, memberChange("POST", "", expectedEpoch).json(member));
    }

    @Override
    public Reply promote(NodeAddress node, long expectedEpoch, String memberId) {
        return requests.send(node, memberChange("POST", "/" + Call.escape(memberId) + "/promote", expectedEpoch));
    }

    @Override
    public Reply remove(NodeAddress node, long expectedEpoch, String memberId) {
        return requests.send(node, memberChange("DELETE", "/" + Call.escape(memberId), expectedEpoch));
    }

    @Override
    public Reply transferLeader(NodeAddress node, String memberId) {
        return requests.send(node, Call.write("PUT", "/api/v1/cluster/leader").json(new MemberWire.Transfer(memberId)));
    }

    @Override
    public Reply place(NodeAddress node, String memberId, Placed placement) {
        AdminWire.Place body =
                new AdminWire.Place(memberId, placement.zone(), placement.host(), (long) placement.leaderPriority());
        return requests.send(
                node, Call.write("PATCH", "/api/v1/admin/placement").json(body));
    }

    @Override
    public Optional<ArchiverStatus> archiver(String host) {
        return archivers.get(new NodeAddress(host, null), Call.get("/status"), ArchiverStatus.class);
    }

    @Override
    public Optional<List<ClassRule>> classes(NodeAddress node) {
        return requests.get(node, Call.get(CLASSES), AdminWire.ClassList.class).map(AdminWire.ClassList::classes);
    }

    @Override
    public Reply setClass(NodeAddress node, ClassRule rule) {
        return requests.send(
                node,
                Call.write("PUT", CLASSES + "/" + Call.escape(rule.name())).json(rule));
    }

    @Override
    public Reply removeClass(NodeAddress node, String name) {
        return requests.send(node, Call.write("DELETE", CLASSES + "/" + Call.escape(name)));
    }

    @Override
    public NodeUsers users() {
        return new HttpNodeUsers(requests);
    }

    private static Call memberChange(String method, String path, long expectedEpoch) {
        return Call.write(method, "/api/v1/cluster/members" + path).with("expected_epoch", expectedEpoch);
    }
}
