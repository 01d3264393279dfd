package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.replica.NodeStatus;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that every route rejects requests from web pages of other sites, and accepts those of programs. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class CrossSiteTest extends HttpTestBase {

    private static final String[] ROUTES = {
        "POST /kvstore/a?token=2", "PUT /api/v1/kv/a", "POST /api/v1/cluster/members", "GET /api/v1/snapshot",
        "GET /q/metrics", "GET /q/health/ready", "GET /health", "GET /none"
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://evil.example",
                "Origin: null",
                "Origin: http://localhost:3000",
                "Origin: https://localhost:4000",
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site"
            })
    void aPageOfAnotherSiteIsRejectedOnEveryRoute(String header) {
        for (String route : ROUTES) {
            Response answer = ask(route, "Host: localhost", header);
            assertThat(answer.statusCode()).as(route).isEqualTo(403);
            assertThat(answer.asString()).contains("\"cross_site_request\"", "\"outcome\":\"none\"");
        }
        assertThat(request().get("/kvstore_next").asString()).isEqualTo("2");
    }

    @Test
    void anUnknownHostIsRejectedOnEveryRoute() {
        for (String route : ROUTES) {
            Response answer = ask(route, "Host: evil.example:4000");
            assertThat(answer.statusCode()).as(route).isEqualTo(421);
            assertThat(answer.asString()).contains("\"unknown_host\"", "evil.example", "paxoskv.allowed-hosts");
        }
        assertThat(ask("GET /health", "Host: a b").statusCode()).isEqualTo(400);
    }

    @Test
    void aNameThatIsOnlyForEtcdsClientsGetsNoDataWithoutTlsOrALogin() {
        String host = "Host: etcd.example.org:2379";
        for (String route : List.of("GET /api/v1/kv/a", "GET /api/v1/snapshot", "GET /kvstore_next")) {
            Response answer = ask(route, host);
            assertThat(answer.statusCode()).as(route).isEqualTo(421);
            assertThat(answer.asString()).contains("paxoskv.rest-allowed-hosts");
        }
        assertThat(ask("GET /version", host).statusCode()).isEqualTo(200);

        store.state(NodeStatus.State.STARTING);
        assertThat(ask("GET /api/v1/kv/a", host).statusCode()).isEqualTo(503);
        store.state(NodeStatus.State.SERVING);

        jsonRequest().body("{\"name\":\"root\",\"password\":\"secret\"}").post("/api/v1/auth/users");
        jsonRequest().put("/api/v1/auth/users/root/roles/root");
        jsonRequest().post("/api/v1/auth/enable").then().statusCode(200);
        assertThat(ask("GET /kvstore_next", host).statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:4000, Origin: http://localhost:4000",
        "LOCALHOST, Origin: http://localhost",
        "kv.example.org, Origin: https://kv.example.org",
        "kv.example.org:443, Origin: https://kv.example.org",
        "kv.example.net, Origin: https://kv.example.net",
        "[::1]:4000, Origin: http://[::1]:4000",
        "10.0.0.1:4000, Sec-Fetch-Site: same-origin",
        "demo.shop.svc:4000, Sec-Fetch-Site: none",
        "demo:4000, Accept: */*"
    })
    void thisNodesOwnPagesAndProgramsAreServed(String host, String header) {
        assertThat(ask("GET /kvstore_next", "Host: " + host, header).asString()).isEqualTo("2");
    }

    @Test
    void aLinkToThisNodeCanBeFollowedButNotEmbedded() {
        String[] link = {
            "Host: localhost", "Sec-Fetch-Site: cross-site", "Sec-Fetch-Mode: navigate", "Sec-Fetch-Dest: document"
        };
        assertThat(ask("GET /q/openapi", link).statusCode()).isEqualTo(200);
        assertThat(ask("POST /kvstore/a?token=2", link).statusCode()).isEqualTo(403);
        link[3] = "Sec-Fetch-Dest: iframe";
        assertThat(ask("GET /q/openapi", link).statusCode()).isEqualTo(403);
    }

    @Test
    void acceptsOnlyLocalHostNamesByDefault() {
        KnownHosts none = new KnownHosts(Set.of(), _ -> false);
        assertThat(Set.of("127.0.0.1", "::1", "localhost", "a.localhost", "n1", "demo.shop.svc.cluster.local"))
                .allMatch(none::contains);
        assertThat(Set.of("a.example", "127.0.0.1.a.example", "1.2.3.4.5", "svc.example", "localhost.example"))
                .noneMatch(none::contains);
        KnownHosts some = new KnownHosts(Set.of("A.example", "*.b.example"), "c.example"::equals);
        assertThat(Set.of("a.EXAMPLE", "x.b.example", "y.x.b.example", "C.example"))
                .allMatch(some::contains);
        assertThat(Set.of("x.a.example", "b.example", "xb.example")).noneMatch(some::contains);
        assertThat(new KnownHosts(Set.of("*"), _ -> false).contains("a.example"))
                .isTrue();
    }

    private static Response ask(String route, String... headers) {
        String head = route + " HTTP/1.1\r\nConnection: close\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
        return RawHttp.parse(raw().exchange(head.getBytes(ISO_8859_1), false), false);
    }
}
