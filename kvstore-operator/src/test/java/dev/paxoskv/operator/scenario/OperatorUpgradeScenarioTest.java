package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.Names;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests clusters whose StatefulSet is as the operator of release 0.3 left it. */
@Tag("ci")
class OperatorUpgradeScenarioTest {
    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void addsNoIdsToASecurityContext() {
        upgrade(set -> {
            assertThat(ids(set).getFsGroup()).as("of a new cluster").isEqualTo(1234);
            ids(set).setFsGroup(null);
        });
        world.client.resource("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: backups}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """).inNamespace(world.namespace).create();
        world.apply("PaxosKVBackup", "one", "clusterName: demo\ndestination: {claimName: backups}\n");
        world.until("the backup", () -> !world.jobs.pods.isEmpty());
        assertThat(world.jobs.pods.getFirst().getSecurityContext().getFsGroup()).isNull();

        world.patch("{\"spec\":{\"version\":\"1.0.1\"}}");
        world.until(
                "the new template",
                () -> set().getSpec().getTemplate().toString().contains(":1.0.1"));
        assertThat(ids(set()).getFsGroup()).isNull();
    }

    @Test
    void keepsAClassThatAWebhookChoseUntilTheSpecNamesAnother() {
        String uid = upgrade(set ->
                set.getSpec().getVolumeClaimTemplates().getFirst().getSpec().setStorageClassName("chosen"));
        world.patch("{\"spec\":{\"podDisruptionBudget\":{\"enabled\":false}}}");
        world.until("another change", () -> world.resource().hasObservedSpec() && world.isStable(1));
        assertThat(set().getMetadata().getUid()).isEqualTo(uid);

        world.patch("{\"spec\":{\"storage\":{\"storageClassName\":\"other\"}}}");
        world.until("a new template", () -> !world.events("RecreateSet").isEmpty());
    }

    /** Returns the UID of the older StatefulSet. */
    private String upgrade(Consumer<StatefulSet> older) {
        world.apply("""
                version: 1.0.0
                replicas: 1
                storage: {size: 1Gi, storageClassName: fast}
                podTemplate: {securityContext: {runAsUser: 1234}}
                """);
        world.until("a member", () -> world.isStable(1));
        world.stopOperator();
        StatefulSet set = set();
        world.client
                .resource(set)
                .withPropagationPolicy(DeletionPropagation.ORPHAN)
                .withTimeout(1, TimeUnit.MINUTES)
                .delete();
        set.getMetadata().setResourceVersion(null);
        set.getMetadata().getAnnotations().put(Names.RENDERING, "7");
        set.getSpec()
                .getVolumeClaimTemplates()
                .getFirst()
                .getMetadata()
                .getAnnotations()
                .clear();
        older.accept(set);
        String uid = world.client.resource(set).create().getMetadata().getUid();
        world.restartOperator();
        world.untilReconciliations(3);
        world.until("the upgrade", () -> world.isStable(1));
        return uid;
    }

    private static PodSecurityContext ids(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getSecurityContext();
    }

    private StatefulSet set() {
        return world.client
                .apps()
                .statefulSets()
                .inNamespace(world.namespace)
                .withName("demo")
                .require();
    }
}
