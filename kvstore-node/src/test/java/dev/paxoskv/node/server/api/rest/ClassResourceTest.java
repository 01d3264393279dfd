package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Classes over REST and on the command line. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ClassResourceTest extends HttpTestBase {
    private static final String CLASSES = "/api/v1/admin/classes";

    @BeforeEach
    void upgrade() {
        store.featureLevel(FeatureLevel.CLASSES.number());
    }

    private Response set(String name, String body) {
        return request().contentType("application/json").body(body).put(CLASSES + "/" + name);
    }

    private static String paxoskv(String command) {
        CommandLineRun run = CommandLineRun.of((command + " --endpoints " + serverUrl()).split(" ", -1));
        return run.text().replaceAll(" +", " ") + run.errors();
    }

    @Test
    void aListedClassCanBeSetAgain() {
        String rule = """
            {"name":"a","users":["zoë"],"roles":["r"],"prefixes":["","p/"],"prefixes_base64":["/w=="],\
            "weight":7,"max_requests_per_second":"8","max_bytes_per_second":"9"}""";
        set("a", rule).then().statusCode(200);
        assertThat(request().get(CLASSES).asString()).isEqualTo("{\"classes\":[" + rule + "]}");
        request().delete(CLASSES + "/a").then().statusCode(200);
        assertProblem(request().delete(CLASSES + "/a"), 404, "class_not_found");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Team       | {"users":["u"]}                                      | invalid_class | lowercase letters
        default    | {"users":["u"]}                                      | invalid_class | choose another
        a          | {}                                                   | invalid_class | a user, a role or a prefix
        a          | {"users":[""]}                                       | invalid_class | name of a user or role
        a          | {"users":["u"],"weight":0}                           | invalid_class | from 1 to 1000 (got 0)
        a          | {"users":["u"],"weight":4294967297}                  | invalid_class | from 1 to 1000
        a          | {"users":["u"],"max_bytes_per_second":1000000000001} | invalid_class | (got 1000000000001)
        a          | {"users":["u"],"name":"b"}                           | invalid_class | another name
        a          | {"users":["u"],"max_requests_per_second":0.5}        | bad_request   | max_requests_per_second 0.5
        a          | {"users":"u"}                                        | bad_request   | array of strings
        a          | {"prefix":"p"}                                       | bad_request   | unknown field prefix
        a          | ''                                                   | bad_request   | JSON object
        a?weight=1 | {"users":["u"]}                                      | bad_request   | weight
        """)
    void anInvalidClassIsRejectedWithItsCause(String name, String body, String code, String cause) {
        Response answer = set(name, body);
        assertProblem(answer, 400, code);
        assertThat(answer.jsonPath().getString("detail")).contains(cause);
    }

    @Test
    void anotherMethodIsRejectedWithAdvice() {
        assertThat(assertProblem(request().get(CLASSES + "/a"), 405, "method_not_allowed")
                        .getString("detail"))
                .isEqualTo("GET is not allowed; /q/openapi lists the methods of each path");
    }

    @Test
    void aClassOverItsLimitLocksOutNoBackupOrProbe() {
        set("all", "{\"prefixes\":[\"\"],\"max_bytes_per_second\":1}").then().statusCode(200);
        request().body("x".repeat(10_000)).put("/api/v1/kv/debt").then().statusCode(201);

        request().get("/api/v1/kv/health").then().statusCode(404);
        for (String path : new String[] {"admin/snapshot", "admin/log", "usage/sizes"}) {
            request().get("/api/v1/" + path).then().statusCode(200);
        }
        request().delete(CLASSES + "/all").then().statusCode(200);
    }

    @Test
    void aClassWaitsForItsFeatureLevel() {
        assertProblem(request().delete(CLASSES + "/a"), 404, "class_not_found");
        assertThat(cluster.requests()).isEmpty();

        store.featureLevel(FeatureLevel.STAMPS.number()); // it does not follow the level of the cluster
        assertProblem(set("a", "{\"users\":[\"u\"]}"), 503, "classes_unavailable");
        assertThat(cluster.requests()).containsExactly("1 RaiseFeatures");
    }

    @Test
    void commandsChangeClasses() {
        paxoskv("class set batch --for-user a --for-user b --for-role r --max-bytes-per-second 1MB");
        paxoskv("class preset kubernetes --prefix k8s/");
        assertThat(paxoskv("class list").lines().skip(1))
                .containsExactly(
                        "batch 10 - 1000000 'a' 'b' 'r' -",
                        "kubernetes-events 1 - - - - '/k8s/events/'",
                        "kubernetes-leases 100 - - - - '/k8s/leases/' '/k8s/masterleases/'");
        assertThat(paxoskv("class set batch --weight 5")).contains("a user, a role or a prefix");
        paxoskv("class remove batch");
        assertThat(paxoskv("class list")).doesNotContain("batch");
    }
}
