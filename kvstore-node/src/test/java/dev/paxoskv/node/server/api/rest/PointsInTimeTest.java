package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.statemachine.command.Operation;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reads at a time, the times of revisions, and the route of the log. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class PointsInTimeTest extends HttpTestBase {

    private void at(String time) {
        store.dateWrites(Instant.parse("2026-03-01T" + time + "Z").toEpochMilli());
    }

    /** Writes the revisions 2 to 4. It is 10:45 afterwards. */
    private void writeColors() {
        at("10:40:00");
        put("color", "red");
        at("10:42:07.500");
        put("color", "blue");
        put("other", "x");
        at("10:45:00");
    }

    private static Response get(String target) {
        return request().get("/api/v1/" + target);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-03-01T10:42:07Z, 2, red",
        "2026-03-01T11:42:08%2B01:00, 4, blue",
        "-4m, 2, red",
        "-0s, 4, blue",
        "3, 3, blue"
    })
    void readsAtAPoint(String point, String revision, String value) {
        writeColors();

        assertThat(json(get("revision?at=" + point)).getString("revision")).isEqualTo(revision);
        assertThat(get("kv/color?at=" + point).asString()).isEqualTo(value);
        JsonObject list = json(get("kv?at=" + point));
        assertThat(list.getString("revision")).isEqualTo(revision);
        assertThat(list.getJsonArray("items").getJsonObject(0).getString("value"))
                .isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({
        "revision?at=-1h, 410, compacted, starts at 2026-03-01T10:40:00.001Z",
        "kv/color?at=0001-01-01T00:00:00Z, 410, compacted, before the history",
        "kv?at=2026-03-01T10:46:00Z, 400, future_time, the time of this node is 2026-03-01T10:45:00Z",
        "revision?at=99, 400, future_revision, the current one is 4",
        "kv/color?at=10:42, 400, bad_request, needs a date and a time zone",
        "kv?at=-1m&revision=2, 400, bad_request, either revision or at",
        "revision?at=, 400, bad_request, is not a point in time",
        "revision?at=0, 400, bad_request, the first one is 1",
        "revision?at=2026-02-30T10:00:00Z, 400, bad_request, not a valid date",
        "revision?at=-999999w, 400, bad_request, too long",
        "revision?at=-15000w, 410, compacted, before the history",
        "revision, 400, bad_request, at is missing",
        "admin/log?from=-1, 400, bad_request, from"
    })
    void rejectsPointsWithoutAState(String target, int status, String code, String detail) {
        writeColors();

        assertThat(assertProblem(get(target), status, code).getString("detail")).contains(detail);
    }

    @Test
    void aTimeBetweenTheWritesOfASecondHasNoState() {
        writeColors();
        at("10:45:00.100");
        put("color", "green");
        at("10:45:00.600");
        put("color", "wrong");

        for (String target : List.of("kv/color?at=", "revision?at=", "diff?from=")) {
            assertThat(assertProblem(get(target + "2026-03-01T10:45:00.400Z"), 409, "time_unknown")
                            .getString("detail"))
                    .contains("revision 4 for the state before them", "revision 6 for the state after them");
        }
        assertThat(get("kv/color?at=2026-03-01T10:45:00.100Z").asString()).isEqualTo("blue");
        assertThat(get("kv/color?at=2026-03-01T10:45:00.601Z").asString()).isEqualTo("wrong");
        assertThat(get("kv/color?at=-200ms").asString()).isEqualTo("blue");
        assertThat(get("kv/color?at=-0s").asString()).isEqualTo("wrong");
    }

    @Test
    void aCompactedTimeIsGone() {
        writeColors();
        store.write(new Operation.Compact(4)).join();

        assertProblem(get("kv/color?at=-4m"), 410, "compacted");
        assertThat(get("kv/color?at=-1m").asString()).isEqualTo("blue");
    }

    @Test
    void aClockThatWentBackGivesNoState() {
        writeColors();
        at("09:45:00");
        put("color", "green");
        at("10:46:00");

        assertProblem(get("kv/color?at=-30s"), 409, "time_unknown");
    }

    @Test
    void aClockThatJumpsAheadOnlyLosesTheSkippedHour() {
        writeColors();
        store.jumpClock(Instant.parse("2026-03-01T11:45:00Z").toEpochMilli());
        at("11:45:10");
        put("color", "green");
        at("11:46:00");

        assertProblem(get("kv/color?at=-5m"), 409, "time_unknown");
        assertProblem(get("kv/color?at=2026-03-01T11:00:00Z"), 409, "time_unknown");
        assertThat(get("kv/color?at=2026-03-01T10:41:00Z").asString()).isEqualTo("red");
        assertThat(get("kv/color?at=-10s").asString()).isEqualTo("green");
    }

    @Test
    void laterPagesKeepTheRevisionOfTheFirst() {
        writeColors();
        String cursor = json(get("kv?at=-1m&limit=1")).getString("cursor");
        put("other", "later");
        at("10:50:00");

        JsonObject page = json(get("kv?at=-1m&limit=1&cursor=" + cursor));

        assertThat(page.getJsonArray("items").getJsonObject(0).getString("value"))
                .isEqualTo("x");
    }

    @Test
    void aWriteTakesNoPoint() {
        writeColors();

        assertProblem(request().delete("/api/v1/kv/color?at=-4m"), 400, "bad_request");
        assertProblem(request().delete("/api/v1/kv?prefix=c&at=-4m"), 400, "bad_request");
        assertThat(get("kv/color").asString()).isEqualTo("blue");
    }

    @Test
    void aStoreWithoutTimesSaysSo() {
        put("color", "undated");
        at("10:45:00");

        assertThat(assertProblem(get("kv/color?at=-1m"), 409, "time_unknown").getString("detail"))
                .contains("feature level");
    }

    @Test
    void historyHasTimes() {
        put("color", "undated");
        writeColors();

        assertThat(json(get("history?key=color")).getJsonArray("items"))
                .extracting(item -> ((JsonObject) item).getString("time"))
                .containsExactly("2026-03-01T10:42:07Z", "2026-03-01T10:40:00Z", null);
        assertThat(json(get("revision?at=-1m")).getString("time")).isEqualTo("2026-03-01T10:42:07Z");
    }

    @Test
    void servesAPageOfTheLogAndKeepsIt() {
        writeColors();

        LogPage page = LogPage.decode(get("admin/log?from=3&keep=2").asByteArray());

        assertThat(page.fromSlot()).isEqualTo(3);
        assertThat(Instant.ofEpochMilli(page.millis())).isEqualTo("2026-03-01T10:45:00Z");
        assertThat(store.keptSlot()).isEqualTo(2);
        assertThat(LogPage.decode(get("admin/log?consistency=stale").asByteArray())
                        .millis())
                .isZero();
    }

    @Test
    void theLogAndTimesNeedALogin() {
        store.write(new Operation.AddUser("root", new byte[0])).join();
        store.write(new Operation.AddRole("root")).join();
        store.write(new Operation.GrantRole("root", "root")).join();
        store.write(new Operation.SwitchAuth(true)).join();

        assertProblem(get("admin/log?from=1&keep=1"), 401, "login_required");
        assertProblem(get("revision?at=1"), 401, "login_required");
        assertThat(store.keptSlot()).isZero();
    }
}
