package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.kubernetes.Examples;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.api.rest.openapi.Document;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Kubernetes objects in the route {@code /decode}, and in the commands with {@code --decode}. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class DecodeTest extends HttpTestBase {
    private static final String DECODE = "/api/v1/decode";

    private static JsonObject body(byte[]... values) {
        return JsonObject.of(
                "items",
                new JsonArray(Stream.of(values)
                        .map(value -> JsonObject.of(
                                "value_base64", Base64.getEncoder().encodeToString(value)))
                        .toList()));
    }

    private static Response post(JsonObject body) {
        return jsonRequest().body(body.encode()).post(DECODE);
    }

    private void store(String key, byte[] value) {
        store.write(Put.of(key.getBytes(UTF_8), value)).join();
    }

    private static CommandLineRun paxoskv(String command) {
        return CommandLineRun.of((command + " --endpoints " + serverUrl()).split(" ", -1));
    }

    private static String done(String command) {
        CommandLineRun run = paxoskv(command);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    @Test
    void theRouteAnswersAsTheManualShows() {
        Document document = new Document();
        String route = "POST " + DECODE;

        assertThat(json(post(new JsonObject(document.exampleRequest(route).toString()))))
                .isEqualTo(new JsonObject(document.exampleAnswer(route).toString()));
    }

    @Test
    void theRouteHidesSecretsUntilItIsAsked() {
        JsonObject both = body(Examples.secret("old"), Examples.secret("hunter2"));

        assertThat(json(post(both)).encode())
                .contains("password: (hidden, changed)", "\"hidden\":true")
                .doesNotContain("hunter2", Examples.base64("hunter2"));
        assertThat(json(post(both.put("show_secrets", true))).encode()).contains(Examples.base64("hunter2"));
    }

    @Test
    void theRouteLimitsItsRequests() {
        byte[] largest = new byte[RequestSize.DEFAULT.bytes()];

        assertThat(json(post(body(largest))).encode()).isEqualTo("{\"items\":[{}]}");
        assertProblem(post(body(largest, largest, largest)), 413, "too_large");
        assertProblem(post(body()), 400, "bad_request");
        assertProblem(post(body(new byte[1], new byte[1], new byte[1])), 400, "bad_request");
    }

    @Test
    void theRouteNeedsALoginButNoPermission() {
        for (String user : List.of("root", "alice")) {
            json(jsonRequest()
                    .body(JsonObject.of("name", user, "password", "secret").encode())
                    .post("/api/v1/auth/users"));
        }
        json(jsonRequest().put("/api/v1/auth/users/root/roles/root"));
        json(jsonRequest().post("/api/v1/auth/enable"));
        JsonObject body = body(Examples.deployment(3));

        assertThat(post(body).statusCode()).isEqualTo(401);
        assertThat(json(jsonRequest()
                                .header("Authorization", "Basic " + Examples.base64("alice:secret"))
                                .body(body.encode())
                                .post(DECODE))
                        .encode())
                .contains("replicas: 3");
    }

    @Test
    void commandsDecodeOnlyOnRequest() {
        store("k", Examples.deployment(3));

        assertThat(paxoskv("get k").output()).isEqualTo(Examples.deployment(3));
        assertThat(done("history k")).startsWith("2\t").hasLineCount(1);
        assertThat(done("get k --decode"))
                .startsWith("apiVersion: apps/v1\nkind: Deployment\n")
                .contains("  replicas: 3\n");
        assertThat(paxoskv("get k --decode -o raw").exitCode()).isEqualTo(ExitCode.USAGE);
        JsonObject json = new JsonObject(done("get k --decode -o json"));
        assertThat(json.fieldNames()).contains("key", "mod_revision").doesNotContain("value", "value_base64");
        assertThat(json.getJsonObject("object").getString("kind")).isEqualTo("Deployment");
    }

    @Test
    void listsAreStreamsOfDocuments() {
        put("a", "plain");
        put("b", "k8s:enc:aescbc:v1:first:data");

        assertThat(done("get --prefix a --decode")).isEqualTo("---\n# a\nplain\n");
        assertThat(done("get b --decode -o json")).contains("\"not_decoded\":\"the API server has encrypted");
        done("del a");
        assertThat(done("history a --decode")).isEqualTo("---\n# 4\t\\deleted\n---\n# 2\nplain\n");
    }

    @Test
    void diffShowsTheChangedLines() {
        store("web", Examples.deployment(3));
        store("web", Examples.deployment(0));

        assertThat(done("diff --from 2 --decode"))
                .startsWith("changed\tweb\n@@ ")
                .contains("\n spec:\n-  replicas: 3\n+  replicas: 0\n")
                .doesNotContain("apiVersion");
        assertThat(done("diff --from 1 --decode")).startsWith("created\tweb\n+apiVersion: apps/v1\n");
        done("del web");
        assertThat(done("diff --from 2 --decode")).startsWith("deleted\tweb\n-apiVersion: apps/v1\n");
    }

    @Test
    void noCommandOrFormatRevealsASecretUnasked() {
        store("db", Examples.secret("hunter1"));
        store("db", Examples.secret("hunter2"));

        for (String command : List.of("get db", "get --prefix d", "history db", "diff --from 2")) {
            for (String format : List.of("table", "wide", "json", "yaml")) {
                assertThat(done(command + " --decode -o " + format))
                        .contains("(hidden")
                        .doesNotContain("hunter", Examples.base64("hunter"), "base64");
                assertThat(done(command + " --show-secrets -o " + format)).contains(Examples.base64("hunter2"));
            }
        }
        assertThat(done("diff --from 2 --decode"))
                .contains("-  password: (hidden)\n+  password: (hidden, changed)\n   user: (hidden)\n");
    }
}
