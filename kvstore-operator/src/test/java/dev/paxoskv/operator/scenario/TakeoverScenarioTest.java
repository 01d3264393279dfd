package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.job.CommandPod;
import dev.paxoskv.operator.takeover.CutoverFinalizer;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the finalizer of a cut-over. Each test begins when the operator has stopped etcd, and could still start it again. */
@Tag("ci")
class TakeoverScenarioTest {
    private static final List<String> ETCD = List.of("""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: etcd, annotations: {paxoskv.dev/successor: demo}}
            spec:
              replicas: 1
              serviceName: etcd
              selector: {matchLabels: {app: etcd}}
              template: {metadata: {labels: {app: etcd}}, spec: {containers: [{name: etcd, image: etcd}]}}
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """, """
            apiVersion: v1
            kind: Service
            metadata: {name: etcd, annotations: {paxoskv.dev/successor: demo}}
            spec: {selector: {app: etcd}, ports: [{port: 2379}]}
            """);

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @BeforeEach
    void stopEtcd() {
        assumeTrue(world.mock != null, "real controllers would not hold the cut-over at this step");
        world.jobs.endless = Set.of("demo-follower", "demo-cutover");
        report("following", 0);
        world.apply("""
                version: 1.0.0
                replicas: 1
                storage: {size: 1Gi}
                tls: {allowPlaintext: true}
                bootstrap: {follow: {statefulSet: etcd, services: [etcd], password: {name: etcd, key: root}}}
                """);
        world.until("a member", () -> world.isStable(1));
        ETCD.forEach(object ->
                world.client.resource(object).inNamespace(world.namespace).create());
        assertThat(world.resource().getFinalizers()).isEmpty();
        world.patch("{\"spec\":{\"cutover\":{\"clusterId\":\""
                + world.resource().getStatus().clusterId() + "\"}}}");
        reach("Checking");
        assertThat(world.resource().getFinalizers()).containsExactly(CutoverFinalizer.NAME);
        report("sealed", 1);
        reach("StoppingEtcd");
        assertThat(etcd().getSpec().getReplicas()).isZero();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void deletionWaitsForTheAbortAndForThePodThatCouldFence() {
        world.jobs.step();
        var pods = world.client.pods().inNamespace(world.namespace);
        var late = pods.resource(pods.withLabel("job-name", "demo-cutover")
                .list()
                .getItems()
                .getFirst()
                .edit()
                .withNewMetadata()
                .withName("late")
                .withLabels(CommandPod.selector("demo", "cutover"))
                .endMetadata()
                .build());
        late.create();
        world.client.resource(world.resource()).delete();
        reach("DeletionHeld");
        assertThat(etcd().getSpec().getReplicas()).isOne();

        report("following", 1);
        until(() -> says("the pod of the cut-over still runs"));
        assertThat(world.jobs.commands).anyMatch(command -> command.contains("abort"));
        pods.withLabels(CommandPod.selector("demo", "cutover")).delete();
        until(this::isGone);
    }

    @Test
    void lateDeletionWaitsForTheUser() {
        world.nodes.following = null;
        world.client.resource(world.resource()).delete();
        until(() -> says("no member reports"));
        report("live", 1);
        until(() -> hasObservedEtcd() && says("too late for an abort") && says("release-etcd=true"));
        assertThat(world.client
                        .v1()
                        .events()
                        .inNamespace(world.namespace)
                        .list()
                        .getItems())
                .extracting(Event::getReason)
                .contains("DeletionHeld");

        world.patch("{\"metadata\":{\"annotations\":{\"" + PaxosKVCluster.RELEASE_ETCD + "\":\"true\"}}}");
        until(this::isGone);
    }

    @Test
    void finalizerEndsWithAnAbort() {
        world.patch("{\"spec\":{\"cutover\":null}}");
        reach("Aborting");
        assertThat(world.resource().getFinalizers()).isNotEmpty();
        report("following", 1);
        until(() -> world.resource().getFinalizers().isEmpty());
    }

    @Test
    void finalizerEndsWithTheTakeover() {
        report("live", 1);
        world.untilWithoutControllers(
                "the end",
                () -> hasObservedEtcd() && world.resource().getFinalizers().isEmpty());
        assertThat(world.events("CutoverComplete")).extracting(Event::getType).containsOnly("Normal");
        assertThat(world.resource().getStatus().follow()).extracting("guarded").isEqualTo(true);
    }

    private void report(String phase, int attempt) {
        world.nodes.following =
                new FollowProgress(phase, attempt, 7L * attempt, false, false, 7, 0, 0, 7, "", List.of());
    }

    private void reach(String reason) {
        world.untilWithoutControllers(reason, () -> world.has("TakenOver", "False", reason));
    }

    /** Runs only jobs, because the other controllers would take etcd for a cluster. */
    private void until(BooleanSupplier condition) {
        world.untilWithoutControllers("the next step", () -> {
            world.jobs.step();
            return condition.getAsBoolean();
        });
    }

    /** Stands in for the controller of etcd's StatefulSet. */
    private boolean hasObservedEtcd() {
        StatefulSet set = etcd();
        if (set.getSpec().getTemplate().getSpec().getSchedulingGates().isEmpty()) {
            return false;
        }
        world.client
                .resource(set.edit()
                        .withNewStatus()
                        .withObservedGeneration(set.getMetadata().getGeneration())
                        .endStatus()
                        .build())
                .updateStatus();
        return true;
    }

    private boolean says(String text) {
        return world.condition("TakenOver").orElseThrow().getMessage().contains(text);
    }

    private boolean isGone() {
        return world.client
                        .resources(PaxosKVCluster.class)
                        .inNamespace(world.namespace)
                        .withName("demo")
                        .get()
                == null;
    }

    private StatefulSet etcd() {
        return world.client
                .apps()
                .statefulSets()
                .inNamespace(world.namespace)
                .withName("etcd")
                .require();
    }
}
