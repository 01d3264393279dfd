package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.protobuf.ByteString;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.main.CommandLineRun;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of three processes collects the load and the status of all, also after it has lost the quorum. */
@Tag("full")
class OverviewIT {

    private static JsonNode run(Member at, String... command) {
        String[] words = Stream.concat(
                        Stream.of(command),
                        Stream.of(
                                "-o",
                                "json",
                                "--endpoints",
                                at.http().request("/").build().uri().getAuthority()))
                .toArray(String[]::new);
        byte[] output = CommandLineRun.of(words).output();
        return output.length == 0 ? MissingNode.getInstance() : Wire.tree(output);
    }

    @Test
    void collectsFromAllMembers(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Member asked = cluster.awaitLeader();
            List<Member> others = cluster.members().stream()
                    .filter(member -> member.index() != asked.index())
                    .toList();
            Await.until("the load of both protocols and all members is known", TestCluster.PATIENCE, () -> {
                GrpcClient.answered(() -> others.getFirst()
                        .grpc()
                        .stub()
                        .put(GrpcClient.putRequest("/registry/pods/a", ByteString.EMPTY)));
                others.getLast().http().put("app/a", new byte[1]);
                JsonNode top = run(asked, "top");
                return top.at("/usage/prefixes")
                                .findValuesAsText("prefix")
                                .containsAll(List.of("/registry/pods/", "app/"))
                        && top.at("/status/health").asText().equals("ok")
                        && top.at("/status/members")
                                .valueStream()
                                .allMatch(member -> member.at("/status/round_trips")
                                                        .size()
                                                == 2
                                        && member.at("/status/counters/syncs").asLong() > 0)
                        && top.at("/usage/clients")
                                .findValuesAsText("address")
                                .equals(List.of("127.0.0.1", "127.0.0.1"));
            });

            others.forEach(member -> member.process().kill());
            Await.until(
                    "the quorum is reported as lost",
                    TestCluster.PATIENCE,
                    () -> run(asked, "diagnose").at("/alarms/0/code").asText().equals("no_quorum"));
            assertThat(run(asked, "top").at("/usage/missing_members")).hasSize(2);
        }
    }
}
