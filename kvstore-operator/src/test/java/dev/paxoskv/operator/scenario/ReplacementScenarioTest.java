package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the automatic replacement of a member whose local volume is lost with its Kubernetes node. */
@Tag("ci")
class ReplacementScenarioTest {

    private static final String HOSTNAME = "kubernetes.io/hostname";

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    /** Member 2 has a volume on the node "old", and its pod does not work. */
    @BeforeEach
    void start() {
        assumeTrue(world.mock != null, "a real API server does not accept all these objects");
        world.apply(OperatorHarness.THREE + "replacement: {policy: Auto, after: 30m}\n");
        world.until("three members", () -> world.isStable(3));
        createNodeWithVolume();
        String before = pod().getMetadata().getUid();
        world.nodes.failing = true;
        world.kubelet.killPod(2);
        world.until("a broken pod", () -> {
            Pod pod = pod();
            return pod != null
                    && !pod.getMetadata().getUid().equals(before)
                    && pod.getStatus() != null
                    && pod.getStatus().getPodIP() != null;
        });
        world.nodes.failing = false;
    }

    @AfterEach
    void stop() {
        world.close();
    }

    private Pod pod() {
        return world.client
                .pods()
                .inNamespace(world.namespace)
                .withName("demo-2")
                .get();
    }

    private void createNodeWithVolume() {
        var _ = world.client
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("old")
                        .withLabels(Map.of(HOSTNAME, "old"))
                        .endMetadata()
                        .build())
                .create();
        var _ = world.client
                .resource(new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName("local")
                        .endMetadata()
                        .withNewSpec()
                        .withNewNodeAffinity()
                        .withNewRequired()
                        .addNewNodeSelectorTerm()
                        .addNewMatchExpression()
                        .withKey(HOSTNAME)
                        .withOperator("In")
                        .withValues("old")
                        .endMatchExpression()
                        .endNodeSelectorTerm()
                        .endRequired()
                        .endNodeAffinity()
                        .endSpec()
                        .build())
                .create();
        var _ = world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .withName("data-demo-2")
                .edit(claim -> {
                    claim.getSpec().setVolumeName("local");
                    return claim;
                });
    }

    /** Administrators delete a Node, and the machine joins again under its name a minute later. */
    @Test
    void replacesMemberWhenNodeIsGoneForLong() {
        String old = world.memberId(2);
        world.clock.advance(Duration.ofMinutes(40));
        world.untilReconciliations(5);
        var _ = world.client.nodes().withName("old").delete();
        world.untilReconciliations(10);
        assertThat(world.nodes.voters()).containsExactly(0, 1, 2);
        assertThat(world.memberId(2)).isEqualTo(old);
        world.clock.advance(Duration.ofMinutes(31));
        world.until(
                "a new member", () -> world.isStable(3) && !world.memberId(2).equals(old));
    }

    /** An operator that manages only some namespaces usually has no access to nodes. */
    @Tag("full")
    @Test
    void managesClusterWithoutAccessToNodes() {
        Objects.requireNonNull(world.mock).reject("GET .*/persistentvolumes/.*", "persistentvolumes is forbidden", "");
        world.clock.advance(Duration.ofMinutes(40));
        world.patch("{\"spec\":{\"replicas\":5}}");
        world.until("new pods", () -> world.podUids().size() == 5);
        world.until(
                "the reason",
                () -> world.condition("Degraded")
                        .orElseThrow()
                        .getMessage()
                        .contains("persistentvolumes is forbidden"));
    }
}
