package dev.paxoskv.node.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.FakeNode;
import dev.paxoskv.node.cli.common.ExitCode;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PointsInTimeCommandsTest {

    private static final String TIME = "2026-03-01T10:42:07Z";
    private static final String HISTORY = """
            {"items":[{"mod_revision":"7","deleted":true,"time":"%s"},{"value":"red","mod_revision":"6"}]}""".formatted(TIME);
    private static final String EVENT = """
            data: {"revision":"7","time":"%s","changes":[{"type":"delete","key":"a"}]}
            id: 7

            """.formatted(TIME);

    private final FakeNode node = new FakeNode().holding("a", "1");

    @AfterEach
    void stop() {
        node.close();
    }

    private CommandLineRun run(String words) {
        return CommandLineRun.of(Stream.concat(Stream.of(words.split(" ")), Stream.of("--endpoints", node.url()))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"get a", "get a --prefix", "keys", "export"})
    void aDistanceIsResolvedOnceForAllRequests(String command) {
        node.answeringTo("GET /api/v1/revision", 200, "{\"revision\":\"41\"}");

        CommandLineRun run = run(command + " --at -5m");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(node.requests().getFirst()).isEqualTo("GET /api/v1/revision?at=-300s");
        assertThat(node.requests().stream().skip(1)).isNotEmpty().allMatch(request -> request.contains("revision=41"));
    }

    @Test
    void aRevisionNeedsNoRequest() {
        run("get a --at 7");

        assertThat(node.requests()).containsExactly("GET /api/v1/kv/a?revision=7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get a --at noon", "get a --at -5", "get a --at -5m --revision 7"})
    void anInvalidPointIsAnErrorOfUsage(String command) {
        CommandLineRun run = run(command);

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("--at");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void historyHasTheSameColumnsForScriptsAndTimesOnRequest() {
        node.answeringTo("GET /api/v1/history", 200, HISTORY).answeringTo("GET /api/v1/history", 200, HISTORY);

        assertThat(run("history a").text().lines()).containsExactly("7\t\\deleted", "6\tred");
        String timed = run("history a --times").text();

        assertThat(timeOf(timed)).isEqualTo(TIME);
        assertThat(timed).endsWith("\t7\t\\deleted\n-\t6\tred\n");
    }

    @Test
    void watchShowsTimes() {
        node.answering(200, "text/event-stream", EVENT).answering(200, "text/event-stream", EVENT);

        assertThat(timeOf(run("watch a --limit 1 --times").text())).isEqualTo(TIME);
        assertThat(run("watch a --limit 1 -o json").text()).contains("\"time\":\"" + TIME + "\"");
    }

    private static Instant timeOf(String line) {
        return OffsetDateTime.parse(line.substring(0, line.indexOf('\t'))).toInstant();
    }
}
