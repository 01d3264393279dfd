package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.data.snapshot.Rope;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.snapshot.SnapshotStream;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deletes the data directory of a running member. */
@Timeout(120)
@Tag("ci")
class MissingFilesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private void deleteFilesOf(int node) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("n" + node))) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static CompletableFuture<Reply> put(Replica node, int bytes) {
        return node.write(Operation.Put.of(new byte[] {1}, new byte[bytes]));
    }

    private static void awaitHalt(Replica node) {
        Await.until(
                "the node misses its files",
                PATIENCE,
                () -> node.status().detail().contains("missing"));
    }

    private static long revisionOfSnapshot(Replica node) throws IOException {
        try (SnapshotHandle handle = node.snapshot().join()) {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            SnapshotStream stream = new SnapshotStream(handle);
            for (Rope part = stream.next(); part != null; part = stream.next()) {
                file.write(part.toArray());
            }
            return SnapshotFile.read(new ByteArrayInputStream(file.toByteArray()), SnapshotSink.NONE)
                    .header()
                    .revision();
        }
    }

    @Test
    void aMemberStopsVotingAndKeepsItsStateWhileTheOthersServe() throws IOException {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, ReplicaOptions.defaults())) {
            List<Replica> nodes = cluster.startAll();
            long acknowledged = put(nodes.getFirst(), 1).join().revision();

            deleteFilesOf(0);
            awaitHalt(nodes.getFirst());

            assertThat(put(nodes.getFirst(), 1)).isCompletedExceptionally();
            assertThat(put(nodes.get(1), 1).join().revision()).isGreaterThan(acknowledged);
            assertThat(revisionOfSnapshot(nodes.getFirst())).isEqualTo(acknowledged);
            assertThat(cluster.failures).as("reasons to end the process").isEmpty();

            cluster.stop(nodes.get(2));
            Await.until(
                    "the last member has no quorum",
                    PATIENCE,
                    () -> !nodes.get(1).status().isReady());
        }
    }

    @Test
    void aWriteThatFailsForAMissingFileLeavesAllAcknowledgedOnesForTheSnapshot() throws IOException {
        try (LocalReplicas cluster = new LocalReplicas(directory, 1, ReplicaOptions.defaults())) {
            Replica node = cluster.start(0);
            long revision = put(node, 1).join().revision();

            deleteFilesOf(0);
            long acknowledged = 0;
            while (revision > 0) { // the journal soon needs its spare segment
                acknowledged = revision;
                revision = put(node, 300_000)
                        .thenApply(Reply::revision)
                        .exceptionally(_ -> 0L)
                        .join();
            }

            awaitHalt(node);
            assertThat(revisionOfSnapshot(node)).isGreaterThanOrEqualTo(acknowledged);
            assertThat(cluster.failures).as("reasons to end the process").isEmpty();
        }
    }
}
