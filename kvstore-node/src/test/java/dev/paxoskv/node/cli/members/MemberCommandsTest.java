package dev.paxoskv.node.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class MemberCommandsTest {
    private static final String CLUSTER = "00000000000000c1";
    private static final String FIRST = "00000000000000a1";
    private static final String SECOND = "00000000000000a2";
    private static final String POST = "POST /api/v1/cluster/members";
    private static final String PROMOTE = "POST /api/v1/cluster/members/" + SECOND + "/promote";
    private static final String UPDATE = "PATCH /api/v1/cluster/members/" + SECOND;
    private static final String REMOVE = "DELETE /api/v1/cluster/members/" + SECOND;
    private static final String LEADER = "PUT /api/v1/cluster/leader";

    private final FakeNode node = new FakeNode();
    private final FakeNode added = new FakeNode();

    @BeforeEach
    void oneMember() {
        configuration(1, "voter", "");
        added.answeringTo("GET /api/v1/admin/status", 200, status("null", 7));
        added.answeringTo("GET /api/v1/admin/status", 200, status("\"" + CLUSTER + "\"", 40));
        added.answeringTo("GET /api/v1/admin/status", 200, status("\"" + CLUSTER + "\"", 41));
    }

    @AfterEach
    void stop() {
        node.close();
        added.close();
    }

    /** Sets the configuration that the node reports. An empty role omits the member. */
    private void configuration(int epoch, String firstRole, String secondRole) {
        configuration(epoch, FIRST, firstRole, secondRole, "");
    }

    private void configuration(int epoch, String leader, String firstRole, String secondRole, String removed) {
        List<String> members = new ArrayList<>();
        if (!firstRole.isEmpty()) {
            members.add(member(FIRST, "n1", firstRole));
        }
        if (!secondRole.isEmpty()) {
            members.add(member(SECOND, "n2", secondRole));
        }
        node.saysOfItsCluster("""
            {"cluster_id": "%s", "member_id": "%s", "name": "n1", "leader": {"member_id": "%s"},
             "commit_index": "41", "applied_index": "41", "config_epoch": "%d", "config_committed": true, "feature_level": 2,
             "members": [%s], "removed": [%s]}
            """.formatted(CLUSTER, FIRST, leader, epoch, String.join(",", members), removed));
    }

    private static String member(String id, String name, String role) {
        return """
            {"member_id": "%s", "name": "%s", "role": "%s", "peer_address": "%s:3000", "http_address": "%s:4000",
             "grpc_address": "%s:5000", "progress": {"connected": true, "lag": "3"}}
            """.formatted(id, name, role, name, name, name);
    }

    private static String status(String cluster, int appliedSlot) {
        return """
            {"state": "unformed", "member_id": "%s", "name": "n2", "cluster_id": %s, "peer_address": ":3000",
             "http_address": "n2:4000", "grpc_address": "n2:5000", "applied_index": "%d", "ready": true}
            """.formatted(SECOND, cluster, appliedSlot);
    }

    private static String done(int epoch) {
        return "{\"config_epoch\": \"%d\", \"log_index\": \"50\"}".formatted(epoch);
    }

    private static String problem(String code) {
        return "{\"code\": \"%s\", \"detail\": \"because of %s\", \"outcome\": \"none\"}".formatted(code, code);
    }

    private CommandLineRun run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--endpoints", node.url()));
        return CommandLineRun.of(all.toArray(String[]::new));
    }

    @Test
    void theMembersAreListed() {
        configuration(5, "voter", "learner");

        CommandLineRun run = run("member", "list", "-o", "wide");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        List<String> lines = run.text().lines().toList();
        assertThat(lines.get(0).split(" +", -1))
                .containsExactly("NAME", "MEMBER", "ROLE", "LEADER", "CONNECTED", "LAG", "PEER", "HTTP", "GRPC");
        assertThat(lines.get(2).split(" +", -1))
                .containsExactly("n2", SECOND, "learner", "no", "yes", "3", "n2:3000", "n2:4000", "n2:5000");
        assertThat(lines.get(3)).isEqualTo("epoch 5, committed, feature level 2");
    }

    @Test
    void listsTheMembersOfTheLeaderIfItIsReachable() throws Exception {
        node.saysOfItsCluster("""
            {"member_id": "%s", "leader": {"member_id": "%s"}, "config_epoch": "5", "config_committed": false,
             "members": [{"member_id": "%s", "name": "n2", "http_address": "%s"}]}
            """.formatted(FIRST, SECOND, SECOND, added.url().replace("http://", "")));
        added.saysOfItsCluster("{\"member_id\": \"%s\", \"config_epoch\": \"6\", \"members\": []}".formatted(SECOND));

        JsonNode json =
                new ObjectMapper().readTree(run("member", "list", "-o", "json").output());

        assertThat(json.path("config_epoch").asText()).isEqualTo("6");
    }

    @Test
    void addsNodeAndWaitsUntilItHasCaughtUp() {
        node.answeringTo(POST, 201, done(2), () -> configuration(2, "voter", "learner"));

        CommandLineRun run = run("member", "add", added.url());

        assertThat(run.errors()).contains("has caught up to log index 41");
        assertThat(run.text()).isEqualTo("n2 (" + SECOND + ") is a learner, epoch 2\n");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(node.bodies().get(1))
                .isEqualTo(
                        "{\"member_id\":\"%s\",\"name\":\"n2\",\"peer_address\":\"localhost:3000\",".formatted(SECOND)
                                + "\"http_address\":\"n2:4000\",\"grpc_address\":\"n2:5000\"}");
    }

    @Test
    void aNodeIsAddedAsAVoter() throws Exception {
        node.answeringTo(POST, 201, done(2), () -> configuration(2, "voter", "learner"));
        node.answeringTo(PROMOTE, 409, problem("not_caught_up"));
        node.answeringTo(PROMOTE, 200, done(3), () -> configuration(3, "voter", "voter"));

        CommandLineRun run = run("member", "add", added.url(), "--voter", "--name", "two", "-o", "json");

        assertThat(run.errors()).contains("because of not_caught_up");
        JsonNode json = new ObjectMapper().readTree(run.text());
        assertThat(json.path("config_epoch").asText()).isEqualTo("3");
        assertThat(json.path("role").asText()).isEqualTo("voter");
        assertThat(node.bodies().get(1)).contains("\"name\":\"two\"");
    }

    @Test
    void doesNotRepeatCompletedChanges() {
        configuration(3, "voter", "voter");

        assertThat(run("member", "add", added.url()).text()).isEqualTo("n2 (" + SECOND + ") is a voter, epoch 3\n");
        assertThat(run("member", "promote", "n2").text()).isEqualTo("n2 (" + SECOND + ") is a voter, epoch 3\n");
        configuration(4, FIRST, "voter", "", "\"" + SECOND + "\"");
        assertThat(run("member", "remove", "a2").text()).isEqualTo(SECOND + " is removed, epoch 4\n");
        assertThat(node.requests()).allMatch(request -> request.startsWith("GET "));
    }

    @Test
    void updateChangesOnlyTheGivenProperties() {
        configuration(3, "voter", "voter");
        node.answeringTo(UPDATE, 200, done(4), () -> configuration(4, "voter", "voter"));

        CommandLineRun run = run("member", "update", "n2", "--peer", "elsewhere:3000", "--expected-epoch", "3");

        assertThat(run.text()).isEqualTo("n2 (" + SECOND + ") is a voter, epoch 4\n");
        assertThat(node.requests()).contains(UPDATE + "?expected_epoch=3");
        assertThat(node.bodies().get(1)).isEqualTo("{\"peer_address\":\"elsewhere:3000\"}");
    }

    @Test
    void anUpdateCanBeForced() {
        configuration(3, "voter", "voter");
        node.answeringTo(UPDATE, 200, done(4), () -> configuration(4, "voter", "voter"));

        assertThat(run("member", "update", "n2", "--peer", "elsewhere:3000", "--force")
                        .exitCode())
                .isZero();
        assertThat(node.requests()).contains(UPDATE + "?force=true&expected_epoch=3");
    }

    @Test
    void anAddressThatAnotherAdministratorChangedIsAConflict() {
        configuration(3, "voter", "voter");
        node.answeringTo(
                UPDATE,
                409,
                problem("epoch_mismatch"),
                () -> node.saysOfItsCluster("""
                    {"config_epoch": "4", "config_committed": true, "members": [%s, %s], "removed": []}
                    """.formatted(
                                member(FIRST, "n1", "voter"),
                                member(SECOND, "n2", "voter").replace("n2:3000", "elsewhere:3000"))));

        assertThat(run("member", "update", "n2", "--http", "elsewhere:4000").exitCode())
                .isEqualTo(ExitCode.CONFLICT);
    }

    @Test
    void anUpdateThatChangesNothingIsNotSent() {
        configuration(3, "voter", "voter");

        assertThat(run("member", "update", "n2", "--name", "n2", "--grpc", "n2:5000")
                        .text())
                .isEqualTo("n2 (" + SECOND + ") is a voter, epoch 3\n");
        assertThat(node.requests()).allMatch(request -> request.startsWith("GET "));

        CommandLineRun nothing = run("member", "update", "n2");
        assertThat(nothing.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(nothing.errors()).contains("--peer");
    }

    @Test
    void aNodeOfAnotherClusterIsNotAdded() {
        added.answering(200, "application/json", status("\"00000000000000ff\"", 1));

        CommandLineRun run = run("member", "add", added.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("another cluster, 00000000000000ff", "empty data directory");
    }

    @Test
    void aNodeThatDoesNotRunIsNotAdded() {
        added.close();

        CommandLineRun run = run("member", "add", added.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.errors()).contains("start it before you add it");
        assertThat(node.requests()).isEmpty();
    }

    /** The answer is lost after the change was made. */
    @Test
    void checksTheConfigurationAfterALostAnswer() {
        configuration(2, "voter", "learner");
        node.answeringTo(PROMOTE, 0, "", () -> configuration(3, "voter", "voter"));
        node.answeringTo(PROMOTE, 409, problem("epoch_mismatch"));

        CommandLineRun run = run("member", "promote", "n2");

        assertThat(run.text()).isEqualTo("n2 (" + SECOND + ") is a voter, epoch 3\n");
    }

    /** The outcome is unknown, and the change was not made. So the command retries it for the same configuration. */
    @Test
    void retriesALostRequestForTheSameConfiguration() {
        configuration(2, "voter", "learner");
        node.answeringTo(PROMOTE, 504, "{\"code\": \"unknown_outcome\", \"outcome\": \"unknown\"}");
        node.answeringTo(PROMOTE, 200, done(3), () -> configuration(3, "voter", "voter"));

        CommandLineRun run = run("member", "promote", "n2");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(node.requests())
                .filteredOn(request -> request.startsWith(PROMOTE))
                .containsExactly(PROMOTE + "?expected_epoch=2", PROMOTE + "?expected_epoch=2");
    }

    /** A new cluster raises its feature level automatically. The members stay the same. */
    @Test
    void retriesForANewConfigurationWithTheSameMembers() {
        node.answeringTo(POST, 409, problem("feature_level"), () -> configuration(2, "voter", ""));
        node.answeringTo(POST, 409, problem("epoch_mismatch"));
        node.answeringTo(POST, 201, done(3), () -> configuration(3, "voter", "learner"));

        assertThat(run("member", "add", added.url()).text()).isEqualTo("n2 (" + SECOND + ") is a learner, epoch 3\n");
        assertThat(node.requests())
                .filteredOn((POST + "?expected_epoch=2")::equals)
                .hasSize(1);
    }

    @Test
    void retriesAfterAnotherChange() {
        node.answeringTo(POST, 409, problem("change_in_progress"), () -> configuration(2, "voter", ""));
        node.answeringTo(POST, 409, problem("epoch_mismatch"));
        node.answeringTo(POST, 201, done(3), () -> configuration(3, "voter", "learner"));

        assertThat(run("member", "add", added.url()).text()).isEqualTo("n2 (" + SECOND + ") is a learner, epoch 3\n");
    }

    @Test
    void aConfigurationThatAnotherAdministratorChangedIsAConflict() {
        configuration(2, "voter", "learner");
        node.answeringTo(PROMOTE, 409, problem("epoch_mismatch"), () -> configuration(3, "voter", ""));

        CommandLineRun run = run("member", "promote", "n2");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("because of epoch_mismatch");
    }

    @Test
    void doesNotRetryWithAnotherEpochThanTheExpectedOne() {
        configuration(7, "voter", "voter");
        node.answeringTo(REMOVE, 409, problem("epoch_mismatch"));

        CommandLineRun run = run("member", "remove", "n2", "--expected-epoch", "6");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(node.requests()).contains(REMOVE + "?expected_epoch=6");
    }

    @Test
    void aMemberIsRemovedByItsIdOrName() {
        for (String name : List.of("n2", SECOND, "A2")) {
            configuration(3, "voter", "voter");
            node.answeringTo(REMOVE, 200, done(4), () -> configuration(4, FIRST, "voter", "", "\"" + SECOND + "\""));

            assertThat(run("member", "remove", name).text()).isEqualTo("n2 (" + SECOND + ") is removed, epoch 4\n");
        }
    }

    /** A removed node does not know the current configuration. */
    @Test
    void skipsEndpointOfARemovedMember() {
        configuration(3, "voter", "voter");
        node.answeringTo(REMOVE, 200, done(4), () -> configuration(4, FIRST, "voter", "", "\"" + SECOND + "\""));
        for (int i = 0; i < 5; i++) {
            added.answeringTo("GET /api/v1/cluster", 503, problem("not_serving"));
        }
        added.answeringTo(REMOVE, 503, problem("not_serving"));

        CommandLineRun run = CommandLineRun.of("member", "remove", "n2", "--endpoints", added.url() + "," + node.url());

        assertThat(run.text()).isEqualTo("n2 (" + SECOND + ") is removed, epoch 4\n");
    }

    @Test
    void listsMembersWithoutQuorum() {
        node.answeringTo("GET /api/v1/cluster", 503, problem("no_leader"));

        assertThat(run("member", "list").text()).contains("n1", FIRST);
    }

    @ParameterizedTest
    @CsvSource({
        "not_caught_up, 409, 4",
        "quorum_at_risk, 409, 4",
        "last_voter, 409, 4",
        "change_in_progress, 409, 4",
        "member_not_found, 404, 3",
        "no_leader, 503, 5"
    })
    void withoutWaitingARejectionDeterminesTheExitCode(String code, int status, int exitCode) {
        configuration(2, "voter", "learner");
        node.answeringTo(PROMOTE, status, problem(code));

        CommandLineRun run = run("member", "promote", "n2", "--no-wait");

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.errors()).contains("because of " + code);
    }

    @Test
    void waitingTimesOut() {
        configuration(2, "voter", "learner");
        for (int i = 0; i < 30; i++) {
            node.answeringTo(PROMOTE, 409, problem("not_caught_up"));
        }

        CommandLineRun run = run("member", "promote", "n2", "--wait-timeout", "1");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("because of not_caught_up");
    }

    @Test
    void errorForAnUnknownMemberListsTheMembers() {
        CommandLineRun run = run("member", "remove", "n9");

        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run.errors()).contains("no member 'n9'", "n1 (" + FIRST + ")");
    }

    @Test
    void transfersLeadership() {
        configuration(3, "voter", "voter");
        node.answeringTo(LEADER, 200, done(3), () -> configuration(3, SECOND, "voter", "voter", ""));

        CommandLineRun run = run("leader", "transfer", "n2");

        assertThat(run.text()).isEqualTo("n2 (" + SECOND + ") is the leader now\n");
        assertThat(node.bodies()).contains("{\"member_id\":\"" + SECOND + "\"}");

        node.answeringTo(LEADER, 200, done(3), () -> configuration(3, FIRST, "voter", "voter", ""));
        assertThat(run("leader", "transfer").text()).isEqualTo("n1 (" + FIRST + ") is the leader now\n");
    }

    /** A retry without a target could transfer the leadership twice. A retry with a target is harmless. */
    @Test
    void retriesALostTransferOnlyWithATarget() {
        configuration(3, "voter", "voter");
        node.answeringTo(LEADER, 0, "");
        assertThat(run("leader", "transfer").exitCode()).isEqualTo(ExitCode.UNAVAILABLE);

        node.answeringTo(LEADER, 0, "");
        node.answeringTo(LEADER, 200, done(3), () -> configuration(3, SECOND, "voter", "voter", ""));
        assertThat(run("leader", "transfer", "n2").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void rejectsInvalidUsage() {
        assertThat(run("member").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("member", "add", added.url(), "--voter", "--no-wait").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("member", "promote", "n2", "--wait-timeout", "0").exitCode())
                .isEqualTo(ExitCode.USAGE);
    }
}
