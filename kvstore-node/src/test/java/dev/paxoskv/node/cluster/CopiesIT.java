package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts real nodes on copies of a member's data directory. */
@Tag("full")
class CopiesIT {
    private static final String ELSEWHERE = "does not answer there";
    private static final String ROLLED_BACK = "was rolled back";

    @TempDir
    Path directory;

    @Test
    void aCopyStaysOutUntilTheMemberMovesAndTheOldDirectoryNeverReturns() throws IOException {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Member peer = cluster.member(0);
            Member original = cluster.member(2);
            original.process().kill();
            try (Member copy = copyOf(original, cluster)) {
                copy.process().start();
                awaitOut(copy, peer, ELSEWHERE);

                move(peer, copy);
                copy.awaitReady();
                GrpcClient.answered(
                        () -> copy.grpc().stub().put(GrpcClient.putRequest("k", ByteString.copyFromUtf8("1"))));
                original.process().start();
                awaitOut(original, peer, ELSEWHERE);

                move(peer, original);
                awaitOut(original, peer, ROLLED_BACK);
                assertThat(original.http()
                                .ask("/api/v1/admin/status")
                                .path("excluded")
                                .asText())
                        .isEqualTo("rolled_back");
                assertThat(peer.http().ask("/api/v1/admin/status").has("excluded"))
                        .isFalse();
            }
        }
    }

    private Member copyOf(Member member, TestCluster cluster) throws IOException {
        Path data = Files.createDirectory(directory.resolve("copy"));
        try (Stream<Path> files = Files.walk(cluster.data(member.index())).skip(1)) {
            for (Path file : files.toList()) {
                Files.copy(file, data.resolve(cluster.data(member.index()).relativize(file)));
            }
        }
        NodePorts ports = NodePorts.free(1).getFirst();
        Path list = Files.writeString(directory.resolve("copy.json"), "[" + ports.clusterLine(data.toString()) + "]");
        List<String> arguments = List.of("node", "--cluster", list.toString(), "--index", "0", "--name", member.name());
        return TestCluster.in(directory).node(member.name(), ports, arguments, directory.resolve("copy.log"));
    }

    private void move(Member through, Member to) {
        Await.until(
                "the member has moved",
                TestCluster.PATIENCE,
                () -> Program.run(
                                        directory,
                                        "member",
                                        "update",
                                        to.name(),
                                        "--peer",
                                        to.ports().peerAddress(),
                                        "--endpoints",
                                        through.http().url())
                                .exitCode()
                        == 0);
    }

    private static void awaitOut(Member node, Member peer, String reason) {
        Await.until(
                () -> "both sides say why: " + node.process().output(),
                TestCluster.PATIENCE,
                () -> Stream.of(
                                node.http().status().toString(),
                                node.process().output(),
                                peer.process().output())
                        .allMatch(text -> text.contains(reason)));
        assertThat(node.http().isReady()).isFalse();
    }
}
