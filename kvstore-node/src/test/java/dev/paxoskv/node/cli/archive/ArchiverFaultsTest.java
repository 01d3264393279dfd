package dev.paxoskv.node.cli.archive;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.snapshot.BucketSettings;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.tools.backup.ArchiverEndpoint;
import dev.paxoskv.node.tools.backup.ArchiverProblems;
import dev.paxoskv.node.tools.backup.ArchiverTasks;
import dev.paxoskv.node.tools.backup.RejectedLogins;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import dev.paxoskv.node.tools.backup.archive.MemoryArchiveStore;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users and their monitoring see of a bucket that fails. */
class ArchiverFaultsTest {
    private static final Duration MOMENT = Duration.ofMillis(1);

    @AfterEach
    void forgetBucket() {
        BucketSettings.clear();
    }

    @Test
    void fullBucketIsWorthAnotherAttempt() throws IOException {
        try (FakeNode bucket = new FakeNode()
                .answering(507, "application/xml", "<Error><Code>Full</Code><Message>no space</Message></Error>")) {
            BucketSettings.use(bucket.url());
            try (ArchiveStore store = new ArchiveLocation.InBucket("b", "p/").open()) {
                assertThatThrownBy(() -> store.put("head", new byte[1]))
                        .isInstanceOf(IOException.class)
                        .hasMessage("S3 responded with status 507: no space");
            }
        }
    }

    @Test
    void unreachableBucketIsNotTakenForAnEmptyOne() {
        try (FakeNode bucket = new FakeNode()) {
            for (int attempt = 0; attempt < 200; attempt++) { // more than all retries of the client together
                bucket.answering(0, "", "");
            }
            BucketSettings.use(bucket.url());
            CommandLineRun run = CommandLineRun.of("archive", "status", "s3://b/p");
            assertThat(run.errors()).contains("cannot read s3://b/p/: S3 request failed");
            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        }
    }

    @Test
    void endpointShowsAFailureAndKeepsTheLastRestorableTime() throws IOException {
        ArchivedCluster cluster = ArchivedCluster.withId(1);
        MemoryArchiveStore store = new MemoryArchiveStore();
        Archiving archiving = new Archiving(cluster, store);
        archiving.step();
        AtomicBoolean full = new AtomicBoolean(true);
        store.failWhen(full::get);
        cluster.pass(Duration.ofSeconds(1));
        cluster.write(put("k", "v"));

        ByteArrayOutputStream log = new ByteArrayOutputStream();
        int port = NodePorts.free(1).getFirst().http();
        try (ArchiverTasks tasks = new ArchiverTasks(new PrintStream(log, true, UTF_8));
                var _ = new ArchiverEndpoint(new Address("127.0.0.1", port), archiving.archiver(), tasks)) {
            tasks.repeat("archive the log", MOMENT, MOMENT, archiving.archiver()::copyLog);
            Await.until("it fails twice", TestCluster.PATIENCE, () -> tasks.failures() > 1);
            assertThat(get(port, "/status")).contains("\"latest_time\":\"2026-03-01T10:00:00Z\"", "the bucket is full");
            assertThat(get(port, "/metrics"))
                    .contains("paxoskv_archive_latest_restorable_timestamp_seconds 1.7723592E9")
                    .contains(
                            "paxoskv_archive_failing 1",
                            "paxoskv_archive_latest_snapshot_timestamp_seconds 1.7723592E9")
                    .containsPattern("paxoskv_archive_failures_total [1-9]");

            ArchiverProblems problems = new ArchiverProblems(archiving.archiver(), tasks);
            assertThat(problems.lasting(cluster.now())).isEmpty();
            assertThat(problems.lasting(cluster.now() + 10_000))
                    .get()
                    .asString()
                    .contains("the bucket is full");

            full.set(false);
            Await.until("it recovers", TestCluster.PATIENCE, () -> tasks.error().isEmpty());
            assertThat(get(port, "/status"))
                    .contains("\"latest_time\":\"2026-03-01T10:00:01Z\"")
                    .doesNotContain("error");
            assertThat(problems.lasting(cluster.now() + 20_000)).isEmpty();
            assertThat(problems.lasting(cluster.now() + 200_000))
                    .get()
                    .asString()
                    .contains("the archive ends at");
        }
        assertThat(log.toString(UTF_8))
                .containsOnlyOnce("the bucket is full; trying again")
                .contains("can archive the log again");
    }

    @Test
    void failureWithoutANewAttemptStaysVisibleAndCountsOnce() {
        IOException denied = new IOException("denied");
        AtomicInteger calls = new AtomicInteger();
        try (ArchiverTasks tasks = new ArchiverTasks(new PrintStream(new ByteArrayOutputStream(), true, UTF_8))) {
            tasks.repeat("tidy up", MOMENT, MOMENT, () -> {
                calls.incrementAndGet();
                throw denied;
            });
            Await.until("it is called again", TestCluster.PATIENCE, () -> calls.get() > 2);
            assertThat(tasks.error()).isEqualTo("cannot tidy up: denied");
            assertThat(tasks.failures()).isOne();
        }
    }

    @Test
    void bucketThatDeniesAccessCountsAsARejectedLogin() {
        try (FakeNode bucket =
                new FakeNode().answering(403, "application/xml", "<Error><Code>InvalidAccessKeyId</Code></Error>")) {
            BucketSettings.use(bucket.url());
            try (ArchiveStore store = new ArchiveLocation.InBucket("b", "p/").open()) {
                assertThatThrownBy(() -> store.read("head").close())
                        .matches(failure -> RejectedLogins.isRejection(failure));
            }
        }
    }

    @Test
    void anArchiverThatCannotContinueTellsTheMembersWhy(@TempDir Path directory) throws IOException {
        try (ArchiveStore store = new ArchiveLocation.InDirectory(directory).open();
                FakeNode node = new FakeNode()) {
            Archiving archiving = new Archiving(ArchivedCluster.withId(1), store);
            archiving.step();
            archiving.write(put("k", "v"));
            for (int request = 0; request < 20; request++) {
                node.answering(
                        200,
                        "application/octet-stream",
                        ArchivedCluster.withId(1).status().encode());
            }

            CommandLineRun run = CommandLineRun.of("archive", "run", directory.toString(), "--endpoints", node.url());

            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
            assertThat(node.requests())
                    .anyMatch(request -> request.matches("PUT /api/v1/admin/archiver.*exited.*same.*id.*"));
        }
    }

    private static String get(int port, String path) throws IOException {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
