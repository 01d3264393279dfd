package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSchedule;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests backups and their schedules, from {@code kubectl apply} to the deletion of the file. */
@Tag("ci")
class BackupScenarioTest {

    private static final String CLUSTER = """
        replicas: 1
        version: 1.0.0
        storage: {size: 1Gi}
        """;

    private static final String BACKUP = """
        clusterName: demo
        destination: {claimName: backups, directory: daily}
        """;

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        world.close();
    }

    private void createClusterAndClaim() {
        createClaim();
        world.apply(CLUSTER);
        world.until("a member", () -> world.isStable(1));
    }

    private void createClaim() {
        world.client
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("backups")
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .inNamespace(world.namespace)
                .create();
    }

    private @Nullable PaxosKVBackup backup() {
        return world.client
                .resources(PaxosKVBackup.class)
                .inNamespace(world.namespace)
                .withName("one")
                .get();
    }

    private PaxosKVBackupStatus status() {
        return Objects.requireNonNull(Objects.requireNonNull(backup()).getStatus());
    }

    private boolean has(String type, String status, String reason) {
        PaxosKVBackup found = backup();
        return found != null
                && found.getStatus() != null
                && conditions(found).stream()
                        .anyMatch(condition -> condition.getType().equals(type)
                                && condition.getStatus().equals(status)
                                && condition.getReason().equals(reason));
    }

    private static List<Condition> conditions(PaxosKVBackup backup) {
        return Objects.requireNonNullElse(
                Objects.requireNonNull(backup.getStatus()).conditions(), List.of());
    }

    private String message(String type) {
        return conditions(Objects.requireNonNull(backup())).stream()
                .filter(condition -> condition.getType().equals(type))
                .map(Condition::getMessage)
                .findFirst()
                .orElse("");
    }

    private void delete() {
        List<?> _ = world.client
                .resources(PaxosKVBackup.class)
                .inNamespace(world.namespace)
                .withName("one")
                .delete();
    }

    @Test
    void writesBackupAndReportsItsProperties() {
        createClusterAndClaim();
        world.apply("PaxosKVBackup", "one", BACKUP);
        world.until("a backup", () -> has("Complete", "True", "Saved"));
        assertThat(status().sizeBytes()).isEqualTo(1234);
        assertThat(status().revision()).isEqualTo("42");
        assertThat(status().sha256()).hasSize(64);
        assertThat(status().clusterId()).isEqualTo("00000000000000aa");
        assertThat(status().file()).matches("daily/demo-[0-9]{8}-[0-9]{6}-[0-9a-f-]{8}[.]snapshot");
        assertThat(status().image()).isEqualTo("example.org/paxoskv:1.0.0");
        assertThat(Objects.requireNonNull(backup()).getFinalizers())
                .as("the file stays")
                .isEmpty();
        assertThat(world.client
                        .batch()
                        .v1()
                        .jobs()
                        .inNamespace(world.namespace)
                        .withName("one-save")
                        .get()
                        .getSpec()
                        .getTtlSecondsAfterFinished())
                .as("the pod of the job keeps the claim in use")
                .isEqualTo(600);
        assertThat(world.jobs.files("backups")).containsExactly("/backups/" + status().file());
        assertThat(world.jobs.commands.getFirst())
                .contains("https://demo.$(POD_NAMESPACE).svc:4000", "--verify", "/dev/termination-log");
        delete();
        world.until("the deletion of the backup", () -> backup() == null);
        assertThat(world.jobs.files("backups")).as("the policy is Retain").hasSize(1);
    }

    @Test
    void deletesFileWithResourceIfPolicyIsDelete() {
        createClusterAndClaim();
        world.apply("PaxosKVBackup", "one", BACKUP + "deletionPolicy: Delete\n");
        world.until("a backup", () -> has("Complete", "True", "Saved"));
        List<?> _ = world.client
                .resources(dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster.class)
                .inNamespace(world.namespace)
                .withName("demo")
                .delete();
        delete();
        world.until("the deletion of the backup", () -> backup() == null);
        assertThat(world.jobs.files("backups")).isEmpty();
        assertThat(world.jobs.commands.getLast()).startsWith("snapshot", "delete");
    }

    /** The job needs the pull secrets and tolerations of the cluster, even after the cluster is gone. */
    @Test
    void deletesFileWhenClusterIsGone() {
        createClaim();
        world.apply(CLUSTER + """
            image: {pullPolicy: Always, pullSecrets: [registry]}
            podTemplate:
              nodeSelector: {pool: db}
              tolerations: [{key: dedicated, operator: Exists}]
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
            """);
        world.until("a member", () -> world.isStable(1));
        world.apply("PaxosKVBackup", "one", BACKUP + "deletionPolicy: Delete\n");
        world.until("a backup", () -> has("Complete", "True", "Saved"));
        world.deleteWithOwnedObjects();
        delete();
        world.until("the deletion of the backup", () -> backup() == null);
        assertThat(world.jobs.commands).hasSize(2);
        PodSpec save = world.jobs.pods.getFirst();
        PodSpec deletion = world.jobs.pods.getLast();
        assertThat(deletion.getImagePullSecrets())
                .extracting(LocalObjectReference::getName)
                .containsExactly("registry");
        assertThat(deletion.getNodeSelector()).hasSize(1).isEqualTo(save.getNodeSelector());
        assertThat(deletion.getTolerations()).hasSize(1).isEqualTo(save.getTolerations());
        assertThat(deletion.getAffinity().getNodeAffinity())
                .isEqualTo(save.getAffinity().getNodeAffinity());
        assertThat(deletion.getContainers().getFirst().getImagePullPolicy()).isEqualTo("Always");
        assertThat(deletion.getContainers().getFirst().getImage())
                .isEqualTo(save.getContainers().getFirst().getImage());
    }

    @Test
    void jobGetsAccessToBucket() {
        world.apply(CLUSTER);
        world.until("a member", () -> world.isStable(1));
        world.jobs.stuck = true;
        world.apply("PaxosKVBackup", "one", """
            clusterName: demo
            destination:
              directory: daily
              encryptionSecret: backup-keys
              s3:
                bucket: backups
                region: eu-central-1
                endpoint: https://s3.example.org
                credentialsSecret: keys
                serviceAccountName: writer
                caSecret: minio
            """);
        world.until("the job", () -> has("Complete", "False", "Running"));
        PodSpec pod = world.client
                .batch()
                .v1()
                .jobs()
                .inNamespace(world.namespace)
                .withName("one-save")
                .get()
                .getSpec()
                .getTemplate()
                .getSpec();
        Container container = pod.getContainers().getFirst();
        assertThat(pod.getServiceAccountName()).isEqualTo("writer");
        assertThat(pod.getVolumes())
                .filteredOn(volume -> volume.getName().equals("bucket-ca"))
                .extracting(volume -> volume.getSecret().getSecretName() + "/"
                        + volume.getSecret().getItems().getFirst().getKey())
                .containsExactly("minio/ca.crt");
        assertThat(container.getVolumeMounts())
                .extracting(mount -> mount.getName() + ":" + mount.getMountPath())
                .contains("bucket-ca:/etc/paxoskv/bucket-ca");
        assertThat(container.getEnvFrom())
                .extracting(source -> source.getSecretRef().getName())
                .containsExactly("keys");
        assertThat(container.getEnv())
                .contains(
                        new EnvVar("AWS_CA_BUNDLE", "/etc/paxoskv/bucket-ca/ca.crt", null),
                        new EnvVar("AWS_REGION", "eu-central-1", null),
                        new EnvVar("AWS_ENDPOINT_URL_S3", "https://s3.example.org", null));
        assertThat(container.getArgs()).contains("s3://backups/" + status().file());
        assertThat(container.getArgs())
                .endsWith("--encryption-key-file", RealProgram.mountPath(container, "encryption") + "/keys");
        assertThat(pod.getVolumes())
                .filteredOn(volume -> volume.getName().equals("encryption"))
                .extracting(volume -> volume.getSecret().getSecretName())
                .containsExactly("backup-keys");
    }

    /** Kubernetes creates no job in a namespace that is being deleted. */
    @Test
    void releasesBackupWhoseNamespaceIsDeleted() {
        assumeTrue(world.mock != null, "the other tests need the namespace");
        world.apply(CLUSTER);
        world.until("a member", () -> world.isStable(1));
        world.jobs.stuck = true;
        world.apply("PaxosKVBackup", "one", """
            clusterName: demo
            destination: {s3: {bucket: backups}}
            deletionPolicy: Delete
            """);
        world.until("the job", () -> has("Complete", "False", "Running"));
        Objects.requireNonNull(world.mock)
                .reject("POST .*/jobs.*", "the namespace is being terminated", "NamespaceTerminating");
        delete();
        world.until("the deletion of the backup", () -> backup() == null);
    }

    @Test
    void keepsResourceIfFileCannotBeDeleted() {
        createClusterAndClaim();
        world.apply("PaxosKVBackup", "one", BACKUP + "deletionPolicy: Delete\n");
        world.until("a backup", () -> has("Complete", "True", "Saved"));
        world.jobs.failure = "paxoskv: cannot delete: read-only file system";
        delete();
        world.until("the reason DeletionFailed", () -> has("Deleting", "True", "DeletionFailed"));
        assertThat(message("Deleting")).contains("read-only file system").contains("deletionPolicy to Retain");
        PaxosKVBackup _ = world.client
                .resources(PaxosKVBackup.class)
                .inNamespace(world.namespace)
                .withName("one")
                .edit(backup -> {
                    backup.setSpec(withRetain(backup));
                    return backup;
                });
        world.until("the deletion of the backup", () -> backup() == null);
        assertThat(world.jobs.files("backups")).hasSize(1);
    }

    private static dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSpec withRetain(PaxosKVBackup backup) {
        return new dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSpec(
                backup.getSpec().clusterName(), backup.getSpec().destination(), null, null, null);
    }

    @Test
    void failsIfVolumeIsFull() {
        createClusterAndClaim();
        world.jobs.failure = "paxoskv: cannot write /backups/x.part: java.io.IOException: No space left on device";
        world.apply("PaxosKVBackup", "one", BACKUP);
        world.until("the reason DiskFull", () -> has("Failed", "True", "DiskFull"));
        assertThat(message("Failed")).contains("enlarge it").contains("No space left on device");
        assertThat(world.jobs.files("backups")).isEmpty();
        assertThat(world.client
                        .v1()
                        .events()
                        .inNamespace(world.namespace)
                        .list()
                        .getItems())
                .extracting("reason")
                .contains("DiskFull");
    }

    @Test
    void waitsForMissingDependenciesUntilTimeout() {
        world.apply("PaxosKVBackup", "one", BACKUP);
        world.until("the reason ClusterMissing", () -> has("Complete", "False", "ClusterMissing"));
        world.apply(CLUSTER);
        world.until("the reason ClaimMissing", () -> has("Complete", "False", "ClaimMissing"));
        assertThat(world.jobs.commands).isEmpty();
        world.clock.advance(Duration.ofHours(2));
        world.until("the reason ClaimMissing", () -> has("Failed", "True", "ClaimMissing"));
    }

    private List<PaxosKVBackup> backups() {
        return world.client
                .resources(PaxosKVBackup.class)
                .inNamespace(world.namespace)
                .list()
                .getItems();
    }

    private PaxosKVBackupSchedule schedule() {
        return Objects.requireNonNull(world.client
                .resources(PaxosKVBackupSchedule.class)
                .inNamespace(world.namespace)
                .withName("often")
                .get());
    }

    private long saved() {
        return backups().stream()
                .filter(backup ->
                        backup.getStatus() != null && backup.getStatus().completedAt() != null)
                .count();
    }

    @Test
    void scheduleCreatesBackupsAndDeletesOldOnes() {
        createClusterAndClaim();
        world.apply("PaxosKVBackupSchedule", "often", """
            schedule: "* * * * *"
            template:
              clusterName: demo
              destination: {claimName: backups}
              deletionPolicy: Delete
            retention: {count: 2}
            """);
        for (int minute = 0; minute < 3; minute++) {
            int before = world.jobs.commands.size();
            world.clock.advance(Duration.ofMinutes(1));
            world.until("the next backup", () -> world.jobs.commands.size() > before && saved() >= 1 && allCompleted());
        }
        world.until(
                "two backups and two files",
                () -> backups().size() == 2 && world.jobs.files("backups").size() == 2);
        assertThat(schedule().getStatus()).isNotNull().satisfies(status -> {
            assertThat(status.lastSuccessfulBackup()).startsWith("often-2");
            assertThat(status.nextScheduleTime()).isNotNull();
            assertThat(status.kept()).isEqualTo(2);
        });
    }

    /** So the alert about missing backups also fires for a schedule that has never made one. */
    @Test
    void reportsCreationOfScheduleUntilItsFirstBackup() {
        world.apply("PaxosKVBackupSchedule", "often", """
            schedule: "0 0 1 1 *"
            template: {clusterName: demo, destination: {claimName: backups}}
            """);
        world.until("a value", () -> world.lastScheduledBackup().isPresent());
        assertThat(world.lastScheduledBackup()).hasValue((double)
                Instant.parse(schedule().getMetadata().getCreationTimestamp()).getEpochSecond());
    }

    /** Whether no backup is running. */
    private boolean allCompleted() {
        return backups().stream()
                .allMatch(backup ->
                        backup.getStatus() != null && backup.getStatus().completedAt() != null);
    }

    @Test
    void reportsInvalidSchedule() {
        world.apply("PaxosKVBackupSchedule", "often", """
            schedule: "0 25 * * *"
            template: {clusterName: demo, destination: {claimName: backups}}
            """);
        world.until("the status", () -> schedule().getStatus() != null);
        assertThat(Objects.requireNonNull(schedule().getStatus().conditions())).anySatisfy(condition -> {
            assertThat(condition.getReason()).isEqualTo("InvalidSchedule");
            assertThat(condition.getMessage()).contains("0 25 * * *");
        });
    }

    private Map<String, String> recordWith(String text) {
        world.until(
                "the record",
                () -> Objects.requireNonNull(backup())
                        .getMetadata()
                        .getAnnotations()
                        .toString()
                        .contains(text));
        return Objects.requireNonNull(backup()).getMetadata().getAnnotations();
    }

    /** Replaces the backup with one that has only these annotations, and asks for the deletion of its file. */
    private void restore(Map<String, String> annotations) {
        delete();
        world.until("the deletion of the backup", () -> backup() == null);
        PaxosKVBackup copy = new PaxosKVBackup();
        copy.getMetadata().setName("one");
        copy.getMetadata().setAnnotations(annotations);
        copy.setSpec(Serialization.unmarshal(BACKUP + "deletionPolicy: Delete", PaxosKVBackupSpec.class));
        world.client.resource(copy).inNamespace(world.namespace).create();
    }

    @Test
    void backupThatReplacesADeletedOneAtOnceIsReconciled() {
        assumeTrue(world.mock != null, "needs the mock to delay responses");
        createClusterAndClaim();
        world.apply("PaxosKVBackup", "one", BACKUP);
        Map<String, String> saved = recordWith("Saved");
        world.mock.lateDeletions = true;

        for (int i = 0; i < 3; i++) {
            restore(saved);
            world.until("the result", () -> has("Complete", "True", "Saved"));
        }
        assertThat(world.jobs.commands).hasSize(1);
    }

    @Test
    void restoredBackupKeepsItsResultAndRunsNoJob() {
        createClusterAndClaim();
        world.jobs.stuck = true;
        world.apply("PaxosKVBackup", "one", BACKUP);
        Map<String, String> running = recordWith("Running");
        world.jobs.stuck = false;
        Map<String, String> saved = recordWith("Saved");
        PaxosKVBackupStatus original = status();

        restore(saved);
        world.until("the result", () -> has("Complete", "True", "Saved"));
        assertThat(status())
                .usingRecursiveComparison()
                .ignoringFields("image", "pods", "job")
                .isEqualTo(original);
        restore(running);
        world.until("the reason Interrupted", () -> has("Failed", "True", "Interrupted"));
        assertThat(status().file()).isEqualTo(original.file());
        restore(Map.of("paxoskv.dev/backup-of", "one/earlier", "paxoskv.dev/backup-result", "{damaged"));
        world.until("the reason Interrupted", () -> has("Failed", "True", "Interrupted"));
        assertThat(world.jobs.commands).hasSize(1);
        assertThat(world.jobs.files("backups")).containsExactly("/backups/" + original.file());
    }

    @Test
    void releasesBackupWhoseNamespaceHasTakenThePermissions() {
        assumeTrue(world.mock != null, "needs the mock to reject requests");
        createClusterAndClaim();
        world.apply("PaxosKVBackup", "one", BACKUP + "deletionPolicy: Delete\n");
        world.until("a backup", () -> has("Complete", "True", "Saved"));
        var namespace = world.client.namespaces().withName(world.namespace);
        namespace.edit(found -> found.edit()
                .editMetadata()
                .addToFinalizers("example.org/content")
                .endMetadata()
                .build());
        namespace.delete();
        Objects.requireNonNull(world.mock).reject("GET .*/persistentvolumeclaims/backups", "forbidden", "");
        delete();
        world.untilWithoutControllers("the deletion of the backup", () -> backup() == null);
        assertThat(world.jobs.files("backups")).hasSize(1);
        world.stopOperator();
        assertThat(world.requests.asked.removeIf(request -> request.matches("get /?namespaces")))
                .as("rbac.releaseBackups permits this")
                .isTrue();
    }
}
