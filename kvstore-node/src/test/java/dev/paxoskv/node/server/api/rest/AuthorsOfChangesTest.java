package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.specification.RequestSpecification;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Lists, undoes and erases changes by their author or their range, over REST and with the command line. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class AuthorsOfChangesTest extends HttpTestBase {
    private static final String AUTH = "/api/v1/auth";

    private static RequestSpecification as(String user) {
        return jsonRequest().auth().preemptive().basic(user, "secret");
    }

    private static void write(String user, String key, String value) {
        assertThat(as(user).body(value).put("/api/v1/kv/" + key).statusCode()).isIn(200, 201);
    }

    private static String contents() {
        return paxoskv("get --prefix app/")
                .text()
                .replace('\t', '=')
                .replace('\n', ' ')
                .strip();
    }

    private static CommandLineRun paxoskv(String command) {
        return CommandLineRun.of(
                (command + " --user root --password secret --endpoints " + serverUrl()).split(" ", -1));
    }

    private static List<String> items(JsonObject page, Function<JsonObject, String> text) {
        return page.getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .map(text)
                .toList();
    }

    private static List<String> changes(String query) {
        return items(
                json(as("root").get("/api/v1/changes?" + query)),
                item -> item.getString("revision") + " "
                        + item.getString("user") + " " + item.getString("type") + " "
                        + item.getString("key"));
    }

    /** The script has the revisions 4, 5, 7 and 8. It may read and write only keys with the prefix app/. */
    @BeforeEach
    void makeMistakes() {
        for (String user : List.of("root", "script")) {
            json(jsonRequest()
                    .body("{\"name\":\"" + user + "\",\"password\":\"secret\"}")
                    .post(AUTH + "/users"));
        }
        json(jsonRequest().put(AUTH + "/users/root/roles/root"));
        json(jsonRequest().body("{\"name\":\"app\"}").post(AUTH + "/roles"));
        json(jsonRequest().put(AUTH + "/roles/app/permissions?access=readwrite&prefix=app/"));
        json(jsonRequest().put(AUTH + "/users/script/roles/app"));
        json(jsonRequest().post(AUTH + "/enable"));
        store.featureLevel(FeatureLevel.newest().number());
        write("root", "app/a", "good");
        write("root", "app/b", "good");
        write("script", "app/a", "bad");
        write("script", "app/a", "worse");
        write("root", "private", "good");
        as("script").delete("/api/v1/kv/app/b").then().statusCode(204);
        write("script", "app/c", "bad");
        write("root", "app/c", "mine");
    }

    @Test
    void listsTheChangesOfAPeriodInPages() {
        assertThat(changes("prefix=app/&from=4&to=8"))
                .containsExactly("5 script put app/a", "7 script delete app/b", "8 script put app/c");
        assertThat(changes("author=root&from=3")).containsExactly("6 root put private", "9 root put app/c");
        assertThat(changes("key=app/c")).containsExactly("8 script put app/c", "9 root put app/c");

        String cursor =
                json(as("root").get("/api/v1/changes?author=script&limit=3")).getString("cursor");
        write("script", "app/later", "x");
        assertThat(changes("cursor=" + cursor)).containsExactly("8 script put app/c");
    }

    @Test
    void sumsChangesUpByAuthor() {
        assertThat(paxoskv("history --prefix app/ --since 3 --by-author")
                        .text()
                        .lines()
                        .skip(1))
                .map(line -> line.replaceAll(" +", " "))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("script 3 1 ").endsWith(" 4..8"),
                        line -> assertThat(line).startsWith("root 1 0 ").endsWith(" 9..9"));
    }

    @Test
    void undoesAnAuthorAndLeavesAKeyThatAnotherWroteLast() {
        CommandLineRun run = paxoskv("revert --author script --since 3 --yes");

        assertThat(run.text()).contains("reset\tapp/a", "restore\tapp/b", "keep\tapp/c");
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(contents()).isEqualTo("app/a=good app/b=good app/c=mine");
    }

    @Test
    void undoesAnAuthorOverRest() {
        assertThat(items(
                        json(as("root").get("/api/v1/diff?from=4&author=script")),
                        item -> item.getString("action") + " " + item.getString("key")))
                .containsExactly("reset app/a", "restore app/b", "keep app/c");

        json(as("root").post("/api/v1/revert?prefix=app/&to=4&author=script&plan_revision=9"));

        assertThat(contents()).isEqualTo("app/a=bad app/b=good app/c=mine");
    }

    @Test
    void undoesARangeWhoeverWroteIt() {
        CommandLineRun run = paxoskv("revert --undo 4..7 --yes");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(contents()).isEqualTo("app/a=good app/b=good app/c=mine");
        assertProblem(as("root").get("/api/v1/kv/private"), 404, "key_not_found");
    }

    @Test
    void rejectsRangesAndFiltersThatMakeNoSense() {
        for (String options :
                List.of("--undo 7..4", "--undo 4..", "--undo 1..4", "--author script", "--undo 4..5 --since 3")) {
            assertThat(paxoskv("revert --yes " + options).exitCode())
                    .as(options)
                    .isEqualTo(ExitCode.USAGE);
        }
        assertThat(paxoskv("history --by-author --limit 2").exitCode()).isEqualTo(ExitCode.USAGE);
        assertProblem(as("root").header("X-KV-Erased", "yes").get("/api/v1/diff?undo=4"), 400, "bad_request");
        assertProblem(as("root").get("/api/v1/diff?undo=7..4"), 400, "bad_request");
        assertProblem(as("root").get("/api/v1/diff?undo=4..10"), 400, "future_revision");
        assertProblem(as("root").get("/api/v1/changes?from=8&to=4"), 400, "bad_request");
        assertThat(contents()).isEqualTo("app/a=worse app/c=mine");
    }

    @Test
    void oldValuesNeedThePermissionsOfCurrentOnes() {
        for (String path : List.of(
                "changes?prefix=%s",
                "changes?by_author&prefix=%s",
                "history/keys?revision=6&prefix=%s",
                "diff?from=3&prefix=%s",
                "history?key=%sa")) {
            json(as("script").get("/api/v1/" + path.formatted("app/")));
            assertProblem(as("script").get("/api/v1/" + path.formatted("app")), 403, "permission_denied");
            assertThat(request().get("/api/v1/" + path.formatted("app/")).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void onlyAnAdministratorErasesOldValues() {
        assertProblem(as("script").delete("/api/v1/history?key=app/a"), 403, "permission_denied");
        assertProblem(as("root").delete("/api/v1/history"), 400, "bad_request");
        assertThat(paxoskv("erase-history app/a").exitCode())
                .as("without a confirmation")
                .isNotZero();
        assertThat(paxoskv("history app/a").text()).contains("good");

        assertThat(paxoskv("erase-history app/a --yes").exitCode()).isZero();

        assertThat(paxoskv("history app/a").text()).contains("worse").doesNotContain("good", "bad");
        assertProblem(as("root").get("/api/v1/kv/app/a?revision=2"), 410, "compacted");
    }
}
