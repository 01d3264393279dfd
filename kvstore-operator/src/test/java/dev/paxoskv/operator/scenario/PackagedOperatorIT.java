package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the packaged operator: its environment variables, leader election and shutdown. */
@Tag("ci")
class PackagedOperatorIT {

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        world.close();
    }

    private OperatorProcess start(String identity) {
        return new OperatorProcess(
                world.client.getConfiguration().getMasterUrl(), world.namespace, world.namespace, identity, directory);
    }

    /** The framework handles exceptions differently in the packaged operator than in other tests. */
    @Test
    void reportsRejectedObject() {
        assumeTrue(world.mock != null, "a process needs an API server without authentication");
        world.stopOperator();
        world.client.resource("""
            apiVersion: v1
            kind: Service
            metadata: {name: demo}
            spec: {selector: {app: other}, ports: [{port: 80}]}
            """).inNamespace(world.namespace).create();
        world.apply(OperatorHarness.THREE);
        try (OperatorProcess operator = start("one")) {
            world.until("the reason ObjectRejected", () -> world.has("Degraded", "True", "ObjectRejected"));
            assertThat(world.isManaged(world.namespace)).as("the StatefulSet").isTrue();
            assertThat(world.leaseHolder()).isEqualTo("one");
            assertThat(isLeader(operator)).isTrue();
            operator.terminate();
            assertThat(operator.output()).doesNotContain("ERROR").doesNotContain("Exception");
        }
    }

    @Test
    void needsRestartAfterEndOfInformerButNotForUnreadableSpec() {
        assumeTrue(world.mock != null, "a process needs an API server without authentication");
        world.stopOperator();
        world.apply(OperatorHarness.THREE + "resources: {limits: {memory: ''}}");
        try (OperatorProcess operator = start("one")) {
            world.until("the rejection", () -> world.has("SpecAccepted", "False", "Unreadable"));
            assertThat(operator.output()).contains("/demo: Unreadable: spec.resources.limits.memory");
            world.until("the operator is ready", operator::isReady);
            assertThat(operator.isLive()).isTrue();
            world.createUnreadableService();
            world.untilWithoutControllers("an exit or a failed probe", () -> !operator.isLive());
        }
    }

    /**
     * Manages many clusters, and edits one of them. {@code -Doperator.clusters=100} measures the performance. The default is
     * a few clusters, without time limits.
     */
    @Tag("full")
    @Test
    void manyClustersAreKept() {
        assumeTrue(world.mock != null, "a process needs an API server without authentication");
        world.stopOperator();
        int clusters = Integer.getInteger("operator.clusters", 5);
        try (StandingClusters standing = new StandingClusters(world.client, world.namespace)) {
            IntStream.range(0, clusters).forEach(standing::add);
            try (OperatorProcess operator = start("one")) {
                world.untilWithoutControllers("the operator is ready", operator::isReady);
                Duration ready = operator.age();
                world.untilWithoutControllers("every cluster is ready", () -> {
                    standing.step();
                    return stable(operator) == clusters;
                });
                Duration stable = operator.age();
                Duration acted = edit(StandingClusters.name(clusters - 1));
                System.out.printf(
                        "%d clusters: ready after %d ms, all kept after %d ms, an edit acted upon after %d ms, %d"
                                + " MiB%n",
                        clusters, ready.toMillis(), stable.toMillis(), acted.toMillis(), operator.residentMegabytes());
            }
        }
    }

    /** The number of clusters that are ready and stable. */
    private static long stable(OperatorProcess operator) {
        String metrics = operator.metrics();
        return Math.min(count(metrics, "Ready", 1), count(metrics, "Progressing", 0));
    }

    private static long count(String metrics, String condition, int value) {
        return metrics.lines()
                .filter(line -> line.startsWith("paxoskv_operator_cluster_condition{"))
                .filter(line -> line.contains("condition=\"" + condition + "\"") && line.endsWith(" " + value + ".0"))
                .count();
    }

    /** Scales a cluster up. Returns the time until the operator changes the StatefulSet. */
    private Duration edit(String cluster) {
        long start = System.nanoTime();
        var _ = world.client
                .resources(PaxosKVCluster.class)
                .inNamespace(world.namespace)
                .withName(cluster)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"replicas\":5}}");
        world.untilWithoutControllers("the applied edit", () -> {
            StatefulSet set = world.client
                    .apps()
                    .statefulSets()
                    .inNamespace(world.namespace)
                    .withName(cluster)
                    .get();
            return set != null && set.getSpec().getReplicas() == 4;
        });
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static boolean isLeader(OperatorProcess operator) {
        return operator.metrics().lines().anyMatch(line -> line.equals("paxoskv_operator_is_leader 1.0"));
    }
}
