package dev.paxoskv.operator.admin;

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

/** Administers nodes over their REST API. */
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
    public Map<NodeAddress, NodeStatus> statuses(List<NodeAddress> nodes) {
        Map<NodeAddress, CompletableFuture<Optional<NodeStatus>>> asked = new HashMap<>();
        for (NodeAddress node : nodes) {
            asked.put(
                    node,
                    requests.getAsync(node, "/api/v1/admin/status")
                            .thenApply(json -> json.map(NodeJson::status))
                            .exceptionally(_ -> Optional.empty()));
        }
        Map<NodeAddress, NodeStatus> statuses = new HashMap<>();
        asked.forEach((node, answer) -> answer.join().ifPresent(status -> statuses.put(node, status)));
        return statuses;
    }

    @Override
    public Optional<ClusterReport> confirmed(NodeAddress node) {
        return requests.getAsync(node, "/api/v1/cluster?confirmed=true")
                .thenApply(json -> json.map(NodeJson::cluster))
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    @Override
    public Reply bootstrap(NodeAddress node, String clusterId, String memberId) {
        return requests.send(
                "POST", node, "/api/v1/admin/bootstrap", Map.of("cluster_id", clusterId, "member_id", memberId));
    }

    @Override
    public Reply addLearner(NodeAddress node, long expectedEpoch, NewMember member) {
        return requests.send(
                "POST",
                node,
                "/api/v1/cluster/members?expected_epoch=" + expectedEpoch,
                Map.of(
                        "member_id", member.memberId(),
                        "name", member.name(),
                        "peer_address", member.peer(),
                        "http_address", member.http(),
                        "grpc_address", member.grpc()));
    }

    @Override
    public Reply promote(NodeAddress node, long expectedEpoch, String memberId) {
        return requests.send("POST", node, member(memberId) + "/promote?expected_epoch=" + expectedEpoch, Map.of());
    }

    @Override
    public Reply remove(NodeAddress node, long expectedEpoch, String memberId) {
        return requests.send("DELETE", node, member(memberId) + "?expected_epoch=" + expectedEpoch, Map.of());
    }

    @Override
    public Reply transferLeader(NodeAddress node, String memberId) {
        return requests.send("PUT", node, "/api/v1/cluster/leader", Map.of("member_id", memberId));
    }

    @Override
    public Optional<ArchiverReport> archiver(String host) {
        return archivers
                .getAsync(new NodeAddress(host, null), "/status")
                .thenApply(json -> json.map(ArchiverReport::of))
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    @Override
    public Optional<List<RequestClass>> classes(NodeAddress node) {
        return requests.get(node, CLASSES)
                .map(json ->
                        json.path("classes").valueStream().map(RequestClass::of).toList());
    }

    @Override
    public Reply setClass(NodeAddress node, RequestClass rule) {
        return requests.send("PUT", node, CLASSES + "/" + rule.name(), rule.json());
    }

    @Override
    public Reply removeClass(NodeAddress node, String name) {
        return requests.send("DELETE", node, CLASSES + "/" + name, Map.of());
    }

    @Override
    public NodeUsers users() {
        return new HttpNodeUsers(requests);
    }

    private static String member(String memberId) {
        return "/api/v1/cluster/members/" + memberId;
    }
}
