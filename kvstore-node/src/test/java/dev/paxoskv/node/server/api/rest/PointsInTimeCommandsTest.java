package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class PointsInTimeCommandsTest extends CommandTestBase {
    private static final Instant TIME = Instant.parse("2026-03-01T10:42:07Z");

    @ParameterizedTest
    @ValueSource(strings = {"get a", "get a --prefix", "keys", "export"})
    void aDistanceIsResolvedOnceForAllRequests(String command) {
        store.dateWrites(TIME.toEpochMilli());
        put("a", "1");
        store.dateWrites(TIME.plusSeconds(600).toEpochMilli());
        put("a", "2");

        CommandLineRun run = line("", command + " --at -5m");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(node.requests().getFirst()).isEqualTo("GET /api/v1/revision?at=-300s");
        assertThat(node.requests().stream().skip(1)).isNotEmpty().allMatch(request -> request.contains("revision=2"));
    }

    @Test
    void aRevisionNeedsNoRequest() {
        line("", "get a --at 7");

        assertThat(node.requests()).containsExactly("GET /api/v1/kv/a?revision=7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get a --at noon", "get a --at -5", "get a --at -5m --revision 7"})
    void anInvalidPointIsAnErrorOfUsage(String command) {
        CommandLineRun run = line("", command);

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("--at");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void historyHasTheSameColumnsForScriptsAndTimesOnRequest() {
        put("a", "red");
        store.dateWrites(TIME.toEpochMilli());
        direct("del a");

        assertThat(line("", "history a").text().lines()).containsExactly("3\t\\deleted", "2\tred");
        String timed = line("", "history a --times").text();

        assertThat(timeOf(timed)).isEqualTo(TIME);
        assertThat(timed).endsWith("\t3\t\\deleted\n-\t2\tred\n");
    }

    @Test
    void watchShowsTimes() {
        store.dateWrites(TIME.toEpochMilli());
        put("a", "1");

        assertThat(timeOf(direct("watch a --from-revision 2 --limit 1 --times")))
                .isEqualTo(TIME);
        assertThat(direct("watch a --from-revision 2 --limit 1 -o json")).contains("\"time\":\"" + TIME + "\"");
    }

    @Test
    void watchPrintsAnObjectForEachChangeUnlessItWasCompacted() {
        put("a", "1");
        direct("del a");

        assertThat(direct("watch --prefix a --from-revision 3 --limit 1 -o json"))
                .isEqualTo("{\"revision\":\"3\",\"type\":\"delete\",\"key\":\"a\"}\n");
        direct("compact 3");
        CommandLineRun run = line("", "watch a --from-revision 2");
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("compacted");
    }

    private static Instant timeOf(String line) {
        return OffsetDateTime.parse(line.substring(0, line.indexOf('\t'))).toInstant();
    }
}
