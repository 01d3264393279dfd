package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Quotas over REST and on the command line. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class QuotaResourceTest extends HttpTestBase {
    private static final String QUOTAS = "/api/v1/admin/quotas";

    @Test
    void aQuotaLimitsTheKeysWithItsPrefix() {
        put("app/a", "12345");
        request().put(QUOTAS + "?prefix=app/&max_keys=1").then().statusCode(200);
        assertProblem(request().body("x").put("/api/v1/kv/app/b"), 507, "quota_exceeded");
        request().body("x").put("/api/v1/kv/app/a").then().statusCode(200);
        assertThat(request().get(QUOTAS).asString())
                .isEqualTo("{\"quotas\":[{\"prefix\":\"app/\",\"max_keys\":\"1\",\"max_bytes\":\"0\",\"keys\":\"1\","
                        + "\"bytes\":\"6\",\"in_force\":true}]}");
        request().delete(QUOTAS + "?prefix=app/").then().statusCode(200);
        request().body("x").put("/api/v1/kv/app/b").then().statusCode(201);
    }

    @Test
    void invalidChangesAreRejected() {
        assertProblem(request().put(QUOTAS + "?max_keys=1"), 400, "bad_request");
        assertProblem(request().put(QUOTAS + "?prefix=a"), 400, "invalid_quota");
        assertProblem(request().put(QUOTAS + "?prefix=a&max_keys=-1"), 400, "bad_request");
        assertProblem(request().put(QUOTAS + "?prefix=a&keys=1"), 400, "bad_request");
        assertProblem(request().delete(QUOTAS + "?prefix=a"), 404, "quota_not_found");
    }

    private static CommandLineRun paxoskv(String... arguments) {
        String[] all = Arrays.copyOf(arguments, arguments.length + 2);
        all[arguments.length] = "--endpoints";
        all[arguments.length + 1] = serverUrl();
        return CommandLineRun.of(all);
    }

    @Test
    void commandsChangeQuotas() {
        put("app/a", "12345");
        assertThat(paxoskv("quota", "set", "app/", "--max-keys", "1", "--max-bytes", "1000")
                        .exitCode())
                .isZero();
        assertThat(paxoskv("quota", "list").text()).contains("'app/'  1     1         10     1000       yes");
        assertThat(paxoskv("put", "app/b", "x").exitCode()).isNotZero();
        assertThat(paxoskv("quota", "remove", "app/").exitCode()).isZero();
        assertThat(paxoskv("put", "app/b", "x").exitCode()).isZero();
    }
}
