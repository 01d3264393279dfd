package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.main.CommandLineRun;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the past of real processes with the command line, also after the leader that dated it was killed. */
@Tag("full")
class PointsInTimeIT {

    @TempDir
    Path directory;

    @Test
    void allMembersHaveTheSameStateAtATime() {
        try (TestCluster cluster = new TestCluster(3, directory)) {
            Member leader = cluster.start().awaitLeader();
            Await.until(
                    "revisions get times",
                    TestCluster.PATIENCE,
                    () -> leader.http().status().path("feature_level").asInt() >= FeatureLevel.STAMPS.number());
            Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            output(leader, "put", "app/color", "red");
            Instant between = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
            Await.until(
                    "the next second", TestCluster.PATIENCE, () -> Instant.now().isAfter(between));
            output(leader, "del", "app/color");
            output(leader, "put", "app/later", "x");
            String history = output(leader, "history", "app/color", "--times");
            assertThat(timeOf(history.lines().toList().getLast())).isBetween(start, between.minusSeconds(1));
            assertThat(timeOf(history)).isBetween(between, Instant.now());

            leader.process().kill();
            leader.process().awaitEnd(TestCluster.PATIENCE);
            leader.process().start();
            leader.awaitReady();

            for (Member member : cluster.members()) {
                assertThat(output(member, "history", "app/color", "--times")).isEqualTo(history);
                assertStateAt(member, "--at=" + between);
            }
            assertRejects(leader, "--at=-1d", "before the history");
            assertRejects(leader, "--at=" + between.plus(1, ChronoUnit.DAYS), "in the future");
        }
    }

    private static void assertStateAt(Member member, String at) {
        assertThat(output(member, "get", "app/color", at).strip()).isEqualTo("red");
        assertThat(output(member, "keys", at).lines()).containsExactly("app/color");
        assertThat(output(member, "export", at)).contains("app/color").doesNotContain("app/later");
    }

    private static void assertRejects(Member member, String at, String reason) {
        CommandLineRun run = run(member, "keys", at);
        assertThat(run.exitCode()).isNotZero();
        assertThat(run.errors()).contains(reason);
    }

    private static Instant timeOf(String line) {
        return OffsetDateTime.parse(line.substring(0, line.indexOf('\t'))).toInstant();
    }

    private static String output(Member member, String... arguments) {
        CommandLineRun run = run(member, arguments);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    private static CommandLineRun run(Member member, String... arguments) {
        String endpoint = member.ports().host() + ":" + member.ports().http();
        return CommandLineRun.of(
                Stream.concat(Stream.of(arguments), Stream.of("--endpoints", endpoint, "--timeout", "5m"))
                        .toArray(String[]::new));
    }
}
