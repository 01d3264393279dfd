package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the applier does between writes. The timeout only ends a test that hangs. */
@Tag("ci")
class BackgroundWorkTest {
    @Test
    void anIdleMemberReleasesItsBuffers(@TempDir Path directory) {
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (LocalReplicas cluster =
                new LocalReplicas(directory, 1, ReplicaOptions.defaults(), storage -> new StorageAround(storage) {
                    @Override
                    public void releaseBuffers() {
                        released.complete(null);
                    }
                })) {
            cluster.startAll();
            assertThat(released).succeedsWithin(Duration.ofMinutes(5));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 128", "1, 256", "14, 1920", "15, 2000", "5000000000, 2000"})
    void compactionStepsGrowWithTheWrites(long revisions, int versions) {
        assertThat(ApplyLoop.compactionSlice(revisions)).isEqualTo(versions);
    }
}
