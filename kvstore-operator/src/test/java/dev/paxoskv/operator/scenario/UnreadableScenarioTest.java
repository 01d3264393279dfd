package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSchedule;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TolerantResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a resource which the operator cannot read affects only itself. */
@Tag("ci")
class UnreadableScenarioTest {

    private static final String CLUSTER = "replicas: 1\nversion: 1.0.0\nstorage: {size: 1Gi}\n";
    private static final String BACKUP =
            "clusterName: demo\ndestination: {claimName: backups}\ndeletionPolicy: Delete\n";
    private static final String TYPO = "resources: {limits: {memory: ''}}\n";
    private static final String BREAK = "{\"spec\":{\"resources\":{\"limits\":{\"memory\":\"\"}}}}";
    private static final String CORRECT = "{\"spec\":{\"resources\":null}}";
    private static final String PROBLEM = "resources.limits.memory has an invalid value: \"\"";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @BeforeEach
    void createClaim() {
        var _ = world.client.resource("""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """).inNamespace(world.namespace).create();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    private Resource<PaxosKVBackup> backup(String name) {
        return world.client
                .resources(PaxosKVBackup.class)
                .inNamespace(world.namespace)
                .withName(name);
    }

    private List<PaxosKVBackup> backups() {
        return world.client
                .resources(PaxosKVBackup.class)
                .inNamespace(world.namespace)
                .list()
                .getItems();
    }

    private static String status(Resource<? extends TolerantResource<?, ?>> resource) {
        return String.valueOf(resource.get().getStatus());
    }

    private void untilStatusHas(Resource<? extends TolerantResource<?, ?>> resource, String text) {
        world.until(text, () -> status(resource).contains(text));
    }

    @Test
    void leavesClusterAloneUntilItIsCorrected() {
        world.apply(CLUSTER + TYPO);
        world.until("the rejection", () -> world.has("SpecAccepted", "False", "Unreadable"));
        assertThat(world.isManaged(world.namespace)).isFalse();
        world.patch(CORRECT);
        world.until("a member", () -> world.isStable(1));
        PaxosKVClusterStatus before = world.resource().getStatus();
        assertThat(world.has("Encrypted", "True", "Required"))
                .as("the default of a new cluster")
                .isTrue();
        assertThat(before.loginByDefault()).isTrue();
        List<String> pods = world.podUids();

        world.patch(BREAK);
        world.until("the rejection", () -> world.has("Stalled", "True", "Unreadable"));
        world.restartOperator();
        world.apply("PaxosKVCluster", "other", CLUSTER + "hibernate: true");
        world.until(
                "another cluster",
                () -> String.valueOf(world.resource("other").getStatus()).contains("reason=Accepted"));
        world.apply("PaxosKVBackup", "one", BACKUP);
        untilStatusHas(backup("one"), "ClusterUnreadable");
        assertThat(world.events("Unreadable").getFirst().getMessage()).startsWith("spec." + PROBLEM);
        assertThat(world.resource().problem()).contains("spec." + PROBLEM);
        assertThat(world.resource().getStatus().clusterId()).isEqualTo(before.clusterId());
        assertThat(world.isOperatorLive()).isTrue();

        world.patch(CORRECT);
        world.until("a member", () -> world.isStable(1));
        untilStatusHas(backup("one"), "reason=Saved");
        assertThat(world.condition("Stalled")).isEmpty();
        assertThat(world.podUids()).isEqualTo(pods);
    }

    @Test
    void keepsResultOfBackupAndReleasesIt() {
        world.apply(CLUSTER);
        world.apply("PaxosKVBackup", "one", BACKUP + TYPO);
        Resource<PaxosKVBackup> backup = backup("one");
        untilStatusHas(backup, PROBLEM);
        assertThat(backup.get().getFinalizers()).isEmpty();
        var _ = backup.patch(MERGE, CORRECT);
        untilStatusHas(backup, "reason=Saved");
        assertThat(status(backup)).doesNotContain("Unreadable");
        world.until(
                "the record",
                () -> backup.get().getMetadata().getAnnotations().toString().contains("Saved"));

        var _ = backup.patch(MERGE, BREAK);
        untilStatusHas(backup, PROBLEM);
        assertThat(status(backup)).contains("reason=Saved");
        assertThat(backup.get().getFinalizers()).hasSize(1);
        String file = backup.get().getStatus().file();
        var _ = backup.delete();
        world.until("the deletion", () -> backup.get() == null);
        assertThat(world.events("Released").getFirst().getMessage()).startsWith("kept the file " + file);

        // This can be read, so the API server decides on the job. The mock accepts it.
        world.apply("PaxosKVBackup", "two", BACKUP + "resources: {limits: {memory: 1GB}}");
        untilStatusHas(backup("two"), world.mock == null ? "ActionRejected" : "reason=Saved");
    }

    @Test
    void correctedScheduleContinuesBesideUnreadableBackup() {
        world.apply("PaxosKVBackup", "one", BACKUP + TYPO);
        untilStatusHas(backup("one"), PROBLEM);
        var _ = backup("one").patch(MERGE, """
            {"metadata":{"labels":{"paxoskv.dev/backup-schedule":"hourly"},"annotations":{"paxoskv.dev/backup-due":"soon"}}}
            """);
        world.clock.advance(Duration.ofHours(2));
        world.apply("PaxosKVBackupSchedule", "hourly", "schedule: 0 * * * *\ntemplate:\n" + (BACKUP + TYPO).indent(2));
        Resource<PaxosKVBackupSchedule> schedule = world.client
                .resources(PaxosKVBackupSchedule.class)
                .inNamespace(world.namespace)
                .withName("hourly");
        untilStatusHas(schedule, "spec.template." + PROBLEM);
        assertThat(backups()).hasSize(1);
        var _ = schedule.patch(MERGE, "{\"spec\":{\"template\":{\"resources\":null}}}");
        world.until("a scheduled backup", () -> backups().size() > 1);
    }

    @Test
    void keepsUnreadableStatus() {
        world.stopOperator();
        world.apply(CLUSTER);
        var _ = world.client
                .resource(world.resource())
                .subresource("status")
                .patch(MERGE, "{\"status\":{\"readyReplicas\":2147483648}}");
        world.restartOperator();
        assertThat(world.events("Unreadable").getFirst().getMessage()).startsWith("status.readyReplicas");
        assertThat(world.resource().hasUnreadableStatus()).isTrue();
        assertThat(world.isManaged(world.namespace)).isFalse();
    }

    @Test
    void failsLivenessOnlyWhenInformerHasEnded() {
        assumeTrue(world.mock != null, "a real API server stores no invalid Service");
        Objects.requireNonNull(world.mock).reject("GET .*/paxoskvbackupschedules.*", "no permission", "");
        world.restartOperator();
        assertThat(world.isOperatorLive()).as("an informer that tries again").isTrue();
        // The framework would exit this JVM if the informer ended after its first list.
        world.stopOperator();
        world.createUnreadableService();
        world.restartOperator();
        world.untilWithoutControllers("a failed probe", () -> !world.isOperatorLive());
    }
}
