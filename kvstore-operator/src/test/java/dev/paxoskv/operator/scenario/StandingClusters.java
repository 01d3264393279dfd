package dev.paxoskv.operator.scenario;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/**
 * Simulates many existing clusters with three members: their resources, pods and claims. Each node has its own loopback
 * address, and answers HTTPS requests of the operator with a constant status.
 */
final class StandingClusters implements AutoCloseable {

    private static final int MEMBERS = 3;

    /** The revision of the pod template that all pods have. */
    private static final String REVISION = "first";

    private final KubernetesClient client;
    private final String namespace;
    private final LoopbackNetwork network = LoopbackNetwork.reserve();
    private final List<HttpsServer> servers = new ArrayList<>();

    /** The users that the operator creates for a new cluster, as responses to its requests by path. */
    private static final Map<String, String> USERS = Map.of(
            "", "{\"enabled\":true,\"auth_revision\":\"9\"}",
            "/login", "{}",
            "/users", "{\"users\":[\"app\",\"root\"]}",
            "/users/app", "{\"roles\":[\"all-keys\"],\"has_password\":true}",
            "/users/root", "{\"roles\":[\"root\"],\"has_password\":false}",
            "/roles", "{\"roles\":[\"all-keys\",\"root\"]}",
            "/roles/all-keys", "{\"permissions\":[{\"access\":\"readwrite\",\"start\":\"\\u0000\"}]}",
            "/roles/root", "{\"permissions\":[]}");

    /** The nodes that wait for the certificate of their cluster. */
    private final List<Node> waiting = new ArrayList<>();

    private record Node(String host, int cluster, int ordinal) {}

    /** Creates an object without clusters. */
    StandingClusters(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    static String name(int cluster) {
        return "c" + cluster;
    }

    void add(int cluster) {
        for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
            String host = network.host(cluster, ordinal + 1);
            waiting.add(new Node(host, cluster, ordinal));
            addClaim(cluster, ordinal);
            addPod(cluster, ordinal, host);
        }
        client.resource("""
            apiVersion: paxoskv.dev/v1alpha1
            kind: PaxosKVCluster
            metadata: {name: %s, namespace: %s}
            spec: {replicas: 3, version: 1.0.0, storage: {size: 1Gi}}
            """.formatted(name(cluster), namespace))
                .inNamespace(namespace)
                .create();
    }

    private static String clusterId(int cluster) {
        return "%016x".formatted(0xc000 + cluster);
    }

    private static String memberId(int cluster, int ordinal) {
        return "%016x".formatted(0xa000 + cluster * 16 + ordinal);
    }

    private static Map<String, String> labels(int cluster) {
        return Map.of("paxoskv.dev/cluster", name(cluster), "controller-revision-hash", REVISION);
    }

    /** Does what Kubernetes does: starts pods whose Secret exists, and updates the status of StatefulSets. */
    void step() {
        startNodes();
        observeSets();
    }

    private void startNodes() {
        if (waiting.isEmpty()) {
            return;
        }
        Map<String, Secret> secrets = client.secrets().inNamespace(namespace).list().getItems().stream()
                .collect(Collectors.toMap(secret -> secret.getMetadata().getName(), Function.identity()));
        waiting.removeIf(node -> {
            Secret certificate = secrets.get(name(node.cluster()) + "-node-tls");
            if (certificate != null) {
                serve(node, NodeCertificate.context(certificate));
            }
            return certificate != null;
        });
    }

    private void observeSets() {
        for (StatefulSet set :
                client.apps().statefulSets().inNamespace(namespace).list().getItems()) {
            Long generation = set.getMetadata().getGeneration();
            if (set.getStatus() == null
                    || !Objects.equals(set.getStatus().getObservedGeneration(), generation)
                    || set.getStatus().getUpdateRevision() == null) {
                var _ = client.resource(new StatefulSetBuilder(set)
                                .editMetadata()
                                .withResourceVersion(null) // the operator may change the set at the same time
                                .endMetadata()
                                .withNewStatus()
                                .withReplicas(MEMBERS)
                                .withUpdateRevision(REVISION)
                                .withObservedGeneration(generation)
                                .endStatus()
                                .build())
                        .inNamespace(namespace)
                        .updateStatus();
            }
        }
    }

    private void addClaim(int cluster, int ordinal) {
        var _ = client.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("data-" + name(cluster) + "-" + ordinal)
                        .withNamespace(namespace)
                        .withLabels(labels(cluster))
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .withRequests(Map.of("storage", new Quantity("1Gi")))
                        .endResources()
                        .endSpec()
                        .build())
                .inNamespace(namespace)
                .create();
    }

    private void addPod(int cluster, int ordinal, String host) {
        var _ = client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(name(cluster) + "-" + ordinal)
                        .withNamespace(namespace)
                        .withLabels(labels(cluster))
                        .withAnnotations(Map.of("paxoskv.dev/tls", "required"))
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("paxoskv")
                        .withImage("example.org/paxoskv:1.0.0")
                        .endContainer()
                        .endSpec()
                        .withStatus(new PodStatusBuilder()
                                .withPodIP(host)
                                .addNewCondition()
                                .withType("Ready")
                                .withStatus("True")
                                .endCondition()
                                .build())
                        .build())
                .inNamespace(namespace)
                .create();
    }

    private void serve(Node node, SSLContext tls) {
        try {
            HttpsServer server = HttpsServer.create(new InetSocketAddress(node.host(), 4000), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls));
            String status = status(node.cluster(), node.ordinal());
            String configuration = configuration(node.cluster(), node.ordinal());
            server.createContext("/api/v1/admin/status", exchange -> answer(exchange, status));
            server.createContext("/api/v1/cluster", exchange -> answer(exchange, configuration));
            USERS.forEach((path, response) ->
                    server.createContext("/api/v1/auth" + path, exchange -> answer(exchange, response)));
            server.start();
            servers.add(server);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void answer(HttpExchange exchange, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static String status(int cluster, int ordinal) {
        return """
            {"state":"serving","member_id":"%s","name":"%s-%d","cluster_id":"%s","ready":true,
             "applied_index":"100","members":[],"version":"1.0.0"}\
            """.formatted(memberId(cluster, ordinal), name(cluster), ordinal, clusterId(cluster));
    }

    private static String configuration(int cluster, int ordinal) {
        String members = IntStream.range(0, MEMBERS)
                .mapToObj(member -> """
                    {"member_id":"%s","name":"%s-%d","role":"voter","progress":{"connected":true,"lag":"0"}}\
                    """.formatted(memberId(cluster, member), name(cluster), member))
                .collect(Collectors.joining(","));
        return """
            {"cluster_id":"%s","member_id":"%s","leader":{"member_id":"%s","name":"%s-0"},"config_epoch":"7",
             "config_committed":true,"removed":[],"members":[%s]}\
            """.formatted(
                        clusterId(cluster), memberId(cluster, ordinal), memberId(cluster, 0), name(cluster), members);
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        network.close();
    }
}
