package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a backup of real nodes with users while a client writes, and a second cluster that is restored from it. */
@Tag("full")
class RealNodesBackupIT {

    @Test
    void restoresBackupOfBusyCluster(@TempDir Path directory) throws IOException {
        try (RealCluster cluster = new RealCluster(directory)) {
            cluster.create("");
            Copying copying = new Copying(cluster);
            copying.backUp();
            copying.restore();
            copying.checkBothClusters();
            copying.deleteBackup();
        }
    }

    /** Backs up the cluster demo, and restores the backup to the cluster copy in the same namespace. */
    private static final class Copying {

        private final RealCluster cluster;
        private final OperatorHarness<RealNodes> world;
        private final AcknowledgedWrites writes;
        private final PersistentVolumeClaim claim;
        private Set<String> before = Set.of();
        private Set<String> attempted = Set.of();

        Copying(RealCluster cluster) {
            this.cluster = cluster;
            this.world = cluster.world;
            this.writes = cluster.writes;
            this.claim = world.client
                    .persistentVolumeClaims()
                    .inNamespace(world.namespace)
                    .resource(Serialization.unmarshal("""
                        apiVersion: v1
                        kind: PersistentVolumeClaim
                        metadata: {name: backups}
                        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                        """, PersistentVolumeClaim.class))
                    .create();
        }

        private Resource<PaxosKVBackup> backup() {
            return world.client
                    .resources(PaxosKVBackup.class)
                    .inNamespace(world.namespace)
                    .withName("one");
        }

        private PaxosKVBackupStatus status() {
            return backup().get().getStatus();
        }

        private Path file() {
            return world.nodes.disk(claim.getMetadata().getUid()).resolve(Objects.requireNonNull(status().file()));
        }

        void backUp() throws IOException {
            before = writes.acknowledged();
            world.apply("PaxosKVBackup", "one", """
                clusterName: demo
                destination: {claimName: backups, directory: daily}
                deletionPolicy: Delete
                """);
            world.until("a backup", () -> status() != null && status().completedAt() != null);
            attempted = writes.attempted();
            assertThat(status().clusterId())
                    .isEqualTo(world.resource().getStatus().clusterId());
            try (InputStream content = new GZIPInputStream(Files.newInputStream(file()))) {
                assertThat(content.transferTo(OutputStream.nullOutputStream())).isEqualTo(status().sizeBytes());
            }
        }

        void restore() throws IOException {
            world.apply(
                    "PaxosKVCluster",
                    "copy",
                    RealCluster.THREE.replace("replicas: 3", "replicas: 1") + """
                        bootstrap: {restore: {claimName: backups, path: %s}}
                        """.formatted(status().file()));
            world.until("the restored cluster", () -> world.isStable("copy", 1));
            SortedMap<String, JsonNode> then = writes.contents(cluster.endpoint(), "&revision=" + status().revision());
            assertThat(then.keySet()).containsAll(before);
            assertThat(attempted).containsAll(then.keySet());
            assertThat(then.values()).allMatch(AcknowledgedWrites::hasExpectedValue);
            assertThat(world.nodes.ready("copy")).hasSize(1);
            assertThat(writes.contents(world.nodes.url(world.nodes.ready("copy").getFirst()), ""))
                    .isEqualTo(then);
        }

        /** Checks that both clusters have different ids, and that the original one still serves. */
        void checkBothClusters() throws IOException {
            assertThat(world.resource("copy").getStatus().clusterId())
                    .isNotNull()
                    .isNotEqualTo(world.resource().getStatus().clusterId());
            int count = writes.count();
            world.until("writes are acknowledged", () -> writes.count() >= count + 20 && world.isStable(3));
            assertThat(writes.errors).isEmpty();
            assertThat(writes.lost(cluster.endpoint())).isEmpty();
            assertThat(world.nodes.crashes).isEmpty();
        }

        void deleteBackup() {
            Path file = file();
            List<?> _ = backup().delete();
            world.until("the deletion of the backup", () -> backup().get() == null);
            assertThat(file).doesNotExist();
            assertThat(file.getParent()).isEmptyDirectory();
        }
    }
}
