package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cli.snapshot.SeaweedServer;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Archives three processes to a real S3 server while clients write. The server hangs, members and the archiver are killed at random, and then
 * all disks are destroyed.
 */
@Tag("full")
class ArchiveIT {
    private static final String LOCATION = "s3://backups/archive";
    private static final Duration MAY_BE_LOST = Duration.ofSeconds(5);
    private static final int ROUNDS = 4;
    private static final int WRITES_PER_STEP = 150;

    @TempDir
    private Path directory;

    /** The time of the acknowledgement of each key, by {@link System#nanoTime}. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    private final AtomicBoolean writing = new AtomicBoolean(true);
    private final NodePorts monitoring = NodePorts.free(1).getFirst();

    @Test
    void restoredClusterHasAllButTheLastSeconds() throws IOException {
        assumeTrue(Commands.succeeds("weed", "version"), "the program weed of SeaweedFS is not installed");
        try (SeaweedServer s3 = new SeaweedServer(Files.createDirectory(directory.resolve("s3")))) {
            long disaster = runUntilDisaster(s3);

            CommandLineRun verify = CommandLineRun.of("archive", "verify", LOCATION, "-o", "json");
            assertThat(verify.text()).as(verify.errors()).contains("\"gaps\":0", "\"problems\":[]");
            List<String> expected = acknowledged.entrySet().stream()
                    .filter(write -> disaster - write.getValue() > MAY_BE_LOST.toNanos())
                    .map(Map.Entry::getKey)
                    .toList();
            Set<String> restored = restoredKeys();
            assertThat(expected).hasSizeGreaterThan(ROUNDS * WRITES_PER_STEP);
            assertThat(expected).filteredOn(key -> !restored.contains(key)).isEmpty();
        }
    }

    /** Returns the time of the disaster. */
    private long runUntilDisaster(SeaweedServer s3) throws IOException {
        long disaster;
        try (TestCluster cluster = new TestCluster(3, directory.resolve("old")).start();
                NodeProcess archiver = archiver(cluster, s3).start()) {
            List<CompletableFuture<Void>> writers = cluster.members().stream()
                    .map(member -> CompletableFuture.runAsync(() -> write(member), Thread.ofPlatform()::start))
                    .toList();
            try {
                awaitArchived(archiver);
                s3.whileFrozen(() -> awaitWrites(3 * WRITES_PER_STEP));
                killAtRandom(cluster, archiver);
                awaitArchived(archiver);
                long end = System.nanoTime() + MAY_BE_LOST.plusSeconds(2).toNanos();
                Await.until("the archiver has to keep up", TestCluster.PATIENCE, () -> System.nanoTime() > end);
                disaster = System.nanoTime();
                archiver.kill();
                cluster.members().forEach(member -> member.process().kill());
            } finally {
                writing.set(false);
            }
            writers.forEach(CompletableFuture::join);
        }
        try (Stream<Path> files = Files.walk(directory.resolve("old"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        return disaster;
    }

    private NodeProcess archiver(TestCluster cluster, SeaweedServer s3) {
        String endpoints = cluster.members().stream()
                .map(member -> NodePorts.HOST + ":" + member.ports().http())
                .collect(Collectors.joining(","));
        String metrics = NodePorts.HOST + ":" + monitoring.http();
        NodeProcess process = new NodeProcess(
                List.of("archive", "run", LOCATION, "--endpoints", endpoints, "--metrics-addr", metrics),
                directory.resolve("archiver.log"));
        s3.variables().forEach(process::with);
        return process;
    }

    private void killAtRandom(TestCluster cluster, NodeProcess archiver) {
        SplittableRandom random = new SplittableRandom();
        for (int round = 0; round < ROUNDS; round++) {
            Member victim = round == 0 ? cluster.awaitLeader() : cluster.member(random.nextInt(3));
            victim.process().kill();
            awaitWrites(WRITES_PER_STEP + random.nextInt(WRITES_PER_STEP));
            if (round == 1 || random.nextBoolean()) {
                archiver.kill();
                archiver.start();
            }
            cluster.start();
        }
    }

    private void write(Member member) {
        Pace pace = new Pace(100);
        for (long number = 0; writing.get(); number++) {
            String key = member.name() + "-" + number;
            if (member.grpc().put(key, number) instanceof Answer.Done<Long>) {
                acknowledged.put(key, System.nanoTime());
            }
            pace.await();
        }
    }

    private void awaitWrites(int count) {
        int expected = acknowledged.size() + count;
        Await.until(expected + " writes are acknowledged", TestCluster.PATIENCE, () -> acknowledged.size() >= expected);
    }

    /** Waits until the metric says that the present can be restored. */
    private void awaitArchived(NodeProcess archiver) {
        double now = System.currentTimeMillis() / 1000.0;
        Await.until(() -> "the archive is up to date:\n" + archiver.output(), TestCluster.PATIENCE, () -> {
            assertThat(archiver.isAlive()).as(archiver.output()).isTrue();
            return get("/metrics")
                    .lines()
                    .filter(line -> line.startsWith("paxoskv_archive_latest_restorable_timestamp_seconds "))
                    .anyMatch(line -> Double.parseDouble(line.substring(line.indexOf(' '))) >= now);
        });
        assertThat(get("/readyz")).isEqualTo("ok\n");
        assertThat(get("/status")).contains("\"latest_time\"");
    }

    private String get(String path) {
        URI url = URI.create("http://" + NodePorts.HOST + ":" + monitoring.http() + path);
        try (InputStream in = url.toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    private Set<String> restoredKeys() {
        try (TestCluster restored = new TestCluster(1, directory.resolve("new"))) {
            NodePorts ports = restored.member(0).ports();
            CommandLineRun run = CommandLineRun.of(
                    "archive",
                    "restore",
                    LOCATION,
                    "--data-dir=" + restored.data(0),
                    "--name=n1",
                    "--peer=" + ports.host() + ":" + ports.peer(),
                    "--http=" + ports.host() + ":" + ports.http(),
                    "--grpc=" + ports.host() + ":" + ports.grpc());
            assertThat(run.exitCode()).as(run.errors()).isZero();
            GrpcClient client = restored.start().member(0).grpc();
            return GrpcClient.answered(() -> client.allHere(0)).stream()
                    .map(Stored::key)
                    .collect(Collectors.toSet());
        }
    }
}
