package dev.paxoskv.node.tools.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cli.snapshot.SeaweedServer;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.simulation.Seeds;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.ArchivedCluster;
import dev.paxoskv.node.tools.backup.archive.Archiver;
import dev.paxoskv.node.tools.backup.archive.Archiving;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.regions.Region;

/** Archives to a real S3 server through a proxy that stalls, cuts and rejects requests. With odd seeds, the log is also dropped. */
@Tag("full")
class FaultyBucketTest {
    private static final Archiver.Options OPTIONS =
            new Archiver.Options(Duration.ofDays(1), Duration.ofMinutes(2), true, true);
    private static final int WRITES = 30;

    @TempDir
    private Path directory;

    private final Set<FaultyProxy.Fault> injected = EnumSet.noneOf(FaultyProxy.Fault.class);
    private int failedRounds;

    @Test
    @Timeout(600)
    void archiveIsCompleteOrNamesItsGap() throws IOException {
        assumeTrue(Commands.succeeds("weed", "version"), "the program weed of SeaweedFS is not installed");
        try (SeaweedServer s3 = new SeaweedServer(directory)) {
            System.setProperty("aws.maxAttempts", "1"); // the SDK pauses between its own attempts
            URI server = URI.create(Objects.requireNonNull(s3.variables().get("AWS_ENDPOINT_URL_S3")));
            for (long seed : Seeds.of("archive.bucket", 2, 0).toArray()) {
                run(server, seed);
            }
        } finally {
            System.clearProperty("aws.maxAttempts");
        }
        assertThat(injected).containsExactly(FaultyProxy.Fault.values());
        assertThat(failedRounds).as("failures that reached the archiver").isPositive();
    }

    private static ArchiveStore store(URI endpoint, Duration deadline, long seed) {
        BucketOptions options = new BucketOptions(endpoint, Region.US_EAST_1, BucketOptions.Style.PATH, null);
        return new BucketStore(
                new Bucket("backups", options, new Attempts(deadline, Duration.ZERO)), "backups", seed + "/");
    }

    private void run(URI server, long seed) throws IOException {
        ArchivedCluster cluster = ArchivedCluster.withId(1);
        try (FaultyProxy proxy = new FaultyProxy(server.getPort(), seed);
                ArchiveStore faulty = store(proxy.url(), Duration.ofMillis(100), seed);
                ArchiveStore direct = store(server, Duration.ofMinutes(1), seed)) {
            new Archiving(cluster, direct, OPTIONS).step();
            Archiving archiving = new Archiving(cluster, faulty, OPTIONS);
            proxy.spoil(25);
            for (int i = 0; i < WRITES; i++) {
                cluster.pass(Duration.ofSeconds(6));
                cluster.write(ArchivedCluster.put("k" + i, "v".repeat(500)));
                if (seed % 2 == 1 && i == WRITES / 2) {
                    cluster.dropLog();
                }
                step(archiving);
            }
            injected.addAll(proxy.injected());
            assertThat(archiving.events())
                    .as("a broken transfer is no damage, seed %d", seed)
                    .noneMatch(event -> event.contains("cannot use") || event.contains("is missing"));
            new Archiving(cluster, direct, OPTIONS).step();
            check(cluster, direct, seed);
        }
    }

    private void step(Archiving archiving) {
        try {
            archiving.step();
        } catch (IOException _) {
            failedRounds++;
        }
    }

    private void check(ArchivedCluster cluster, ArchiveStore store, long seed) throws IOException {
        Archive archive = Archiving.open(store);
        assertThat(archive.verify(directory).problems()).as("seed %d", seed).isEmpty();
        assertThat(archive.catalog().gaps()).as("seed %d", seed).hasSize((int) (seed % 2));
        SortedMap<Long, Long> restored = Archiving.stateHashes(store, directory);
        assertThat(restored).containsKey(cluster.slot());
        LongStream.rangeClosed(1, cluster.slot())
                .filter(slot -> archive.catalog().gaps().stream()
                        .noneMatch(gap -> gap.firstSlot() <= slot && slot <= gap.lastSlot()))
                .forEach(slot -> assertThat(restored).as("seed %d", seed).containsEntry(slot, cluster.stateHash(slot)));
    }
}
