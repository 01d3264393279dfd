package dev.paxoskv.node.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code paxoskv snapshot} with S3 buckets. */
@Tag("ci")
class SnapshotBucketTest {
    private static final String PATH = "/backups/daily/one";

    @TempDir
    private Path directory;

    private final FakeNode node = new FakeNode();
    private final FakeBucket bucket = new FakeBucket();

    SnapshotBucketTest() throws IOException {}

    @AfterEach
    void stop() {
        node.close();
        bucket.close();
    }

    @Tag("full")
    @Test
    void aLargeSnapshotIsSavedInPartsAndRestored() {
        byte[] snapshot = BucketCommands.snapshot(20);
        CommandLineRun saved = BucketCommands.save(node, snapshot, "--verify");
        assertThat(saved.exitCode()).as(saved.errors()).isEqualTo(ExitCode.OK);
        assertThat(bucket.objects.get(PATH)).isEqualTo(snapshot);
        assertThat(bucket.uploads).isEmpty();
        assertThat(BucketCommands.status().exitCode()).isEqualTo(ExitCode.OK);
        CommandLineRun restored = BucketCommands.restore(directory.resolve("data"));
        assertThat(restored.exitCode()).as(restored.errors()).isEqualTo(ExitCode.OK);
    }

    @Test
    void replacesOnlyWithForceAndDeletesUnfinishedUploads() {
        byte[] snapshot = BucketCommands.snapshot(1);
        assertThat(BucketCommands.save(node, snapshot).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(BucketCommands.save(node, snapshot).errors())
                .contains("exists")
                .contains("--force");
        assertThat(BucketCommands.save(node, snapshot, "--force").exitCode()).isEqualTo(ExitCode.OK);
        bucket.uploads.put(PATH, Map.of());
        bucket.uploads.put(PATH + "-other", Map.of());
        assertThat(BucketCommands.delete().exitCode()).isEqualTo(ExitCode.OK);
        assertThat(bucket.objects).isEmpty();
        assertThat(bucket.uploads).containsOnlyKeys(PATH + "-other");
        assertThat(BucketCommands.status().errors()).contains("no such file: " + BucketCommands.URL);
    }

    @Test
    void deletesIncompleteAndDamagedSnapshots() {
        byte[] snapshot = BucketCommands.snapshot(17);
        assertThat(BucketCommands.save(node, Arrays.copyOf(snapshot, snapshot.length - 10))
                        .exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(bucket.objects).isEmpty();
        assertThat(bucket.uploads).isEmpty();
        bucket.damages = true;
        assertThat(BucketCommands.save(node, snapshot, "--verify").errors())
                .contains("differs from the data that was written");
        assertThat(bucket.objects).isEmpty();
    }

    /** A pod has such a token if its service account belongs to an IAM role. */
    @Test
    void logsInWithWorkloadIdentity() throws IOException {
        bucket.requireToken(Files.writeString(directory.resolve("token"), "token-of-pod"));
        CommandLineRun saved = BucketCommands.save(node, BucketCommands.snapshot(1));
        assertThat(saved.exitCode()).as(saved.errors()).isEqualTo(ExitCode.OK);
        assertThat(bucket.keys).containsOnly(FakeBucket.TEMPORARY_KEY);
    }

    @Test
    void rejectsInvalidLocation() {
        assertThat(CommandLineRun.of("snapshot", "status", "s3://backups").errors())
                .contains("s3://BUCKET/KEY");
    }
}
