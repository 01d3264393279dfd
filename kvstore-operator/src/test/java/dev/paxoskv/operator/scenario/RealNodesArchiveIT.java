package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.operator.api.v1alpha1.ArchiveStatus;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.manifests.Golden;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a real archiver of real nodes with TLS, users and encryption, a second cluster that starts from a time in its archive,
 * and the Job for an undo.
 */
@Tag("full")
class RealNodesArchiveIT {

    private static final String ONE = RealCluster.THREE.replace("replicas: 3", "replicas: 1");

    @Test
    void restoresTimeFromArchive(@TempDir Path directory) throws IOException {
        try (RealCluster cluster = new RealCluster(directory)) {
            OperatorHarness<RealNodes> world = cluster.world;
            String claim = createClaim(world);
            createKeys(world);
            ArchiverPods archiver =
                    new ArchiverPods(world, pod -> world.nodes.startArchiver(pod, Map.of("backups", claim)));
            world.apply(
                    ONE.replace("config: {", "config: {undo.retention: '0', ") // only the archive has the old values
                            + "archive: {destination: {claimName: archive, directory: all, encryptionSecret: backup-keys}, retention: 2d}\n");
            world.until("a member", () -> world.isStable(1) && world.nodes.endpoint() != null);
            archiver.until("an archive", () -> world.isStable(1) && world.has("Archived", "True", "UpToDate"));

            // Revisions have a time to about a second, so the restored time keeps a distance from all writes.
            Instant time = write(cluster, archiver).plusSeconds(2);
            SortedMap<String, JsonNode> then = cluster.writes.contents(cluster.endpoint(), "");
            untilRestorable(world, archiver, time.plusSeconds(2));
            untilRestorable(world, archiver, write(cluster, archiver));
            assertThat(cluster.writes.contents(cluster.endpoint(), "")).hasSizeGreaterThan(then.size());

            ArchiveStatus window =
                    Objects.requireNonNull(world.resource().getStatus().archive());
            world.apply("PaxosKVCluster", "copy", RealCluster.THREE + """
                bootstrap: {archive: {source: {claimName: archive, directory: all, encryptionSecret: backup-keys}, clusterId: "%s", time: "%s"}}
                """.formatted(window.clusterId(), time));
            archiver.until(
                    "the restored cluster",
                    () -> world.isStable("copy", 3) && world.nodes.ready("copy").size() == 3);
            for (String member : world.nodes.ready("copy")) {
                assertThat(cluster.writes.contents(world.nodes.url(member), ""))
                        .isNotEmpty()
                        .isEqualTo(then);
            }
            assertThat(world.resource("copy").getStatus().clusterId()).isNotEqualTo(window.clusterId());
            undo(world, claim, "archive", "verify", "/backups/all");
            undo(world, claim, "archive", "log", "/backups/all");
            undo(world, claim, "compact", Long.toString(revision(cluster)));
            undo(world, claim, "revert", "--all", "--to=" + time, "--archive", "/backups/all", "--yes");
            assertThat(cluster.writes.contents(cluster.endpoint(), "")).isEqualTo(then);
            assertThat(cluster.writes.errors).isEmpty();
            assertThat(world.nodes.crashes).isEmpty();
        }
    }

    private static long revision(RealCluster cluster) throws IOException {
        return cluster.writes.contents(cluster.endpoint(), "").values().stream()
                .mapToLong(item -> item.path("mod_revision").asLong())
                .max()
                .orElseThrow();
    }

    /** Runs a command with the variables and volumes of the shipped Job. It must succeed. */
    private static void undo(OperatorHarness<RealNodes> world, String claim, String... command) throws IOException {
        Job job = Serialization.unmarshal(
                Files.readString(Golden.path("deploy/jobs/undo.yaml"))
                        .replace("orders", "demo")
                        .replace("valueFrom: {fieldRef: {fieldPath: metadata.namespace}}", "value: " + world.namespace)
                        .replace("# - {name: PAXOSKV_ENCRYPTION", "- {name: PAXOSKV_ENCRYPTION"),
                Job.class);
        job.getMetadata().setNamespace(world.namespace);
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().getFirst();
        container.setArgs(List.of(command));
        container.setTerminationMessagePath(CommandJob.RESULT_FILE);
        var end = world.nodes.execute(job, Map.of("backups", claim)).orElseThrow();
        assertThat(end.succeeded()).as(end.message()).isTrue();
    }

    private static void createKeys(OperatorHarness<RealNodes> world) throws IOException {
        byte[] keys = Files.readAllBytes(Golden.path("kvstore-node/src/test/resources/encryption/test.keys"));
        world.client
                .secrets()
                .inNamespace(world.namespace)
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("backup-keys")
                        .endMetadata()
                        .addToData("keys", Base64.getEncoder().encodeToString(keys))
                        .build())
                .create();
    }

    private static String createClaim(OperatorHarness<RealNodes> world) {
        return world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .resource(Serialization.unmarshal("""
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: archive}
                    spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
                    """, PersistentVolumeClaim.class))
                .create()
                .getMetadata()
                .getUid();
    }

    /** Writes some keys, and returns a time after the last write. */
    private static Instant write(RealCluster cluster, ArchiverPods archiver) {
        int before = cluster.writes.count();
        cluster.writes.resume();
        archiver.until("writes", () -> cluster.writes.count() >= before + 20);
        cluster.writes.pause();
        archiver.until("no pending writes", cluster.writes::isIdle);
        return Instant.now();
    }

    /** Waits for the metric, because the status is written only about once a minute. */
    private static void untilRestorable(OperatorHarness<RealNodes> world, ArchiverPods archiver, Instant time) {
        archiver.until("the time " + time, () -> world.latestRestorable().orElse(0) > time.getEpochSecond());
    }
}
