package dev.paxoskv.node.cli.insight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code status}, {@code health} and {@code diagnose} make of endpoints that disagree. */
class AllEndpointsTest {
    private static final String STATUS = "GET /api/v1/cluster/status";
    private static final String HEALTHY = """
            {"health": "ok", "leader": {"name": "n2"}, "voters": 3, "reachable_voters": 3, "alarms": [], "newer": 1}""";
    private static final String LOST = """
            {"health": "unavailable", "voters": 3, "reachable_voters": 1, "alarms": [
             {"code": "no_quorum", "severity": "critical", "problem": "n1 reaches 1 of 3", "action": "recover"}]}""";

    private final FakeNode first = new FakeNode();
    private final FakeNode second = new FakeNode();

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private static void says(FakeNode node, String cluster, String state, String detail, String report) {
        node.answeringTo("GET /api/v1/kv/health", 200, "")
                .answeringTo(STATUS, 200, report)
                .answeringTo("GET /api/v1/cluster/timeline", 200, "{}");
        node.saysOfItsCluster("""
                {"cluster_id": "%s", "name": "n", "state": "%s", "detail": "%s", "ready": %s,
                 "members": [{"http_address": "%s"}]}""".formatted(cluster, state, detail, detail.isEmpty(), node.url()));
    }

    private static void serves(FakeNode node, String cluster) {
        says(node, cluster, "serving", "", HEALTHY);
    }

    private CommandLineRun run(String command) {
        return CommandLineRun.of((command + " --endpoints " + first.url() + "," + second.url()).split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "status --cluster",
                "status -o json",
                "health",
                "health --cluster",
                "diagnose",
                "diagnose -o json"
            })
    void failsOnlyForDifferentClusters(String command) {
        serves(first, "c1");
        serves(second, "c1");
        assertThat(run(command).exitCode()).isEqualTo(ExitCode.OK);

        serves(first, "c1");
        serves(second, "c2");
        CommandLineRun run = run(command);

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.text() + run.errors())
                .contains("different clusters: c1 at " + first.url() + "; c2 at " + second.url())
                .doesNotContain("Cluster ok");
    }

    @ParameterizedTest
    @CsvSource({
        "c1, serving, '', n1 reaches 1 of 3",
        "c1, serving, rolled back, rolled back",
        "c1, removed, was removed, was removed",
        "'', unformed, lost its disk, lost its disk"
    })
    void aMemberWithAQuorumJudgesAndTheOthersExplainThemselves(
            String cluster, String state, String detail, String shown) {
        says(first, cluster, state, detail, LOST);
        serves(second, "c1");

        CommandLineRun run = run("diagnose");

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.text())
                .contains("Cluster degraded: leader n2", first.url() + " does not serve: " + shown)
                .doesNotContain("recover", "different clusters");
    }

    @Test
    void aNodeThatIsOutDoesNotHideALostQuorum() {
        says(first, "c2", "serving", "a second cluster", HEALTHY);
        says(second, "c1", "serving", "", LOST);

        assertThat(run("diagnose").text()).contains("Cluster unavailable", "a second cluster", "different clusters");
    }

    @Test
    void theJsonOfAHealthyClusterIsTheUnchangedReport() {
        serves(first, "c1");
        serves(second, "c1");

        assertThat(run("diagnose -o json").text()).isEqualToIgnoringWhitespace(HEALTHY);
    }

    @Test
    void anEndpointThatIsDownIsOnlyANotice() {
        first.close();
        serves(second, "c1");

        CommandLineRun run = run("diagnose");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.text())
                .contains(
                        "Cluster ok", "Archive: no reachable member", first.url() + " gave no report: cannot connect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"diagnose", "health --cluster"})
    void withoutAnAnswerItFailsLikeOtherCommands(String command) {
        first.close();
        for (int status : new int[] {401, 503}) {
            second.answeringProblem(status, "{\"detail\": \"no\"}").answeringProblem(status, "{\"detail\": \"no\"}");
            CommandLineRun other = run("get key");

            CommandLineRun run = run(command);

            assertThat(run.exitCode()).isEqualTo(other.exitCode());
            assertThat(run.errors()).isEqualTo(other.errors());
        }
    }

    @Test
    void nodesWithoutMembersAreNoHealthyCluster() {
        first.answeringTo("GET /api/v1/kv/health", 503, "{\"detail\": \"no cluster\"}");
        second.close();

        assertThat(run("health --cluster").exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    }
}
