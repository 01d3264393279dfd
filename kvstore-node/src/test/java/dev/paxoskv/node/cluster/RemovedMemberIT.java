package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removes a member through its own endpoint, and leaves it running. */
@Tag("full")
class RemovedMemberIT {
    @Test
    void itServesNobodyEvenAfterARestartWithoutItsPeers(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Member removed = cluster.member(2);
            String endpoint = "--endpoints=http://" + removed.ports().host() + ":"
                    + removed.ports().http();

            assertThat(Program.run(directory, "member", "remove", removed.name(), endpoint)
                            .exitCode())
                    .isZero();
            assertOut(removed);

            IntStream.range(0, 3)
                    .forEach(index -> cluster.member(index).process().kill());
            removed.process().start();
            assertOut(removed);
        }
    }

    private static void assertOut(Member node) {
        Await.until(
                "it says so",
                TestCluster.PATIENCE,
                () -> node.http().status().path("state").asText().equals("removed"));
        assertThat(node.http().ask("/api/v1/kv?consistency=stale").has("revision"))
                .isFalse();
        try (GrpcClient client = new GrpcClient(node.ports(), GrpcClient.TIMEOUT)) {
            assertThatThrownBy(() -> client.stub().put(GrpcClient.putRequest("k", ByteString.EMPTY)))
                    .hasMessageStartingWith("UNAVAILABLE")
                    .hasMessageNotContaining("etcdserver");
        }
    }
}
