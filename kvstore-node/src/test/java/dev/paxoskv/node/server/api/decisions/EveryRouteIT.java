package dev.paxoskv.node.server.api.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.grpc.Grpc;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the requests of {@code decisions.txt} to the packaged program, as root and with TLS, because a native executable
 * shows only at run time what its build has left out. {@link DecisionsTest} checks that each route and method has a row. A
 * build takes long, so this test continues after a failure and reports all of them.
 */
@Tag("full")
@Timeout(1200)
class EveryRouteIT {
    /** These rows need a second node, and this order. They stand for the other rows of their routes. */
    private static final List<String> LIFE_OF_A_MEMBER = List.of(
            "add a member",
            "read a member",
            "move a member",
            "promote a member",
            "transfer the leadership",
            "demote a member",
            "remove a member");

    private static final String NEEDS_LAGGING_NODE = "stale get";
    private static final String NEEDS_NO_UNDO_HISTORY = "diff from a compacted revision";
    private static final Duration CHANGE_LIMIT = Duration.ofMinutes(1);
    private static final Path CONSOLE = Path.of("target", "classes", "console");

    private final List<String> failures = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void allRoutesAnswer() throws Exception {
        List<Row> rows = Row.all();
        List<Row> life = LIFE_OF_A_MEMBER.stream()
                .map(name -> rows.stream()
                        .filter(row -> row.name().equals(name))
                        .findAny()
                        .orElseThrow())
                .toList();
        List<Row> others = rows.stream()
                .filter(row -> !row.name().equals(NEEDS_LAGGING_NODE))
                .filter(row -> !row.name().equals(NEEDS_NO_UNDO_HISTORY))
                .filter(row -> life.stream().noneMatch(step -> haveOneRoute(step, row)))
                .toList();
        try (Member node = TestCluster.startTlsNode(directory, "n1");
                Door rest = new RestDoor(HttpNode.newTlsClient(), node.http().url());
                Door gateway =
                        new GatewayDoor(HttpNode.newTlsClient(), node.grpc().url());
                Door grpc = grpc(node)) {
            List<Door> doors = List.of(rest, gateway, grpc);
            RemoteScene scene = new RemoteScene(rest);
            try {
                readFiles(node);
                scene.setUp();
                for (Row row : others) {
                    sendThrough(doors, row, scene);
                }
                for (Door door : doors) {
                    changeMembers(door, life, scene, node);
                }
            } catch (IOException | RuntimeException broken) {
                failures.add("the test cannot continue: " + broken);
            }
            failures.addAll(node.process().missingParts());
        }
        assertThat(String.join("\n", failures)).isEmpty();
    }

    private static boolean haveOneRoute(Row first, Row second) {
        return second.etcd().method().equals(Row.NONE)
                ? route(first.rest()).equals(route(second.rest()))
                : first.etcd().method().equals(second.etcd().method());
    }

    private static String route(Row.Rest request) {
        return request.method() + request.target().replaceAll("\\d|\\?.*", "");
    }

    private void sendThrough(List<Door> doors, Row row, RemoteScene scene) throws Exception {
        boolean changes =
                !row.rest().method().equals("GET") && Caller.ROOT.expected(row).equals(Door.OK);
        for (Door door : doors) {
            failures.addAll(send(door, row, scene::withRevisions));
            if (changes && door.serves(row)) {
                scene.restoreAfter(row);
            }
        }
    }

    /** A change is rejected until the one before it is complete, and the learner has caught up. */
    private void changeMembers(Door door, List<Row> life, RemoteScene scene, Member first) throws Exception {
        try (Member second = TestCluster.startTlsNode(
                directory, name(door), "--join", "--seeds=" + first.ports().peerAddress())) {
            String id = second.http()
                    .ask("/api/v1/admin/status")
                    .required("member_id")
                    .asText();
            for (Row row : life) {
                long end = System.nanoTime() + CHANGE_LIMIT.toNanos();
                List<String> failure;
                do {
                    Await.nextCheck();
                    JsonNode epoch = scene.read("GET /cluster/members").path("config_epoch");
                    failure = send(door, row, text -> withMember(text, second, id, epoch.asText()));
                } while (!failure.isEmpty() && first.process().missingParts().isEmpty() && System.nanoTime() < end);
                failures.addAll(failure);
            }
            failures.addAll(second.process().missingParts());
            // on a slow machine, REST answers a removal while the other one of two voters still needs this node
            long end = System.nanoTime() + CHANGE_LIMIT.toNanos();
            while (!scene.read("GET /cluster").path("config_committed").asBoolean() && System.nanoTime() < end) {
                Await.nextCheck();
            }
        }
    }

    private static String withMember(String text, Member node, String id, String epoch) {
        return text.replace("members/2", "members/" + id)
                .replace("\"2\"", '"' + id + '"')
                .replace("ID\":2", "ID\":\"" + Long.toUnsignedString(Long.parseUnsignedLong(id, 16)) + '"')
                .replace("expected_epoch=3", "expected_epoch=" + epoch)
                .replace("http://", "https://")
                .replace("h3:3000", node.ports().peerAddress())
                .replace("h4:3000", "localhost:" + node.ports().peer());
    }

    /** Returns the failure, if there is one. */
    private static List<String> send(Door door, Row row, UnaryOperator<String> adapt) throws Exception {
        if (!door.serves(row)) {
            return List.of();
        }
        Row.Etcd etcd = new Row.Etcd(
                row.etcd().method(), row.etcd().path(), adapt.apply(row.etcd().json()));
        Row.Rest rest = new Row.Rest(
                row.rest().method(),
                adapt.apply(row.rest().target()),
                adapt.apply(row.rest().body()));
        String expected = Caller.ROOT.expected(row);
        String failure = name(door) + ", " + row.name() + ": expected " + expected + ", got ";
        try {
            Door.Answer answer = door.send(new Row(row.name(), etcd, rest, "", "", List.of()), "");
            String body = answer.body().toString();
            // Jackson writes {} for a class whose members it cannot see
            boolean complete = body.contains(row.shown()) && !(door instanceof RestDoor && body.equals("{}"));
            boolean decided = expected.equals(Row.NONE)
                    ? !answer.decision().equals(Door.OK)
                    : answer.decision().equals(expected);
            return decided && complete ? List.of() : List.of(failure + answer);
        } catch (IOException | RuntimeException broken) {
            return List.of(failure + broken);
        }
    }

    /** The routes that are not part of the API, and each file of the console. */
    private void readFiles(Member node) throws IOException {
        read(node, node.http().url() + "/q/openapi", "/api/v1/txn");
        read(node, node.http().url() + "/q/openapi.json", "\"/api/v1/txn\"");
        read(node, node.http().url() + "/q/swagger-ui/", "swagger-ui-bundle.js");
        read(node, node.http().url() + "/q/swagger-ui/swagger-ui-bundle.js", "SwaggerUIBundle");
        for (String probe : List.of("", "/live", "/ready", "/started")) {
            read(node, node.http().url() + "/q/health" + probe, "UP");
        }
        for (String metric : List.of("paxoskv_leases", "jvm_memory_used_bytes", "process_files_open_files")) {
            read(node, node.http().url() + "/q/metrics", metric);
            read(node, node.grpc().url() + "/metrics", metric);
        }
        read(node, node.grpc().url() + "/health", "true");
        read(node, node.grpc().url() + "/version", "etcdserver");
        try (Stream<Path> files = Files.walk(CONSOLE)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(html|js|css|svg)"))
                    .toList()) {
                read(node, node.http().url() + "/ui/" + CONSOLE.relativize(file), Files.readString(file));
            }
        }
    }

    private void read(Member node, String url, String part) {
        HttpResponse<String> response =
                node.http().send(HttpRequest.newBuilder(URI.create(url)).timeout(TestCluster.PATIENCE));
        if (response.statusCode() != 200 || !response.body().contains(part)) {
            failures.add(
                    "%s: expected %.40s, got %d %.200s".formatted(url, part, response.statusCode(), response.body()));
        }
    }

    private static String name(Door door) {
        return door.getClass().getSimpleName();
    }

    private static Door grpc(Member node) throws IOException {
        TestCertificates root = TestCertificates.ROOT;
        var credentials = TlsChannelCredentials.newBuilder()
                .trustManager(root.authority().toFile())
                .keyManager(root.certificate().toFile(), root.key().toFile())
                .build();
        return new GrpcDoor(Grpc.newChannelBuilderForAddress(
                        node.ports().host(), node.ports().grpc(), credentials)
                .build());
    }
}
