package dev.paxoskv.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.paxoskv.client.internal.wire.MemberWire.NewMember;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.users.KeyAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the client of the REST API with the JSON that nodes send, over HTTP. */
class HttpNodeAdminTest {

    private static final NodeAddress HOST = new NodeAddress("127.0.0.1", null);
    private static final String A = "00000000000000aa";
    private static final String B = "00000000000000bb";
    private static final MemberList CONFIGURATION = new MemberList(
            7,
            true,
            List.of(
                    new MemberInfo(A, "demo-0", "voter", "", "", "", null),
                    Answers.member(B, "demo-1", false, true, 12),
                    Answers.member("00000000000000dd", "demo-2", true, true, 5000)),
            List.of("00000000000000cc"));

    private record Answer(int status, String body) {}

    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private NodeAdmin admin;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        admin = new HttpNodeAdmin(
                Duration.ofSeconds(30),
                server.getAddress().getPort(),
                server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(body.isEmpty() ? request : request + " " + body);
        Answer answer = answers.getOrDefault(request, new Answer(404, "{}"));
        byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Test
    void readsStatusOfEmptyNode() {
        answers.put("GET /api/v1/admin/status", new Answer(200, """
            {"state":"waiting","member_id":"%s","name":"demo-0","cluster_id":null,"ready":false,
             "applied_index":"0","members":[],"version":"1.0.0"}\
            """.formatted(A)));
        assertThat(admin.statuses(List.of(HOST))).hasEntrySatisfying(HOST, status -> {
            assertThat(status.memberId()).isEqualTo(A);
            assertThat(status.clusterId()).isNull();
            assertThat(status.featureLevel()).isZero();
        });
    }

    @Test
    void aBodyThatStallsEndsAtTheDeadline() {
        server.createContext("/api", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        int port = server.getAddress().getPort();
        NodeAdmin impatient = new HttpNodeAdmin(Duration.ofMillis(200), port, port);

        assertThat(impatient.statuses(List.of(HOST))).isEmpty();
        assertThat(impatient.transferLeader(HOST, A)).asString().contains("no answer", "Timeout");
    }

    @Test
    void writesAClassAsItReadsIt() throws IOException {
        String fields = """
            "name":"a","users":["u"],"roles":["r"],"prefixes":["p"],"prefixes_base64":["/w=="],"weight":7,
            "max_requests_per_second":"8","max_bytes_per_second":"9"
            """;
        answers.put("GET /api/v1/admin/classes", new Answer(200, "{\"classes\":[{" + fields + "}]}"));
        String put = "PUT /api/v1/admin/classes/a";
        answers.put(put, new Answer(200, "{}"));

        assertThat(admin.setClass(HOST, admin.classes(HOST).orElseThrow().getFirst())
                        .done())
                .isTrue();

        ObjectMapper json = new ObjectMapper();
        assertThat(json.readTree(requests.getLast().substring(put.length())))
                .isEqualTo(json.readTree("{" + fields + "}"));
    }

    @Test
    void omitsNodesThatDoNotAnswer() {
        assertThat(admin.statuses(List.of(HOST))).isEmpty();
        server.stop(0);
        assertThat(admin.statuses(List.of(HOST))).isEmpty();
        assertThat(admin.confirmed(HOST)).isEmpty();
    }

    @Test
    void readsConfiguration() {
        answers.put("GET /api/v1/cluster?confirmed=true", new Answer(200, cluster()));
        Cluster report = admin.confirmed(HOST).orElseThrow();
        assertThat(report.leader()).isEqualTo(new Cluster.Leader(A, "demo-0"));
        assertThat(report.configuration()).isEqualTo(CONFIGURATION);
    }

    /** Another program may have the address of a pod. Its answer must not look like an empty disk. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[]",
                "<html>",
                "{\"member_id\":7}",
                "{\"member_id\":\"a\",\"cluster_id\":\"c\",\"members\":[{}]}"
            })
    void ignoresAnswersOfOtherPrograms(String body) {
        answers.put("GET /api/v1/admin/status", new Answer(200, body));
        answers.put("GET /api/v1/cluster?confirmed=true", new Answer(200, body));
        assertThat(admin.statuses(List.of(HOST))).isEmpty();
        assertThat(admin.confirmed(HOST)).isEmpty();
    }

    @Test
    void sendsEachRequestOnce() {
        Answer unavailable = new Answer(503, "{\"code\":\"no_leader\",\"detail\":\"wait\",\"outcome\":\"none\"}");
        answers.put("GET /api/v1/cluster?confirmed=true", unavailable);
        answers.put("PUT /api/v1/cluster/leader", unavailable);
        assertThat(admin.confirmed(HOST)).isEmpty();
        assertThat(admin.transferLeader(HOST, B)).isEqualTo(Reply.rejected("no_leader: wait"));
        assertThat(requests).hasSize(2);
    }

    @Test
    void namesTheStatusOfAnErrorWithoutACode() {
        assertThat(admin.transferLeader(HOST, B).text()).isEqualTo("status 404: ");
        answers.put("PUT /api/v1/cluster/leader", new Answer(502, "<html>"));
        assertThat(admin.transferLeader(HOST, B).text()).isEqualTo("status 502");
    }

    @Test
    void revokesPermissionsAsItReadsThem() {
        String role = "/api/v1/auth/roles/a%20b%2Fc";
        answers.put("GET /api/v1/auth", new Answer(200, "{\"enabled\":true}"));
        answers.put("GET /api/v1/auth/users", new Answer(200, "{\"users\":[]}"));
        answers.put("GET /api/v1/auth/roles", new Answer(200, "{\"roles\":[\"a b/c\"]}"));
        assertThat(admin.users().read(HOST)).as("a table that lacks a role").isEmpty();
        answers.put("GET " + role, new Answer(200, """
            {"permissions":[{"access":"read","key":"a&b"},{"access":"read","start":"\\u0000"},
             {"access":"write","start":"x","end_base64":"/w=="}]}
            """));
        Set<Permission> held = admin.users().read(HOST).orElseThrow().roles().getOrDefault("a b/c", Set.of());
        assertThat(held).contains(KeyAccess.ofKey("read", "a&b"), KeyAccess.ofPrefix("read", ""));

        requests.clear();
        held.forEach(permission -> admin.users().change(HOST, new NodeUsers.UserChange.Revoke("a b/c", permission)));
        String revoke = "DELETE " + role + "/permissions?";
        assertThat(requests)
                .containsExactlyInAnyOrder(revoke + "key=a%26b", revoke + "start=%00", revoke + "start=x&end=%FF");
    }

    private static String cluster() {
        return """
            {"cluster_id":"00000000000000ff","member_id":"%s","leader":{"member_id":"%s","name":"demo-0"},
             "config_epoch":"7","config_committed":true,"removed":["00000000000000cc"],"members":[
              {"member_id":"%s","name":"demo-0","role":"voter"},
              {"member_id":"%s","name":"demo-1","role":"learner","progress":{"connected":true,"lag":"12"}},
              {"member_id":"00000000000000dd","name":"demo-2","role":"voter","progress":{"connected":true,"lag":"5000"}}]}\
            """.formatted(A, A, A, B);
    }

    @Test
    void sendsExpectedEpochWithChanges() {
        answers.put("POST /api/v1/cluster/members?expected_epoch=7", new Answer(201, "{}"));
        answers.put("POST /api/v1/cluster/members/" + B + "/promote?expected_epoch=8", new Answer(200, "{}"));
        answers.put("PUT /api/v1/cluster/leader", new Answer(200, "{}"));
        assertThat(admin.addLearner(HOST, 7, new NewMember(B, "demo-1", "h:3000", "h:4000", "h:5000")))
                .isEqualTo(Reply.DONE);
        assertThat(admin.promote(HOST, 8, B)).isEqualTo(Reply.DONE);
        assertThat(admin.transferLeader(HOST, B)).isEqualTo(Reply.DONE);
        assertThat(requests)
                .anyMatch(request -> request.startsWith("POST /api/v1/cluster/members?expected_epoch=7 {")
                        && request.contains("\"peer_address\":\"h:3000\"")
                        && request.contains("\"http_address\":\"h:4000\"")
                        && request.contains("\"grpc_address\":\"h:5000\"")
                        && request.contains("\"member_id\":\"" + B + "\""));
    }

    @Test
    void distinguishesWrongPasswordFromOtherErrors() {
        String login = "POST /api/v1/auth/login";
        answers.put(login, new Answer(200, "{}"));
        assertThat(admin.users().accepts(HOST, "alice", "a")).hasValue(true);
        answers.put(login, new Answer(401, "{\"code\":\"login_failed\",\"detail\":\"wrong password\"}"));
        assertThat(admin.users().accepts(HOST, "alice", "a")).hasValue(false);
        answers.put(login, new Answer(503, "{\"code\":\"no_leader\",\"detail\":\"there is no leader\"}"));
        assertThat(admin.users().accepts(HOST, "alice", "a")).isEmpty();
    }

    @Test
    void returnsErrorMessageOfNode() {
        answers.put(
                "DELETE /api/v1/cluster/members/" + B + "?expected_epoch=7",
                new Answer(409, "{\"code\":\"epoch_mismatch\",\"detail\":\"the configuration has epoch 9\"}"));
        Reply reply = admin.remove(HOST, 7, B);
        assertThat(reply.done()).isFalse();
        assertThat(reply.text()).isEqualTo("epoch_mismatch: the configuration has epoch 9");
    }

    @Test
    void readsReportOfArchiver() {
        assertThat(admin.archiver(HOST.host())).isEmpty();
        answers.put("GET /status", new Answer(200, "{\"gaps\":0,\"error\":\"no bucket\"}"));
        assertThat(admin.archiver(HOST.host())).contains(Answers.emptyArchive("no bucket"));
        String window = """
            {"cluster_id":"%s","earliest_time":"1970-01-01T00:00:00Z","latest_time":"%s","gaps":1,"bytes":"123"}
            """;
        answers.put("GET /status", new Answer(200, window.formatted(A, "1970-01-01T00:00:01.500Z")));
        assertThat(admin.archiver(HOST.host()))
                .contains(Answers.archive(A, Instant.EPOCH, Instant.ofEpochMilli(1500), 1, 123, null));
        answers.put("GET /status", new Answer(200, window.formatted(A, "soon")));
        assertThat(admin.archiver(HOST.host())).isEmpty();
    }
}
