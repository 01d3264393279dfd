package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

/** How the files of the console are served. The package {@code console} tests its pages. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ConsoleFilesTest extends HttpTestBase {
    @Inject
    Vertx vertx;

    @Test
    void theRootLeadsToAPageWithAStrictPolicy() {
        assertThat(raw().get("/").header("Location")).isEqualTo("ui/");
        assertThat(raw().get("/ui").statusCode()).isEqualTo(302);

        Response page = raw().get("/ui/");

        assertThat(page.asString()).contains("<kv-app>");
        assertThat(page.header("Content-Security-Policy"))
                .contains("default-src 'none'", "frame-ancestors 'none'", "script-src 'self' 'sha256-")
                .doesNotContain("unsafe");
        assertThat(raw().get("/ui/", "If-None-Match: " + page.header("ETag")).statusCode())
                .isEqualTo(304);
        assertThat(raw().send("HEAD", "/ui/shell/app.js", "").header("Content-Type"))
                .startsWith("text/javascript");
    }

    @Test
    void servesNoOtherFiles() {
        assertThat(raw().get("/ui/missing.js").statusCode()).isEqualTo(404);
        assertThat(raw().get("/ui/../application.properties").statusCode()).isEqualTo(404);
        assertThat(raw().send("POST", "/ui/", "").statusCode()).isEqualTo(404);
    }

    @Test
    void onlyItsFilesNeedNoLogin() {
        jsonRequest().body("{\"name\":\"root\",\"password\":\"secret\"}").post("/api/v1/auth/users");
        jsonRequest().put("/api/v1/auth/users/root/roles/root");
        jsonRequest().post("/api/v1/auth/enable").then().statusCode(200);

        assertThat(raw().get("/ui/shell/app.js").statusCode()).isEqualTo(200);
        assertThat(raw().get("/ui/../api/v1/kv").statusCode()).isEqualTo(401);
        assertThat(raw().get("/ui/%2e%2e/api/v1/kv/a.js").statusCode()).isEqualTo(401);
        assertThat(raw().get("/api/v1/kv", "X-Requested-With: fetch").header("WWW-Authenticate"))
                .as("a browser opens a dialog for Basic")
                .isEqualTo("Bearer");
    }

    @Test
    void hasNoRouteIfItIsTurnedOff() {
        Router router = Router.router(vertx);

        new ConsoleFiles(false).register(router);

        assertThat(router.getRoutes()).isEmpty();
    }

    @Test
    void onlyItsFilesAreServedThroughAProxyThatChangesTheHost() {
        assertThat(raw().get("/ui/shell/app.js", "Origin: http://proxy.test").statusCode())
                .isEqualTo(200);
        assertThat(raw().get("/ui/../api/v1/kv", "Origin: http://proxy.test").statusCode())
                .isEqualTo(403);
    }
}
