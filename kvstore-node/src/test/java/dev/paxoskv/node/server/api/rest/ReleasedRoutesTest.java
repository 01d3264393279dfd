package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.released.Release;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The server knows each released route, parameter and request field. It may reject the values that this test sends. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ReleasedRoutesTest extends HttpTestBase {
    private static final List<String> UNKNOWN =
            List.of("path_not_found", "method_not_allowed", "unknown parameter", "unknown field");

    @Test
    void knowsTheNamesOfTheLatestRelease() throws IOException {
        List<String> unknown = new ArrayList<>(Release.LATEST.names("rest"));
        unknown.removeIf(line -> !isInRequest(line) || isKnown(line));
        // one of the routes reports a failing archiver, and other tests share the node
        request().delete("/api/v1/admin/archiver").then().statusCode(204);
        assertThat(unknown).isEmpty();
    }

    @Test
    void noticesUnknownNames() {
        assertThat(List.of(
                        "GET /api/v1/nothing",
                        "PATCH /api/v1/kv/{key}",
                        "DELETE /api/v1/cluster",
                        "GET /api/v1/kv query nothing",
                        "GET /api/v1/watch query nothing",
                        "POST /api/v1/txn request nothing string",
                        "POST /api/v1/cluster/members request nothing string"))
                .noneMatch(ReleasedRoutesTest::isKnown);
    }

    /** Selects routes, parameters, and the outermost fields of requests. */
    private static boolean isInRequest(String line) {
        return line.matches("[A-Z]+ \\S+( query \\w+| request \\w+( \\w+)?)?");
    }

    private static boolean isKnown(String line) {
        String[] words = line.split(" ", -1);
        String place = words.length > 2 ? words[2] : "";
        List<String> query = new ArrayList<>();
        if (words[1].endsWith("/watch")) {
            query.add("from_revision=invalid"); // a valid watch would not end
        }
        if (place.equals("query")) {
            query.add(words[3] + "=1");
        }
        Response answer = jsonRequest()
                .body(place.equals("request") ? "{\"" + words[3] + "\":\"1\"}" : "")
                .request(
                        words[0],
                        words[1].replaceAll("\\{\\w+}", "1") + (query.isEmpty() ? "" : "?" + String.join("&", query)));
        return UNKNOWN.stream().noneMatch(answer.asString()::contains);
    }
}
