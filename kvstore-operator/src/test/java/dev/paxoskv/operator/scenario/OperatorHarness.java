package dev.paxoskv.operator.scenario;

import dev.paxoskv.operator.OperatorUnderTest;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSchedule;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.metrics.OperatorMetrics;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs an operator with an API server and nodes, for a cluster named demo. */
final class OperatorHarness<N extends NodeRuntime> implements AutoCloseable {

    /** The time limit of each wait, in case the operator hangs. {@code -Dscenario.limit=30} sets it in seconds. */
    private static final Duration LIMIT = Duration.ofSeconds(Integer.getInteger("scenario.limit", 300));

    /** The operator counts as idle after this number of consecutive polls without activity. */
    private static final int IDLE_POLLS = 30;

    /** The spec of a cluster with three members. */
    static final String THREE = """
        replicas: 3
        version: 1.0.0
        storage: {size: 1Gi}
        """;

    /** A request that Kubernetes permits for all authenticated accounts. */
    private static final String OWN_RIGHTS = "create authorization.k8s.io/selfsubjectrulesreviews";

    private final @Nullable KubernetesMockServer server;
    final @Nullable MockApiServer mock;

    /** The requests of the operators to the API server. */
    final OperatorRequests requests = new OperatorRequests();

    final KubernetesClient client;
    private final List<KubernetesClient> operatorClients = new ArrayList<>();
    final String namespace = "paxoskv-" + UUID.randomUUID().toString().substring(0, 8);
    final ShiftedClock clock = new ShiftedClock();
    final N nodes;
    final SimulatedKubelet kubelet;

    /** Null if the controllers of Kubernetes run, or if the test needs none. */
    @Nullable SimulatedControllers controllers;

    final SimulatedJobs jobs;

    /** Whether the controllers of Kubernetes run. */
    private final boolean controlled;

    private HarnessSettings settings;
    private OperatorUnderTest operator;

    static OperatorHarness<SimulatedNodes> simulated() {
        return new OperatorHarness<>(HarnessSettings.SIMULATED, _ -> new SimulatedNodes());
    }

    /**
     * Starts an operator with other nodes.
     *
     * @param makeNodes creates the nodes for a namespace
     */
    OperatorHarness(HarnessSettings settings, Function<String, N> makeNodes) {
        this.settings = settings;
        this.nodes = makeNodes.apply(namespace);
        String kubeconfig = System.getenv("KUBECONFIG");
        if (kubeconfig == null) {
            mock = new MockApiServer(requests);
            server = new KubernetesMockServer(new Context(), new MockWebServer(), new HashMap<>(), mock, false);
            Stream.of(PaxosKVCluster.class, PaxosKVBackup.class, PaxosKVBackupSchedule.class)
                    .map(CustomResourceDefinitionContext::fromCustomResourceType)
                    .forEach(server::expectCustomResource);
            server.init();
            client = server.createClient();
        } else {
            mock = null;
            server = null;
            client = new KubernetesClientBuilder()
                    .withConfig(Config.fromKubeconfig(Path.of(kubeconfig).toFile()))
                    .build();
            RealApiServer.install(client);
        }
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        if (mock == null) {
            RealApiServer.prepare(client, namespace);
        }
        kubelet = new SimulatedKubelet(client, namespace, nodes);
        controlled = mock == null && RealApiServer.hasControllers(client, namespace);
        controllers = controlled ? null : new SimulatedControllers(client, namespace, kubelet);
        jobs = new SimulatedJobs(client, namespace, nodes, controlled);
        operator = startOperator();
    }

    private OperatorUnderTest startOperator() {
        return startOperator(Set.of(namespace));
    }

    private OperatorUnderTest startOperator(Set<String> namespaces) {
        return new OperatorUnderTest(operatorClient(""), namespaces, nodes.admin(), settings, clock);
    }

    /** Creates a client with its own user agent. */
    private KubernetesClient operatorClient(String name) {
        String agent = MockApiServer.OPERATOR + name;
        ConfigBuilder config = new ConfigBuilder(client.getConfiguration())
                .withUserAgent(agent)
                .withNamespace(namespace);
        KubernetesClientBuilder builder = new KubernetesClientBuilder();
        if (mock == null) {
            config.withImpersonateUsername(RealApiServer.OPERATOR);
            builder.withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("requests", requests.of(agent)));
        }
        KubernetesClient made = builder.withConfig(config.build()).build();
        operatorClients.add(made);
        return made;
    }

    /** Starts another operator, which uses leader election. The operator of this harness does not. */
    OperatorUnderTest electedOperator(String identity) {
        return OperatorUnderTest.elected(operatorClient("-" + identity), namespace, nodes.admin(), settings, identity);
    }

    boolean isOperatorLive() {
        return operator.isLive();
    }

    void stopOperator() {
        operator.close();
    }

    /** Replaces the operator with one that watches other namespaces. */
    void restartOperator(Set<String> namespaces) {
        operator.close();
        operator = startOperator(namespaces);
    }

    /** Replaces the operator with one that has another default image for members. */
    void restartOperatorWithImage(String image) {
        settings = settings.withImage(image);
        restartOperator();
    }

    /** Stops the operator, and starts a new one. */
    void restartOperator() {
        operator.close();
        operator = startOperator();
    }

    /** Waits for a number of further reconciliations. */
    void untilReconciliations(int more) {
        double before = reconciliations();
        until("more reconciliations", () -> reconciliations() >= before + more);
    }

    /** Whether the operator has noticed the deletion of all clusters. A reconciliation may still be running. */
    private boolean hasRemovedAllSeries() {
        return operator.meters
                .find("paxoskv.operator.cluster.condition")
                .meters()
                .isEmpty();
    }

    boolean hasMetricOf(String condition) {
        return operator.meters
                        .find("paxoskv.operator.cluster.condition")
                        .tag("condition", condition)
                        .gauge()
                != null;
    }

    /** The time of the latest scheduled backup in the metrics, in seconds since 1970. */
    OptionalDouble lastScheduledBackup() {
        return operator.meters.find("paxoskv.operator.schedule.last.success.timestamp").gauges().stream()
                .mapToDouble(Gauge::value)
                .max();
    }

    /** The latest restorable time of an archive in the metrics, in seconds since 1970. */
    OptionalDouble latestRestorable() {
        return operator.meters.find("paxoskv.operator.archive.latest.restorable.timestamp").gauges().stream()
                .mapToDouble(Gauge::value)
                .max();
    }

    private double reconciliations() {
        return operator
                .meters
                .find("paxoskv.operator.reconciles")
                .tag("controller", OperatorMetrics.CLUSTERS)
                .counters()
                .stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    void apply(String spec) {
        apply(namespace, spec);
    }

    void apply(String target, String spec) {
        apply(target, "PaxosKVCluster", "demo", spec);
    }

    void apply(String kind, String name, String spec) {
        apply(namespace, kind, name, spec);
    }

    private void apply(String target, String kind, String name, String spec) {
        client.resource("""
            apiVersion: paxoskv.dev/v1alpha1
            kind: %s
            metadata:
              name: %s
              namespace: %s
            spec:
            """.formatted(kind, name, target) + spec.indent(2))
                .inNamespace(target)
                .create();
    }

    /** Ends the informer of Services. Only the mock stores such an object. */
    void createUnreadableService() {
        String _ = client.raw("/api/v1/namespaces/" + namespace + "/services", "POST", """
            {"apiVersion":"v1","kind":"Service","metadata":{"name":"odd","labels":{"paxoskv.dev/cluster":"demo"}},
            "spec":{"ports":[{"port":2147483648}]}}
            """);
    }

    /** Creates a Secret with these decoded values. */
    void createSecret(String name, Map<String, String> data) {
        Map<String, String> encoded = new HashMap<>();
        data.forEach((key, value) ->
                encoded.put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withData(encoded)
                        .build())
                .inNamespace(namespace)
                .create();
    }

    PaxosKVCluster resource() {
        return resource("demo");
    }

    PaxosKVCluster resource(String cluster) {
        return Objects.requireNonNull(clusters(cluster).get());
    }

    private Resource<PaxosKVCluster> clusters(String cluster) {
        return client.resources(PaxosKVCluster.class).inNamespace(namespace).withName(cluster);
    }

    /**
     * Deletes the resource and all its objects, as {@code kubectl delete} and the garbage collector do. This includes
     * objects that a running reconciliation creates again. Afterwards, no reconciliation is running.
     */
    void deleteWithOwnedObjects() {
        String uid = resource().getMetadata().getUid();
        var _ = clusters("demo").delete();
        double[] last = {-1};
        int[] still = {0};
        until("the deletion of all owned objects", () -> {
            deleteObjectsOwnedBy(uid);
            double now = reconciliations() + requests.writes.size();
            still[0] = now == last[0] && hasRemovedAllSeries() && podUids().isEmpty() ? still[0] + 1 : 0;
            last[0] = now;
            return still[0] == IDLE_POLLS;
        });
    }

    private void deleteObjectsOwnedBy(String uid) {
        List<HasMetadata> owned = new ArrayList<>();
        owned.addAll(client.apps().statefulSets().inNamespace(namespace).list().getItems());
        owned.addAll(client.services().inNamespace(namespace).list().getItems());
        owned.addAll(client.serviceAccounts().inNamespace(namespace).list().getItems());
        owned.addAll(client.configMaps().inNamespace(namespace).list().getItems());
        owned.addAll(client.secrets().inNamespace(namespace).list().getItems());
        owned.addAll(client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(namespace)
                .list()
                .getItems());
        owned.addAll(client.network()
                .v1()
                .networkPolicies()
                .inNamespace(namespace)
                .list()
                .getItems());
        owned.removeIf(object -> object.getMetadata().getOwnerReferences().stream()
                .noneMatch(owner -> owner.getUid().equals(uid)));
        owned.forEach(object -> client.resource(object).inNamespace(namespace).delete());
        client.pods()
                .inNamespace(namespace)
                .withLabel("paxoskv.dev/cluster", "demo")
                .delete();
    }

    /** Sends a merge patch, as {@code kubectl patch} does. */
    void patch(String json) {
        clusters("demo")
                .patch(
                        io.fabric8.kubernetes.client.dsl.base.PatchContext.of(
                                io.fabric8.kubernetes.client.dsl.base.PatchType.JSON_MERGE),
                        json);
    }

    /** Requests a recovery with the values from the status, as a user would. */
    void requestRecovery(String survivor, boolean deleteOtherVolumes) {
        PaxosKVClusterStatus status = resource().getStatus();
        patch("""
            {"spec":{"recovery":{"acknowledgeDataLoss":"%s","configEpoch":"%s","requestedAt":"%s","survivor":"%s",
            "deleteOtherVolumes":%b}}}
            """.formatted(status.clusterId(), status.configEpoch(), clock.instant(), survivor, deleteOtherVolumes));
    }

    /** Waits until the survivor of a recovery serves, and then gives up the other volumes. */
    void deleteOtherVolumes() {
        until("the survivor", () -> has("Degraded", "True", "OldVolumes"));
        patch("{\"spec\":{\"recovery\":{\"deleteOtherVolumes\":true}}}");
    }

    /** Whether an operator manages the cluster of a namespace, so that its StatefulSet exists. */
    boolean isManaged(String of) {
        return client.apps().statefulSets().inNamespace(of).withName("demo").get() != null;
    }

    /** The identity of the operator that holds the Lease. */
    String leaseHolder() {
        return client.leases()
                .inNamespace(namespace)
                .withName("paxoskv-operator")
                .get()
                .getSpec()
                .getHolderIdentity();
    }

    /** Runs the simulated components until the condition holds. */
    void until(String what, BooleanSupplier condition) {
        until(what, this::step, condition);
    }

    /** Waits until the condition holds, without running simulated components. */
    void untilWithoutControllers(String what, BooleanSupplier condition) {
        until(what, () -> {}, condition);
    }

    private void step() {
        if (controllers != null) {
            controllers.step();
        }
        if (controllers != null || controlled) {
            jobs.step();
        }
        kubelet.step();
    }

    private void until(String what, Runnable meanwhile, BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (System.nanoTime() < end) {
            meanwhile.run();
            if (condition.getAsBoolean()) {
                return;
            }
            LockSupport.parkNanos(nodes.pause().toNanos());
        }
        throw new AssertionError("timed out waiting for " + what + "; clusters: "
                + client.resources(PaxosKVCluster.class).inNamespace(namespace).list().getItems().stream()
                        .map(cluster -> cluster.getMetadata().getName() + ": " + cluster.getStatus())
                        .toList());
    }

    String memberId(int ordinal) {
        return Objects.requireNonNull(
                Objects.requireNonNull(resource().getStatus().members())
                        .get(ordinal)
                        .memberId());
    }

    List<String> podUids() {
        return client.pods().inNamespace(namespace).withLabel("paxoskv.dev/cluster", "demo").list().getItems().stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }

    boolean has(String type, String status, String reason) {
        return has(resource(), type, status, reason);
    }

    private static boolean has(PaxosKVCluster resource, String type, String status, String reason) {
        return condition(resource, type)
                .filter(found ->
                        found.getStatus().equals(status) && found.getReason().equals(reason))
                .isPresent();
    }

    Optional<Condition> condition(String type) {
        return condition(resource(), type);
    }

    private static Optional<Condition> condition(PaxosKVCluster resource, String type) {
        PaxosKVClusterStatus status = resource.getStatus();
        return status == null || status.conditions() == null
                ? Optional.empty()
                : status.conditions().stream()
                        .filter(condition -> condition.getType().equals(type))
                        .findFirst();
    }

    boolean isStable(int members) {
        return isStable("demo", members);
    }

    boolean isStable(String cluster, int members) {
        PaxosKVCluster resource = resource(cluster);
        PaxosKVClusterStatus status = resource.getStatus();
        return status != null
                && has(resource, "Progressing", "False", "Stable")
                && has(resource, "Ready", "True", "AllMembersReady")
                && Objects.equals(
                        status.observedGeneration(), resource.getMetadata().getGeneration())
                && Objects.equals(status.replicas(), members);
    }

    /** The events with a reason. A reconciliation writes them after its other changes, so this waits until it has ended. */
    List<Event> events(String reason) {
        untilReconciliations(2);
        return client.v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> event.getReason().equals(reason))
                .toList();
    }

    /** Stops everything, and checks that the roles of the operator permit all its requests. */
    @Override
    public void close() {
        operator.close();
        nodes.close();
        deleteNamespace(namespace);
        operatorClients.forEach(KubernetesClient::close);
        client.close();
        if (server != null) {
            server.destroy();
        }
        Set<String> notPermitted = new TreeSet<>(requests.asked);
        notPermitted.removeAll(Permissions.ofClustersRole());
        notPermitted.removeAll(Permissions.ofNodesRole());
        notPermitted.removeAll(Permissions.ofLeaseRole());
        notPermitted.remove(OWN_RIGHTS);
        if (!notPermitted.isEmpty()) {
            throw new AssertionError("the roles do not permit these requests of the operator: " + notPermitted);
        }
    }

    /**
     * Deletes the custom resources of a namespace, and then the namespace. Without a namespace controller, the resources
     * would otherwise remain. With one, the finalizers of backups would delay the deletion.
     */
    void deleteNamespace(String deleted) {
        client.resources(PaxosKVBackupSchedule.class).inNamespace(deleted).delete();
        client.resources(PaxosKVCluster.class).inNamespace(deleted).delete();
        client.resources(PaxosKVBackup.class).inNamespace(deleted).delete();
        client.resources(PaxosKVBackup.class).inNamespace(deleted).list().getItems().stream()
                .filter(backup -> !backup.getFinalizers().isEmpty())
                .forEach(backup -> client.resource(backup).edit(held -> {
                    held.getMetadata().setFinalizers(List.of());
                    return held;
                }));
        client.namespaces().withName(deleted).delete();
    }
}
