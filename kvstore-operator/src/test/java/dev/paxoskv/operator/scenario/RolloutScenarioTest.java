package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.plan.Action;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests failed rollouts and manual rollouts. */
@Tag("ci")
class RolloutScenarioTest {

    private static final String QUICK = "updateStrategy: {readyTimeout: 1s}\n";

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    private List<String> images() {
        return world.client.pods().inNamespace(world.namespace).list().getItems().stream()
                .map(RolloutScenarioTest::image)
                .toList();
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }

    @Test
    void stopsFailingRolloutAndRecoversAfterRevert() {
        world.apply(OperatorHarness.THREE + QUICK);
        world.until("three members", () -> world.isStable(3));
        world.patch("{\"spec\":{\"version\":\"1.1.0-broken\"}}");
        world.until("the reason RolloutStalled", () -> world.has("Degraded", "True", "RolloutStalled"));
        world.until(
                "the cause",
                () -> world.condition("Degraded").orElseThrow().getMessage().contains("ImagePullBackOff"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains("revert the spec");
        assertThat(world.has("Progressing", "False", "RolloutStalled")).isTrue();
        assertThat(world.has("Available", "True", "QuorumReachable")).isTrue();
        assertThat(world.events("RolloutStalled")).hasSize(1);
        assertThat(images()).filteredOn(image -> image.endsWith("-broken")).hasSize(1);
        world.patch("{\"spec\":{\"version\":\"1.0.0\"}}");
        world.until(
                "the old version in all pods",
                () -> world.isStable(3) && images().stream().allMatch(image -> image.endsWith(":1.0.0")));
        assertThat(world.has("Degraded", "False", "AsExpected")).isTrue();
        assertThat(world.nodes.formed).isOne();
    }

    @Tag("full")
    @Test
    void changesToNativeExecutableAndBack() {
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
        world.patch("{\"spec\":{\"image\":{\"variant\":\"Native\"}}}");
        world.until(
                "the native image in all pods",
                () -> world.isStable(3) && images().stream().allMatch(image -> image.endsWith(":1.0.0-native")));
        world.patch("{\"spec\":{\"image\":{\"variant\":\"JVM\"}}}");
        world.until(
                "the first image in all pods",
                () -> world.isStable(3) && images().stream().allMatch(image -> image.endsWith(":1.0.0")));
        assertThat(world.nodes.formed).isOne();
    }

    /** {@code kubectl wait}, Flux and {@code helm --wait} rely on this. */
    @Tag("full")
    @Test
    void isReadyOnlyWithNewVersion() {
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
        List<String> early = new CopyOnWriteArrayList<>();
        long generation = world.resource().getMetadata().getGeneration() + 1;
        try (Watch _ = world.client
                .resources(PaxosKVCluster.class)
                .inNamespace(world.namespace)
                .watch(new Watcher<PaxosKVCluster>() {
                    @Override
                    public void eventReceived(Action action, PaxosKVCluster cluster) {
                        if (isReady(cluster, generation)
                                && images().stream().anyMatch(image -> image.endsWith(":1.0.0"))) {
                            early.add(String.valueOf(cluster.getStatus()));
                        }
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        // The test has ended.
                    }
                })) {
            if (world.mock != null) {
                world.mock.outdatedSets.set(3);
            }
            world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
            world.until(
                    "the new version in all pods",
                    () -> world.isStable(3) && images().stream().allMatch(image -> image.endsWith(":1.1.0")));
        }
        assertThat(early).isEmpty();
    }

    private static boolean isReady(PaxosKVCluster cluster, long generation) {
        PaxosKVClusterStatus status = cluster.getStatus();
        return status != null
                && status.conditions() != null
                && status.conditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True")
                                && condition.getObservedGeneration() >= generation);
    }

    @Tag("full")
    @Test
    void manualStrategyRestartsNoPods() {
        world.apply(OperatorHarness.THREE + "updateStrategy: {type: Manual}\n");
        world.until("three members", () -> world.isStable(3));
        List<String> before = world.podUids();
        world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
        world.until("the reason RestartPending", () -> world.has("Progressing", "False", "RestartPending"));
        assertThat(world.has("Ready", "False", "SpecNotApplied")).isTrue();
        assertThat(world.condition("Progressing").orElseThrow().getMessage())
                .contains("delete the pods demo-0, demo-1, demo-2");
        assertThat(world.podUids()).containsExactlyInAnyOrderElementsOf(before);
        for (int ordinal = 2; ordinal >= 0; ordinal--) {
            world.kubelet.killPod(ordinal);
            int restarted = 3 - ordinal;
            world.until(
                    "the restarted pod",
                    () -> images().stream()
                                            .filter(image -> image.endsWith(":1.1.0"))
                                            .count()
                                    == restarted
                            && (restarted == 3
                                    ? world.has("Ready", "True", "AllMembersReady")
                                    : world.has("Ready", "False", "SpecNotApplied")));
        }
        world.until("a stable cluster", () -> world.isStable(3));
    }

    @Test
    @Tag("full")
    void creationRestartAndScalingCauseNoWarning() {
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
        world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
        world.until("the new version in all pods", () -> world.isStable(3));
        world.patch("{\"spec\":{\"replicas\":5}}");
        world.until("five members", () -> world.isStable(5));
        assertThat(world.events("RestartPod")).hasSizeGreaterThanOrEqualTo(3);
        assertThat(world.client
                        .v1()
                        .events()
                        .inNamespace(world.namespace)
                        .list()
                        .getItems())
                .filteredOn(event -> event.getType().equals("Warning"))
                .extracting(Event::getMessage)
                .isEmpty();
    }
}
