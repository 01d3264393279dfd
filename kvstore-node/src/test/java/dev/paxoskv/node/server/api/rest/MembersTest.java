package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.DetailCode;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class MembersTest extends HttpTestBase {

    private static final String MEMBERS = "/api/v1/cluster/members";
    private static final String FIRST = LocalKeyValueService.MEMBER.toString();
    private static final String SECOND = "8000000000000002";

    private void run(String peer, Optional<ClusterId> belongsTo) {
        cluster.running(
                peer, new NodeIdentity(MemberId.parse(SECOND), "node-2", peer, "h2:4000", "h2:5000", belongsTo));
    }

    private static Response post(String path, String body) {
        return jsonRequest().body(body).post(path);
    }

    private Response addSecond() {
        run("h2:3000", Optional.empty());
        return post(MEMBERS + "?expected_epoch=1", "{\"peer_address\":\"h2:3000\"}");
    }

    @Test
    void aChangeIsAnsweredWhenItIsComplete() {
        cluster.settleAfter(1);
        String member = MEMBERS + "/" + SECOND;
        assertComplete(addSecond());
        assertComplete(request().post(member + "/promote?expected_epoch=2"));
        assertComplete(jsonRequest().body("{\"name\":\"other\"}").patch(member + "?expected_epoch=3"));
        assertComplete(request().delete(member + "?expected_epoch=4"));
    }

    private void assertComplete(Response change) {
        assertThat(change.statusCode()).as(change.asString()).isBetween(200, 201);
        assertThat(cluster.view().configCommitted()).isTrue();
    }

    @Test
    @Tag("full")
    void aChangeThatStaysIncompleteIsAnsweredToo() {
        cluster.settleAfter(Integer.MAX_VALUE);
        assertThat(addSecond().statusCode()).isEqualTo(201);
    }

    @Test
    void aMemberIsAddedPromotedChangedAndRemoved() {
        Response added = addSecond();
        assertThat(added.statusCode()).as(added.asString()).isEqualTo(201);
        assertThat(added.header("Location")).isEqualTo(MEMBERS + "/" + SECOND);
        assertThat(new JsonObject(added.asString()))
                .isEqualTo(new JsonObject()
                        .put("config_epoch", "2")
                        .put("log_index", "102")
                        .put("member_id", SECOND)
                        .put("name", "node-2"));
        JsonObject progress = new JsonObject()
                .put("connected", true)
                .put("commit_index", "1")
                .put("durable_index", "1")
                .put("lag", "0")
                .put("protocol_version", 2);
        assertThat(json(request().get(MEMBERS + "/" + SECOND)))
                .isEqualTo(new JsonObject()
                        .put("member_id", SECOND)
                        .put("name", "node-2")
                        .put("role", "learner")
                        .put("peer_address", "h2:3000")
                        .put("http_address", "h2:4000")
                        .put("grpc_address", "h2:5000")
                        .put("progress", progress));

        JsonObject promoted = json(request().post(MEMBERS + "/" + SECOND + "/promote?expected_epoch=2"));
        assertThat(promoted.getString("config_epoch")).isEqualTo("3");
        assertThat(json(request().get(MEMBERS + "/" + SECOND)).getString("role"))
                .isEqualTo("voter");

        JsonObject changed = json(jsonRequest()
                .body("{\"http_address\":\"h2:4001\"}")
                .patch(MEMBERS + "/" + SECOND + "?expected_epoch=3"));
        assertThat(changed.getString("config_epoch")).isEqualTo("4");
        JsonObject moved = json(request().get(MEMBERS + "/" + SECOND + "?confirmed=true"));
        assertThat(moved.getString("http_address")).isEqualTo("h2:4001");
        assertThat(moved.getString("peer_address")).isEqualTo("h2:3000");

        JsonObject removed = json(request().delete(MEMBERS + "/" + SECOND + "?expected_epoch=4"));
        assertThat(removed.getString("config_epoch")).isEqualTo("5");
        JsonObject cluster = json(request().get("/api/v1/cluster?confirmed=true"));
        assertThat(cluster.getString("config_epoch")).isEqualTo("5");
        assertThat(cluster.getJsonArray("removed")).isEqualTo(new JsonArray().add(SECOND));
        assertProblem(request().get(MEMBERS + "/" + SECOND), 404, "member_not_found");
    }

    @Test
    void requestOverridesThePropertiesThatTheNewNodeReports() {
        run("h2:3000", Optional.empty());
        post(
                MEMBERS + "?expected_epoch=1",
                "{\"member_id\":\"%s\",\"name\":\"b\",\"peer_address\":\"h2:3000\",\"grpc_address\":\"x:1\"}"
                        .formatted(SECOND));
        JsonObject member = json(request().get(MEMBERS + "/" + SECOND));
        assertThat(member.getString("name")).isEqualTo("b");
        assertThat(member.getString("grpc_address")).isEqualTo("x:1");
        assertThat(member.getString("http_address")).isEqualTo("h2:4000");
    }

    @Test
    void rejectsUnreachableAndUnexpectedNodes() {
        JsonObject silent = assertProblem(
                post(MEMBERS + "?expected_epoch=1", "{\"peer_address\":\"h9:3000\"}"), 503, "node_unreachable");
        assertThat(silent.getString("detail")).contains("h9:3000");
        assertThat(silent.getString("outcome")).isEqualTo("none");
        run("h2:3000", Optional.empty());
        JsonObject other = assertProblem(
                post(MEMBERS + "?expected_epoch=1", "{\"peer_address\":\"h2:3000\",\"member_id\":\"77\"}"),
                409,
                "node_mismatch");
        assertThat(other.getString("detail")).contains(SECOND, "0000000000000077");
        run("h2:3000", Optional.of(new ClusterId(99)));
        JsonObject foreign = assertProblem(
                post(MEMBERS + "?expected_epoch=1", "{\"peer_address\":\"h2:3000\"}"), 409, "node_mismatch");
        assertThat(foreign.getString("detail")).contains("another cluster", "0000000000000063", "empty data directory");
        assertThat(cluster.requests()).isEmpty();
    }

    @Test
    void membersCannotShareAnAddress() {
        run("127.0.0.1:3000", Optional.empty());
        JsonObject taken = assertProblem(
                post(MEMBERS + "?expected_epoch=1", "{\"peer_address\":\"127.0.0.1:3000\"}"), 409, "already_member");
        assertThat(taken.getString("detail")).contains(FIRST, "node-1", "remove the member first");
        addSecond();
        assertProblem(
                jsonRequest()
                        .body("{\"peer_address\":\"127.0.0.1:3000\"}")
                        .patch(MEMBERS + "/" + SECOND + "?expected_epoch=2"),
                409,
                "already_member");
    }

    @Test
    void aChangeForAnOlderConfigurationIsRejected() {
        addSecond();
        for (int i = 0; i < 4; i++) {
            cluster.nextIsRejected(Reason.EPOCH_MOVED);
        }
        for (Response answer : new Response[] {
            post(
                    MEMBERS + "?expected_epoch=2",
                    "{\"peer_address\":\"h2:3001\",\"member_id\":\"3\",\"name\":\"c\","
                            + "\"http_address\":\"h:1\",\"grpc_address\":\"h:2\"}"),
            request().post(MEMBERS + "/" + SECOND + "/promote?expected_epoch=2"),
            jsonRequest().body("{\"name\":\"x\"}").patch(MEMBERS + "/" + SECOND + "?expected_epoch=2"),
            request().delete(MEMBERS + "/" + SECOND + "?expected_epoch=2")
        }) {
            assertThat(assertProblem(answer, 409, "epoch_mismatch").getString("outcome"))
                    .isEqualTo("none");
        }
        assertThat(cluster.requests()).endsWith("2 AddLearner", "2 Promote", "2 Update", "2 Remove");
    }

    @Test
    void transfersLeadershipBeforeItRemovesTheLeader() {
        addSecond();
        request().post(MEMBERS + "/" + SECOND + "/promote?expected_epoch=2");
        cluster.nextIsRejected(Reason.IS_LEADER);
        JsonObject removed = json(request().delete(MEMBERS + "/" + FIRST + "?expected_epoch=3"));
        assertThat(removed.getString("config_epoch")).isEqualTo("4");
        assertThat(cluster.requests()).endsWith("3 Remove", "transfer " + MemberId.NONE, "3 Remove");
    }

    @Test
    void keepsTheLeaderIfTheLeadershipTransferFails() {
        cluster.nextIsRejected(Reason.IS_LEADER);
        cluster.nextIsRejected(Reason.TIMED_OUT);
        assertProblem(request().delete(MEMBERS + "/" + FIRST + "?expected_epoch=1"), 503, "transfer_timed_out");
        assertThat(cluster.requests()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_LEADER, 503, no_leader",
        "BUSY, 409, change_in_progress",
        "NO_SUCH_MEMBER, 404, member_not_found",
        "REMOVED_MEMBER, 409, removed_member",
        "NOT_A_LEARNER, 409, not_a_learner",
        "NOT_A_VOTER, 409, not_a_voter",
        "NOT_CAUGHT_UP, 409, not_caught_up",
        "LAST_VOTER, 409, last_voter",
        "UNSAFE, 409, quorum_at_risk",
        "FEATURE_LEVEL, 409, feature_level",
        "TOO_MANY_MEMBERS, 409, too_many_members"
    })
    void reportsRejectedChangesAsProblems(Reason reason, int status, String code) {
        cluster.nextIsRejected(reason);
        JsonObject problem =
                assertProblem(request().post(MEMBERS + "/" + SECOND + "/promote?expected_epoch=1"), status, code);
        assertThat(problem.getString("outcome")).isEqualTo("none");
        assertThat(problem.getString("detail")).isEqualTo("the test rejects: " + reason);
    }

    @Test
    void unknownOutcomeExplainsHowToCheck() {
        addSecond();
        cluster.nextIsLost();
        JsonObject problem = assertProblem(
                request().post(MEMBERS + "/" + SECOND + "/promote?expected_epoch=2"), 504, "unknown_outcome");
        assertThat(problem.getString("outcome")).isEqualTo("unknown");
        assertThat(problem.getString("detail")).contains("/api/v1/cluster?confirmed=true", "safe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?expected_epoch=", "?expected_epoch=0", "?expected_epoch=x", "?expected_epoch=-1"})
    void everyChangeRequiresAnEpoch(String query) {
        for (Response answer : new Response[] {
            post(MEMBERS + query, "{\"peer_address\":\"h:1\"}"),
            request().post(MEMBERS + "/" + SECOND + "/promote" + query),
            jsonRequest().body("{}").patch(MEMBERS + "/" + SECOND + query),
            request().delete(MEMBERS + "/" + SECOND + query)
        }) {
            assertThat(assertProblem(answer, 400, "bad_request").getString("detail"))
                    .contains("expected_epoch");
        }
        assertThat(cluster.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x",
                "[]",
                "{\"peer_address\":1}",
                "{\"expected_epoch\":\"1\",\"peer_address\":\"h:1\"}",
                "{}",
                "{\"peers\":\"h:1\"}",
                "{\"peer_address\":\"h\"}",
                "{\"peer_address\":\":1\"}",
                "{\"peer_address\":\"h:70000\"}",
                "{\"peer_address\":\"http://h:1\"}",
                "{\"peer_address\":\"h:1\",\"name\":\"a\\nb\"}",
                "{\"peer_address\":\"h:1\",\"member_id\":\"0\"}",
                "{\"peer_address\":\"h:1\",\"member_id\":\"12345678901234567\"}"
            })
    void rejectsInvalidMembers(String body) {
        assertProblem(post(MEMBERS + "?expected_epoch=1", body), 400, "bad_request");
        assertThat(cluster.requests()).isEmpty();
    }

    @Test
    void acceptsOnlyJson() {
        assertProblem(request().contentType("text/plain").body("{}").post(MEMBERS), 415, "unsupported_media_type");
    }

    @Test
    void transfersLeadership() {
        addSecond();
        request().post(MEMBERS + "/" + SECOND + "/promote?expected_epoch=2");
        String body = "{\"member_id\":\"" + SECOND + "\"}";
        assertThat(json(jsonRequest().body(body).put("/api/v1/cluster/leader")).getString("config_epoch"))
                .isEqualTo("3");
        JsonObject leader = json(request().get("/api/v1/cluster")).getJsonObject("leader");
        assertThat(leader.getString("name")).isEqualTo("node-2");
        assertThat(json(jsonRequest().body("{}").put("/api/v1/cluster/leader")).getString("config_epoch"))
                .isEqualTo("3");
        cluster.nextIsRejected(Reason.BAD_TARGET);
        assertProblem(
                jsonRequest().body("{\"member_id\":\"99\"}").put("/api/v1/cluster/leader"),
                409,
                "invalid_transfer_target");
    }

    @Test
    void withoutQuorumOnlyUnconfirmedReadsWork() {
        cluster.failWith(Kind.NO_LEADER);
        assertProblem(request().get("/api/v1/cluster?confirmed=true"), 503, "no_leader");
        assertProblem(request().get(MEMBERS + "?confirmed=true"), 503, "no_leader");
        assertThat(json(request().get(MEMBERS)).getJsonArray("members")).hasSize(1);
        cluster.failWith(Kind.UNKNOWN);
        JsonObject late = assertProblem(request().get("/api/v1/cluster?confirmed=true"), 504, "timed_out");
        assertThat(late.getString("outcome")).isEqualTo("none");
    }

    @Test
    void adminStatusHasTheCodeOfItsDetail() {
        assertThat(json(request().get("/api/v1/admin/status")).getMap()).doesNotContainKey("detail_code");
        cluster.report(new DetailCode.VolumeFull());
        assertThat(json(request().get("/api/v1/admin/status")).getMap())
                .containsEntry("detail_code", "volume_full")
                .doesNotContainKeys("snapshot_received_bytes", "snapshot_installed_bytes");
        cluster.report(new DetailCode.ReceivingSnapshot(7, 0));
        assertThat(json(request().get("/api/v1/admin/status")).getMap())
                .containsEntry("detail_code", "receiving_snapshot")
                .containsEntry("snapshot_received_bytes", "7")
                .containsEntry("snapshot_installed_bytes", "0");
    }

    @Test
    void adminStatusIdentifiesTheNode() {
        JsonObject status = json(request().get("/api/v1/admin/status"));
        assertThat(status.getString("cluster_id")).isEqualTo(LocalKeyValueService.CLUSTER.toString());
        assertThat(status.getString("membership")).isEqualTo("voter");
        assertThat(status.getString("peer_address")).isEqualTo("127.0.0.1:3000");
        assertThat(status.getString("http_address")).isEqualTo("127.0.0.1:4000");
        assertThat(status.getString("grpc_address")).isEqualTo("127.0.0.1:5000");
        cluster.unformed();
        JsonObject unformed = json(request().get("/api/v1/admin/status"));
        assertThat(unformed.containsKey("cluster_id")).isTrue();
        assertThat(unformed.getValue("cluster_id")).isNull();
        assertThat(unformed.getString("member_id")).isEqualTo(FIRST);
        assertThat(unformed.getString("state")).isEqualTo("unformed");
        assertThat(unformed.getString("membership")).isEqualTo("none");
        assertThat(unformed.getString("config_epoch")).isEqualTo("0");
        assertThat(unformed.getString("detail")).isEqualTo("waits to be told what to do");
    }

    @Test
    void aClusterIsFormedOnceAndOnlyWithBothIds() {
        String body = "{\"cluster_id\":\"ab\",\"member_id\":\"%s\"}".formatted(FIRST);
        assertProblem(post("/api/v1/admin/bootstrap", body), 409, "bootstrap_rejected");
        cluster.unformed();
        assertThat(json(post("/api/v1/admin/bootstrap", body)))
                .isEqualTo(new JsonObject()
                        .put("cluster_id", "00000000000000ab")
                        .put("member_id", FIRST)
                        .put("config_epoch", "1"));
        assertThat(cluster.requests()).last().isEqualTo("bootstrap 00000000000000ab " + FIRST);
        assertProblem(post("/api/v1/admin/bootstrap", "{\"member_id\":\"%s\"}".formatted(FIRST)), 400, "bad_request");
        assertProblem(post("/api/v1/admin/bootstrap", "{\"cluster_id\":\"ab\"}"), 400, "bad_request");
    }

    @Test
    void aScrubIsStarted() {
        assertThat(post("/api/v1/admin/scrub", "").statusCode()).isEqualTo(202);
        assertThat(cluster.requests()).last().isEqualTo("scrub");
    }
}
