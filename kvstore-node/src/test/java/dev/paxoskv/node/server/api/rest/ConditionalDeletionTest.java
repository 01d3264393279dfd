package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The deletion of a range whose keys the client has seen at a revision. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ConditionalDeletionTest extends HttpTestBase {
    private static final String DELETE = "/api/v1/kv?prefix=app/&if_none_created_after=";

    @Test
    void aNewerKeyStopsIt() {
        put("app/a", "revision 2");
        put("app/b", "revision 3");

        assertProblem(request().delete(DELETE + 2), 412, "precondition_failed");

        assertThat(request().get("/api/v1/kv?count_only").asString()).isEqualTo("{\"revision\":\"3\",\"count\":2}");
    }

    @Test
    void newerValuesAndKeysOutsideTheRangeDoNot() {
        put("app/a", "revision 2");
        put("app/a", "revision 3");
        put("app0", "revision 4");

        assertThat(request().delete(DELETE + 2).asString()).isEqualTo("{\"deleted\":1,\"revision\":\"5\"}");
        assertThat(request().delete(DELETE + 2).asString()).isEqualTo("{\"deleted\":0,\"revision\":\"5\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "x"})
    void anInvalidRevisionDeletesNothing(String revision) {
        put("app/a", "kept");

        assertProblem(request().delete(DELETE + revision), 400, "bad_request");

        assertThat(request().get("/api/v1/kv/app/a").asString()).isEqualTo("kept");
    }
}
