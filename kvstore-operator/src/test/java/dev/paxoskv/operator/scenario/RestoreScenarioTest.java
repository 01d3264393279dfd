package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the creation of a cluster from a backup, with failures during the restore. */
@Tag("ci")
class RestoreScenarioTest {

    private static final String RESTORED = """
        replicas: 3
        version: 1.0.0
        storage: {size: 1Gi}
        bootstrap: {restore: {claimName: backups, path: daily/one.snapshot}}
        """;

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    private void createClaim(String name) {
        claim(name).create();
    }

    private Resource<PersistentVolumeClaim> claim(String name) {
        return world.client
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withLabels(name.startsWith("data-demo-") ? Map.of("paxoskv.dev/cluster", "demo") : Map.of())
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .inNamespace(world.namespace);
    }

    private Resource<Job> job() {
        return world.client.batch().v1().jobs().inNamespace(world.namespace).withName("demo-restore");
    }

    private FilterWatchListDeletable<Pod, PodList, PodResource> podsOfJob() {
        return world.client.pods().inNamespace(world.namespace).withLabel(SimulatedKubelet.JOB, "demo-restore");
    }

    @Test
    void createsClusterFromBackup() {
        createClaim("backups");
        world.apply(RESTORED);
        world.until("three members", () -> world.isStable(3));
        ConfigMap record = world.client
                .configMaps()
                .inNamespace(world.namespace)
                .withName("demo-formed")
                .get();
        assertThat(record.getData()).containsEntry("restoredFrom", "backups:daily/one.snapshot");
        assertThat(world.resource().getStatus().clusterId())
                .isEqualTo(record.getData().get("clusterId"));
        assertThat(world.nodes.formed).isOne();
        assertThat(world.events("FinishRestore"))
                .anyMatch(event -> event.getMessage().contains("12 keys of cluster 00000000000000c1, at revision 34"));
        assertThat(world.jobs.commands)
                .singleElement()
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.list(String.class))
                .contains(
                        "/backups/daily/one.snapshot",
                        "--cluster-id",
                        record.getData().get("clusterId"),
                        "demo-0")
                .contains("demo-0.demo-peers." + world.namespace + ".svc:3000");
        PersistentVolumeClaim first =
                Objects.requireNonNull(claim("data-demo-0").get());
        assertThat(first.getMetadata().getOwnerReferences())
                .as("the policy is Retain")
                .isEmpty();
        assertThat(first.getMetadata().getLabels()).containsEntry("paxoskv.dev/cluster", "demo");
        assertThat(first.getSpec().getResources().getRequests()).containsEntry("storage", new Quantity("1Gi"));
        assertThat(job().get())
                .as("its pod would keep the volume in use, so the member could not be replaced")
                .isNull();
    }

    @Test
    void createsClusterFromBucket() {
        world.apply(RESTORED.replace("claimName: backups", "s3: {bucket: backups, credentialsSecret: keys}"));
        world.until("three members", () -> world.isStable(3));
        assertThat(world.jobs.commands.getFirst()).contains("s3://backups/daily/one.snapshot");
        Pod member = world.client
                .pods()
                .inNamespace(world.namespace)
                .withName("demo-0")
                .get();
        assertThat(member.getSpec().getContainers().getFirst().getResources().getRequests())
                .as("a restored cluster is new")
                .containsEntry("memory", new Quantity("512Mi"));
        assertThat(world.jobs.pods.getFirst().getContainers().getFirst().getEnvFrom())
                .extracting(source -> source.getSecretRef().getName())
                .containsExactly("keys");
    }

    /** The first pod on a volume may decide on its zone. So the pod of the job needs the same nodes as the member. */
    @Tag("full")
    @Test
    void jobRunsOnNodesOfMembers() {
        createClaim("backups");
        world.apply(RESTORED + "podTemplate: {nodeSelector: {pool: db}}\n");
        world.until("three members", () -> world.isStable(3));
        assertThat(world.jobs.pods.getFirst().getNodeSelector()).containsEntry("pool", "db");
    }

    @Test
    void rejectsForeignConfigMapAndReportsIt() {
        createClaim("backups");
        var _ = world.client.resource("""
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: demo-formed}
            data: {theirs: "yes"}
            """).inNamespace(world.namespace).create();
        world.apply(RESTORED);
        world.until("the reason ActionRejected", () -> world.has("Degraded", "True", "ActionRejected"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains("ConfigMap \"demo-formed\"");
        assertThat(job().get()).isNull();
        assertThat(world.jobs.commands).isEmpty();
    }

    @Tag("full")
    @Test
    void reportsFailedRestoreAndStartsNoMember() {
        createClaim("backups");
        world.jobs.failure = "paxoskv: there is no file /backup/daily/one.snapshot";
        world.apply(RESTORED);
        world.until("the reason RestoreFailed", () -> world.has("Degraded", "True", "RestoreFailed"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage())
                .contains("there is no file /backup/daily/one.snapshot")
                .contains("delete the job of the restore to try again");
        assertThat(world.client
                        .pods()
                        .inNamespace(world.namespace)
                        .withName("demo-0")
                        .get())
                .isNull();
        assertThat(events()).contains("RestoreFailed");
        world.jobs.failure = "";
        List<?> _ = job().delete();
        podsOfJob().delete();
        world.until("three members", () -> world.isStable(3));
        assertThat(world.nodes.formed).isOne();
    }

    private List<String> events() {
        return world.client.v1().events().inNamespace(world.namespace).list().getItems().stream()
                .map(event -> event.getReason())
                .toList();
    }

    @Test
    void doesNotOverwriteVolumeOfEarlierCluster() {
        createClaim("backups");
        createClaim("data-demo-0");
        world.apply(RESTORED);
        world.until("the reason RestoreRejected", () -> world.has("Degraded", "True", "RestoreRejected"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage())
                .contains("without spec.bootstrap")
                .doesNotContain("delete");
        assertThat(world.jobs.commands).isEmpty();
        List<?> _ = claim("data-demo-0").delete();
        world.until("three members", () -> world.isStable(3));
        assertThat(world.jobs.commands).hasSize(1);
    }

    @Tag("full")
    @Test
    void waitsForMissingBackup() {
        world.apply(RESTORED);
        world.until("the running job", () -> {
            Job job = job().get();
            return job != null && Boolean.FALSE.equals(job.getSpec().getSuspend());
        });
        world.restartOperator();
        assertThat(world.has("Available", "False", "Bootstrapping")).isTrue();
        createClaim("backups");
        world.until("three members", () -> world.isStable(3));
        assertThat(world.nodes.formed).isOne();
        assertThat(job().get())
                .as("the pod of a finished job would keep the volume in use")
                .isNull();
    }

    @Test
    void doesNotRecreateClaimDeletedDuringRestore() {
        createClaim("backups");
        world.jobs.stuck = true;
        world.apply(RESTORED);
        world.until("a pod of the job", () -> !podsOfJob().list().getItems().isEmpty());
        List<?> _ = claim("data-demo-0").delete();
        world.until("the reason DiskLost", () -> world.has("Degraded", "True", "DiskLost"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains("create it again");
        assertThat(claim("data-demo-0").get()).isNull();
    }

    @Tag("full")
    @Test
    void newOperatorContinuesAfterCrash() {
        createClaim("backups");
        world.apply(RESTORED);
        world.until(
                "the ConfigMap",
                () -> world.client
                                .configMaps()
                                .inNamespace(world.namespace)
                                .withName("demo-formed")
                                .get()
                        != null);
        world.restartOperator();
        world.until("a first member", () -> !world.nodes.voters().isEmpty());
        world.restartOperator();
        world.until("three members", () -> world.isStable(3));
        assertThat(world.jobs.commands).hasSize(1);
    }

    @Test
    void returnsToRetainedVolumesOnlyWithTheSameSource() {
        createClaim("backups");
        world.apply(RESTORED);
        world.until("three members", () -> world.isStable(3));
        String id = world.resource().getStatus().clusterId();
        world.deleteWithOwnedObjects();
        world.apply(RESTORED.replace("one.snapshot", "two.snapshot"));
        world.until("the reason RestoreRejected", () -> world.has("Degraded", "True", "RestoreRejected"));
        world.deleteWithOwnedObjects();
        world.apply(RESTORED);
        world.until("three members", () -> world.isStable(3));
        assertThat(world.resource().getStatus().clusterId()).isEqualTo(id);
        assertThat(world.jobs.commands).hasSize(1);
    }
}
