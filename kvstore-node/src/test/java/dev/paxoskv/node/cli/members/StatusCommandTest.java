package dev.paxoskv.node.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StatusCommandTest {
    private final FakeNode leader = new FakeNode();
    private final FakeNode follower = new FakeNode();

    @AfterEach
    void stop() {
        leader.close();
        follower.close();
    }

    private String status(String name, String role, boolean ready) {
        return """
                {"cluster_id": "00000000000000c1", "member_id": "00000000000000a%s", "name": "%s", "role": "%s",
                 "leader": {"member_id": "00000000000000a1", "name": "1"},
                 "ballot": {"round": "7", "member_id": "00000000000000a1"},
                 "commit_index": "41", "applied_index": "40", "revision": "38", "ready": %s, "version": "0.1.0",
                 "space": {"state": "ok"},
                 "config_epoch": "5", "config_committed": true, "feature_level": 2,
                 "members": [{"member_id": "00000000000000a1", "name": "1", "role": "voter", "http_address": "%s"},
                             {"member_id": "00000000000000a2", "name": "2", "role": "learner", "http_address": "%s"}]}
                """.formatted(name, name, role, ready, address(leader), address(follower));
    }

    private static String address(FakeNode node) {
        return node.url().replaceFirst("^http://", "");
    }

    private void bothNodesAreReady() {
        leader.saysOfItsCluster(status("1", "leader", true));
        follower.saysOfItsCluster(status("2", "follower", true));
    }

    @Test
    void printsALineForEachEndpoint() {
        bothNodesAreReady();

        CommandLineRun run =
                CommandLineRun.of("status", "-o", "wide", "--endpoints", leader.url() + "," + follower.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        List<String> lines = run.text().lines().toList();
        assertThat(lines.get(0).split(" +", -1))
                .containsExactly(
                        "ENDPOINT",
                        "NODE",
                        "MEMBER",
                        "ROLE",
                        "LEADER",
                        "BALLOT",
                        "COMMITTED",
                        "APPLIED",
                        "LAG",
                        "REVISION",
                        "EPOCH",
                        "CONFIG",
                        "LEVEL",
                        "SPACE",
                        "READY",
                        "VERSION");
        assertThat(lines.get(1).split(" +", -1))
                .containsExactly(
                        leader.url(),
                        "1",
                        "00000000000000a1",
                        "leader",
                        "1",
                        "7",
                        "41",
                        "40",
                        "1",
                        "38",
                        "5",
                        "committed",
                        "2",
                        "ok",
                        "yes",
                        "0.1.0");
        assertThat(lines.get(2)).contains(follower.url(), "learner");
    }

    /** A node reads its indexes one after the other. */
    @Test
    void theLagIsNeverNegative() {
        leader.saysOfItsCluster(status("1", "leader", true).replace("\"40\"", "\"42\""));

        CommandLineRun run = CommandLineRun.of("status", "-o", "wide", "--endpoints", leader.url());

        assertThat(run.text().lines().toList().get(1).split(" +", -1)).containsSequence("41", "42", "0");
    }

    @Test
    void theWholeClusterIsFoundFromOneEndpoint() {
        bothNodesAreReady();

        CommandLineRun run = CommandLineRun.of("status", "--cluster", "--endpoints", follower.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.text()).contains(leader.url(), follower.url());
    }

    @Test
    void saysForEachEndpointWhyItReturnedNoMembers() {
        leader.saysOfItsCluster("{\"role\": \"unformed\", \"ready\": false}");
        follower.close();

        CommandLineRun run =
                CommandLineRun.of("status", "--cluster", "--endpoints", leader.url() + "," + follower.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors())
                .contains(leader.url() + ": the node is not in a cluster yet")
                .contains(follower.url() + ": cannot connect");
    }

    @Test
    void saysWhyAnEndpointIsNotReady() {
        follower.saysOfItsCluster("{\"ready\": false, \"detail\": \"it was rolled back\"}");

        CommandLineRun run = CommandLineRun.of("status", "--endpoints", follower.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors()).contains(follower.url() + " is not ready: it was rolled back");
    }

    @Test
    void reportsEndpointThatIsDown() {
        bothNodesAreReady();
        follower.close();

        CommandLineRun run = CommandLineRun.of("status", "--endpoints", leader.url() + "," + follower.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.text()).contains("leader").contains(follower.url() + "  cannot connect");
    }

    @Test
    void warnsOfNodesThatServeOtherMachinesWithoutAuthentication() {
        leader.saysOfItsCluster(status("1", "leader", true));
        follower.saysOfItsCluster(status("2", "follower", true).replaceFirst("\\{", "{\"open_access\": true, "));

        CommandLineRun run = CommandLineRun.of("status", "--endpoints", leader.url() + "," + follower.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.errors()).contains("without authentication at 2: ", "--client-cert-auth");
        assertThat(CommandLineRun.of("status", "--endpoints", leader.url()).errors())
                .isEmpty();
    }

    @Test
    void failsIfANodeIsNotReady() {
        leader.saysOfItsCluster("{\"role\": \"unformed\", \"ready\": false}");

        CommandLineRun run = CommandLineRun.of("status", "--endpoints", leader.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.text()).containsPattern("- +unformed +- +- +- +- +no +-");
    }

    @Test
    void jsonContainsTheUnchangedAnswers() throws Exception {
        bothNodesAreReady();
        follower.answeringProblem(500, "{\"detail\": \"broken\"}");

        CommandLineRun run =
                CommandLineRun.of("status", "-o", "json", "--endpoints", leader.url() + "," + follower.url());

        JsonNode json = new ObjectMapper().readTree(run.text());
        assertThat(json.path(0).path("cluster").path("cluster_id").asText()).isEqualTo("00000000000000c1");
        assertThat(json.path(1).path("endpoint").asText()).isEqualTo(follower.url());
        assertThat(json.path(1).path("error").asText()).isEqualTo("broken (HTTP 500)");
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    }

    @Test
    void showsThePlacements() {
        leader.saysOfItsCluster(status("1", "leader", true));
        follower.saysOfItsCluster(status("2", "follower", true));
        leader.answeringTo("GET /api/v1/cluster/status", 200, """
    {"alarms": [], "notices": [{"code": "zone_holds_quorum", "problem": "One zone."}],
     "members": [{"member_id": "00000000000000a2", "placement": {"zone": "east"}}]}
    """);

        CommandLineRun run = CommandLineRun.of("status", "--endpoints", leader.url() + "," + follower.url());

        assertThat(run.text()).contains("ZONE", "east");
        assertThat(run.errors()).contains("warning: One zone.");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
    }
}
