package dev.paxoskv.node.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.snapshot.BucketPolicy;
import dev.paxoskv.node.cli.snapshot.FakeBucket;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each command that uses a bucket with the policy of the manual, which must have no right too few or too many. */
@Tag("full")
class DocumentedPolicyIT {
    private static final Path PAGE = Path.of("../src-docs/operations/object-storage.md");
    private static final String ARCHIVE = "s3://backups/archive";
    private static final String NEW_NODE = "--name r --peer 127.0.0.1:1 --http 127.0.0.1:2 --grpc 127.0.0.1:3";

    /** A snapshot of this size is uploaded in parts. */
    private static final int MEBIBYTES = 17;

    @TempDir
    Path directory;

    @Test
    void commandsNeedExactlyTheDocumentedRights() throws IOException {
        String json = Files.readString(PAGE).split("```json", 2)[1].split("```", 2)[0];
        BucketPolicy policy = new BucketPolicy(json.replace("BUCKET", "backups"));
        try (FakeBucket bucket = new FakeBucket();
                Member node = TestCluster.startTlsNode(directory, "n1")) {
            bucket.enforce(policy);
            CommandTour tour = new CommandTour(directory, node.http().url());
            archive(tour, bucket, policy);
            snapshots(tour, bucket);

            assertThat(policy.needed()).containsExactlyInAnyOrderElementsOf(policy.granted());
            assertThat(tour.failures()).isEmpty();
            assertThat(tour.unvisited())
                    .filteredOn(command -> command.startsWith("snapshot ") || command.startsWith("archive "))
                    .as("the first uses no bucket, and the second has run as a process")
                    .containsOnly("snapshot keygen", "archive run");
        }
    }

    private NodeProcess startArchiver(CommandTour tour, FakeBucket bucket) {
        return new NodeProcess(tour.words("archive run " + ARCHIVE), directory.resolve("archiver.log"))
                .with("AWS_ENDPOINT_URL_S3", bucket.url())
                .with("AWS_REGION", "us-east-1")
                .with("AWS_ACCESS_KEY_ID", "id")
                .with("AWS_SECRET_ACCESS_KEY", "secret")
                .with("AWS_EC2_METADATA_DISABLED", "true")
                .start();
    }

    private void archive(CommandTour tour, FakeBucket bucket, BucketPolicy policy) {
        tour.run("put first write");
        try (NodeProcess archiver = startArchiver(tour, bucket)) {
            Await.until(archiver::output, TestCluster.PATIENCE, () -> {
                assertThat(policy.needed()).isSubsetOf(policy.granted());
                boolean hasTidiedUp = policy.needed().stream().anyMatch(right -> right.contains("MultipartUploads"));
                return hasTidiedUp && tour.execute("archive status " + ARCHIVE).exitCode() == 0;
            });
            String before = tour.read("put app/mode safe -o raw");
            tour.run("once compact " + tour.read("put app/mode fast -o raw"));
            Await.until(
                    archiver::output,
                    TestCluster.PATIENCE,
                    () -> tour.read("archive log " + ARCHIVE + " -o json").contains("fast"));
            tour.run("""
                    archive status %1$s
                    archive verify %1$s
                    archive log %1$s => app/mode
                    archive restore %1$s --data-dir ~/replayed-FORMAT %2$s
                    diff --prefix app/ --from %3$s --archive %1$s => app/mode
                    revert --prefix app/ --to %3$s --archive %1$s --yes
                    get app/mode => safe
                    """.formatted(ARCHIVE, NEW_NODE, before));
        }
        tour.run("archive retire");
    }

    private void snapshots(CommandTour tour, FakeBucket bucket) throws IOException {
        Random random = new Random(1);
        byte[] value = new byte[1 << 20];
        for (int key = 0; key < MEBIBYTES; key++) {
            random.nextBytes(value);
            Files.write(directory.resolve("value"), value);
            tour.read("put large/" + key + " --file ~/value");
        }
        bucket.abandonUpload("/backups/killed");
        tour.read("snapshot save s3://backups/one");
        tour.run("""
                snapshot save s3://backups/one --force --verify
                snapshot status s3://backups/one
                snapshot get s3://backups/one app/mode => safe
                snapshot restore s3://backups/one --data-dir ~/restored-FORMAT %s
                snapshot export s3://backups/one --format etcd --to s3://backups/etcd.db --force
                snapshot delete s3://backups/one
                snapshot delete s3://backups/killed
                """.formatted(NEW_NODE));
    }
}
