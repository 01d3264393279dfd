package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the life of a cluster: creation, changes of its spec, and failures. */
@Tag("ci")
class ClusterScenarioTest {

    /** A spec with most fields, in formats that an API server normalizes. */
    private static final String FULL = """
        replicas: 3
        version: 1.0.0
        image: {repository: example.org/paxoskv, pullPolicy: Always, pullSecrets: [registry]}
        storage: {size: 1024Mi, storageClassName: standard, deletionPolicy: Delete}
        updateStrategy: {type: LeaderLast, readyTimeout: 5m}
        restartedAt: "2026-01-01T00:00:00Z"
        replacement: {policy: Manual}
        resources: {requests: {cpu: 1000m, memory: 1024Mi}, limits: {cpu: "1.50", memory: 1.5Gi}}
        jvmOptions: [-Xmx512m]
        config: {request-timeout: 10s, protocol.tick: 30ms}
        service: {type: NodePort, annotations: {note: ""}}
        podDisruptionBudget: {enabled: true}
        networkPolicy: {enabled: true, clients: {matchLabels: {app: shop}}}
        podTemplate:
          labels: {team: a}
          annotations: {note: b}
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: zone, labelSelector: {matchLabels: {team: a}}}
          tolerations: [{key: dedicated, operator: Exists, effect: ""}]
          topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
          serviceAccountName: default
          env:
            - {name: TZ, value: UTC}
            - {name: NOTHING, value: ""}
            - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          volumes: [{name: extra, mountPath: /etc/extra, configMap: extra}]
        """;

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    private void createThreeMembers() {
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
    }

    @Test
    void createsCluster() {
        createThreeMembers();
        assertThat(world.nodes.voters()).containsExactly(0, 1, 2);
        assertThat(world.nodes.formed).isOne();
        assertThat(world.resource().getStatus().selector()).isEqualTo("paxoskv.dev/cluster=demo");
        assertThat(world.resource().getStatus().leader()).isEqualTo("demo-0");
        assertThat(world.has("Available", "True", "QuorumReachable")).isTrue();
        StatefulSet set = set();
        assertThat(set.getSpec().getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(set.getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
        assertThat(world.client
                        .services()
                        .inNamespace(world.namespace)
                        .withName("demo")
                        .get()
                        .getSpec()
                        .getPorts())
                .extracting("name")
                .containsExactly("http", "grpc");
        assertThat(world.client
                        .resources(PodDisruptionBudget.class)
                        .inNamespace(world.namespace)
                        .list()
                        .getItems())
                .hasSize(1);
        assertThat(world.client
                        .resources(NetworkPolicy.class)
                        .inNamespace(world.namespace)
                        .list()
                        .getItems())
                .hasSize(1);
    }

    private StatefulSet set() {
        return world.client
                .apps()
                .statefulSets()
                .inNamespace(world.namespace)
                .withName("demo")
                .get();
    }

    static Stream<String> specs() {
        return Stream.of(OperatorHarness.THREE, FULL);
    }

    @ParameterizedTest
    @MethodSource("specs")
    void doesNotWriteToUnchangedCluster(String spec) {
        world.apply(spec);
        world.until("three members", () -> world.isStable(3));
        String resourceVersion = world.resource().getMetadata().getResourceVersion();
        world.requests.writes.clear();
        world.untilReconciliations(10);
        assertThat(world.requests.writes).isEmpty();
        assertThat(world.resource().getMetadata().getResourceVersion()).isEqualTo(resourceVersion);
    }

    @Test
    void scalingUpAndDownChangesMembersOneByOne() {
        createThreeMembers();
        world.patch("{\"spec\":{\"replicas\":5}}");
        world.until("five members", () -> world.isStable(5));
        world.patch("{\"spec\":{\"replicas\":1}}");
        world.until("one member", () -> world.isStable(1));
        assertThat(world.nodes.voters()).containsExactly(0);
        assertThat(set().getSpec().getReplicas()).isOne();
        assertThat(world.events("StopMember"))
                .anyMatch(event -> event.getMessage().contains("demo-2"));
        world.until(
                "no rows of former members",
                () -> Objects.requireNonNull(world.resource().getStatus().members())
                                .size()
                        == 1);
        assertThat(world.client
                        .persistentVolumeClaims()
                        .inNamespace(world.namespace)
                        .list()
                        .getItems())
                .as("volumes are retained")
                .hasSize(5)
                .allSatisfy(claim -> assertThat(claim.getMetadata().getAnnotations())
                        .containsEntry("argocd.argoproj.io/sync-options", "Prune=false,Delete=false"));
    }

    @Test
    void rollsOutNewVersion() {
        createThreeMembers();
        world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
        world.until(
                "the new version in all pods",
                () -> world.isStable(3) && images().stream().allMatch(image -> image.endsWith(":1.1.0")));
        assertThat(world.resource().getStatus().version()).isEqualTo("1.1.0");
        assertThat(world.nodes.formed).isOne();
    }

    private List<String> images() {
        return world.client.pods().inNamespace(world.namespace).list().getItems().stream()
                .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .toList();
    }

    @Test
    void rejectsSkippedMinorVersion() {
        createThreeMembers();
        world.patch("{\"spec\":{\"version\":\"1.3.0\"}}");
        world.until("the reason VersionSkew", () -> world.has("SpecAccepted", "False", "VersionSkew"));
        assertThat(world.condition("SpecAccepted").orElseThrow().getMessage()).contains("1.1.x first");
        assertThat(images()).allMatch(image -> image.endsWith(":1.0.0"));
        world.patch("{\"spec\":{\"version\":\"1.0.0\"}}");
        world.until("the accepted spec", () -> world.isStable(3) && world.has("SpecAccepted", "True", "Accepted"));
    }

    @Test
    void replacesMemberWithLostDisk() {
        createThreeMembers();
        String lost = world.memberId(2);
        world.kubelet.loseDisk(2);
        world.until(
                "a new member", () -> world.isStable(3) && !world.memberId(2).equals(lost));
        assertThat(world.nodes.formed).isOne();
    }

    @Test
    void revertsManualScalingOfStatefulSet() {
        createThreeMembers();
        world.client
                .apps()
                .statefulSets()
                .inNamespace(world.namespace)
                .withName("demo")
                .scale(1);
        world.until("the original number of pods", () -> set().getSpec().getReplicas() == 3 && world.isStable(3));
        assertThat(world.nodes.voters()).containsExactly(0, 1, 2);
    }

    @Test
    void newOperatorContinuesAfterCrash() {
        world.apply(OperatorHarness.THREE);
        world.until("a first member", () -> !world.nodes.voters().isEmpty());
        world.restartOperator();
        world.until("three members", () -> world.isStable(3));
        assertThat(world.nodes.formed).isOne();
    }

    /** A restart must not look like a change of the cluster. */
    @Test
    void reportsOnlyMissingMemberWhilePodRestarts() {
        SimulatedControllers controllers = world.controllers;
        assumeTrue(controllers != null, "the real StatefulSet controller creates the pod immediately");
        createThreeMembers();
        int before = world.events("AllMembersReady").size();
        world.controllers = null;
        world.kubelet.killPod(1);
        world.until("the reason MemberDown", () -> world.has("Degraded", "True", "MemberDown"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains("demo-1");
        world.controllers = controllers;
        Set<String> reasons = new HashSet<>();
        world.until("three members", () -> {
            boolean _ = reasons.add(world.condition("Progressing").orElseThrow().getReason());
            return world.isStable(3);
        });
        assertThat(reasons).doesNotContain("ScalingUp", "ScalingDown", "ReplacingMember");
        assertThat(world.events("AllMembersReady"))
                .hasSize(before + 1)
                .allMatch(event -> event.getMessage().equals("3 of 3 members are ready"));
        assertThat(world.events("MarkClaim")).isEmpty();
    }

    @Test
    void replacesMemberByAnnotation() {
        createThreeMembers();
        String old = world.memberId(1);
        world.patch("{\"metadata\":{\"annotations\":{\"paxoskv.dev/replace\":\"" + old + "\"}}}");
        world.until(
                "a new member", () -> world.isStable(3) && !world.memberId(1).equals(old));
    }

    @Test
    void keepsForeignServiceAndReportsIt() {
        world.client.resource("""
            apiVersion: v1
            kind: Service
            metadata: {name: demo}
            spec: {selector: {app: other}, ports: [{port: 80}]}
            """).inNamespace(world.namespace).create();
        world.apply(OperatorHarness.THREE);
        world.until("the reason ObjectRejected", () -> world.has("Degraded", "True", "ObjectRejected"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains("does not belong to this cluster");
        assertThat(world.client
                        .services()
                        .inNamespace(world.namespace)
                        .withName("demo")
                        .get()
                        .getSpec()
                        .getSelector())
                .containsEntry("app", "other");
    }

    @Test
    void hibernationStopsTheMembersAndKeepsTheirVolumes() {
        createThreeMembers();
        world.patch("{\"spec\":{\"hibernate\":true}}");
        world.until(
                "no pods",
                () -> world.has("Available", "False", "Hibernating")
                        && world.client
                                .pods()
                                .inNamespace(world.namespace)
                                .list()
                                .getItems()
                                .isEmpty());
        world.patch("{\"spec\":{\"hibernate\":false}}");
        world.until("three members", () -> world.isStable(3));
        assertThat(world.nodes.formed).isOne();
    }
}
