package dev.paxoskv.node.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** An action does what the screen shows, and the screen says what was done. Each test has its own prefix. */
@Tag("full")
class ConsoleWritesIT extends ConsoleTestBase {
    private static final String TO_THE_END = Keys.chord(Keys.CONTROL, Keys.END);
    private static final String REVIEW = Keys.chord(Keys.CONTROL, Keys.ENTER);

    /** The node executes the next write of the page, but the page gets no answer. */
    private void loseTheNextAnswer() {
        browser.evaluate("""
            const real = window.fetch;
            window.fetch = async (url, init) => {
              const response = await real(url, init);
              if (init.method === 'GET') return response;
              window.fetch = real;
              throw new TypeError('Failed to fetch');
            };
            """);
    }

    private void confirmWithoutAnswer(String button) {
        loseTheNextAnswer();
        browser.click(CONFIRM, button);
        browser.awaitText("dialog", "may have been made");
    }

    private int count(String prefix) {
        return new JsonObject(api.send("GET", "kv?count_only&prefix=" + prefix, "")).getInteger("count");
    }

    private void beginToDelete(String prefix) {
        open("keys?folder=" + prefix);
        browser.click("button", "Delete prefix");
        browser.type("dialog input[name=prefix]", prefix);
    }

    @Test
    void withdrawsAPlanWhenItsFormChanges() {
        api.put("form/a", "old");
        api.put("form/b", "old");
        long good = node.revision();
        api.send("DELETE", "kv/form/a", "");
        api.put("form/b", "new");
        api.put("form/c", "new");
        open("changes?view=revert&prefix=form/&to=" + good);

        for (String field : List.of("input[name=prefix]", "input[name=to]")) {
            browser.awaitText("kv-revert button", "Revert 3 keys");
            browser.press(field, Keys.END, "0");
            browser.awaitNone("kv-revert");
            browser.press(field, Keys.BACK_SPACE);
        }
        browser.awaitText("kv-revert button", "Revert 3 keys");
        browser.click("label", "Only deleted keys");
        browser.awaitNone("kv-revert");
        browser.click("button", "Preview");
        browser.awaitText("kv-revert button", "Revert 1 key");

        browser.back();
        browser.awaitText("kv-revert button", "Revert 3 keys");
        assertThat(browser.count(".filters :checked")).isZero();

        browser.click("label", "Only deleted keys");
        browser.click("button", "Preview");
        browser.click("kv-revert button", "Revert 1 key");
        confirm("Revert");
        browser.awaitText("kv-revert", "Reverted 1 key");
        assertThat(api.bytes("form/a")).asString().isEqualTo("old");
        assertThat(api.bytes("form/b")).asString().isEqualTo("new");
        assertThat(api.bytes("form/c")).asString().isEqualTo("new");
    }

    @Test
    void anUndoThatLeavesKeysAloneSaysSo() {
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"d1\"}");
        api.put("partly/leased?lease=d1", "old");
        api.put("partly/plain", "old");
        api.put("partly/rewritten", "old");
        api.send("DELETE", "kv?prefix=partly/", "");
        long mistake = node.revision();
        api.put("partly/rewritten", "new");

        open("changes?view=revert&prefix=partly/&undo=" + mistake);
        browser.click("kv-revert button", "Revert 1 key");
        confirm("Revert");

        browser.awaitText("kv-revert", "Reverted only 1 of 3 keys");
        assertThat(browser.text("kv-revert .notice li")).isEqualTo("partly/leased\npartly/rewritten");
    }

    @Test
    void goesBackToAWholeSecondButNotToATimeBetweenTheWritesOfOne() {
        api.put("second/key", "old");
        Instant first = writeTime();
        AtomicReference<Instant> between = new AtomicReference<>();
        browser.await("two writes are in one later second", () -> {
            api.put("second-clock", "");
            Instant second = writeTime();
            between.set(Instant.now().truncatedTo(ChronoUnit.MILLIS).plusMillis(1));
            browser.await("the time has come", () -> Instant.now().isAfter(between.get()));
            api.put("second-clock", "");
            return second.isAfter(first) && second.equals(writeTime());
        });
        api.put("second/key", "new");
        open("changes?view=revert&prefix=second/");

        browser.type("input[name=to]", between.get().toString(), Keys.ENTER);
        browser.awaitText("kv-revert .notice", "give revision");
        assertThat(browser.count("kv-revert button")).isZero();

        String shown = browser.evaluate(
                "return import('./core/format.js').then(f => f.time(arguments[0]))",
                between.get().toString());
        browser.type("input[name=to]", shown, Keys.ENTER);
        browser.click("kv-revert button", "Revert 1 key");
        confirm("Revert");

        assertThat(api.bytes("second/key")).asString().isEqualTo("old");
    }

    private Instant writeTime() {
        return Instant.parse(new JsonObject(api.send("GET", "revision?at=" + node.revision(), "")).getString("time"));
    }

    @Test
    void deletesOnlyKeysThatItHasCounted() {
        api.fill("counted/", 5);
        beginToDelete("counted/");
        api.fill("counted/", 50);

        browser.click(CONFIRM, "Delete 5 keys");
        browser.awaitText("dialog h2", "Delete 50 keys?");
        assertThat(browser.text("dialog")).contains("deleted nothing");
        assertThat(count("counted/")).isEqualTo(50);

        api.put("counted/000001", "a new value does not make a new key");
        confirm("Delete 50 keys");
        assertThat(count("counted/")).isZero();
    }

    @Test
    void deletesAPrefixThatKeepsGrowingIfTheUserSaysSo() {
        api.fill("growing/", 1);
        beginToDelete("growing/");
        api.fill("growing/", 2);
        browser.click(CONFIRM, "Delete 1 key");
        browser.click("dialog label", "Also delete");
        api.fill("growing/", 3);

        confirm("Delete 2 keys and all newer ones");

        browser.awaitText(".toast", "Deleted 3 keys");
        assertThat(count("growing/")).isZero();
    }

    @Test
    void showsTheNewKeysOfALeaseBeforeItRevokesIt() {
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"d2\"}");
        api.put("revoked/first?lease=d2", "");
        open("leases?id=d2");
        browser.click("#leases button", "Revoke");
        browser.awaitText("dialog", "its 1 key");
        api.put("revoked/second?lease=d2", "");

        browser.click(CONFIRM, "Revoke");
        browser.awaitText("dialog", "revoked/second");
        assertThat(count("revoked/")).isEqualTo(2);

        confirm("Revoke with all its keys");
        assertThat(count("revoked/")).isZero();
    }

    @Test
    void aNewPermissionTakesNoneAway() {
        api.send("POST", "auth/roles", "{\"name\":\"sum\"}");
        for (String permission : List.of("readwrite&prefix=app/", "write&key=one", "write&prefix=")) {
            api.send("PUT", "auth/roles/sum/permissions?access=" + permission, "");
        }
        open("access");

        addPermissionToRead("the keys", "app/");
        addPermissionToRead("one key", "one");
        addPermissionToRead("all keys", "");
        addPermissionToRead("the keys", "one");

        browser.awaitText("#roles", "read prefix one");
        assertThat(browser.text("#roles .chip").lines().filter(line -> !line.isBlank()))
                .containsExactlyInAnyOrder(
                        "read and write prefix app/",
                        "read and write key one",
                        "read and write all keys",
                        "read prefix one");
    }

    private void addPermissionToRead(String scope, String keys) {
        browser.click("#roles button", "Add a permission");
        browser.press("dialog select[name=scope]", scope);
        browser.type("dialog input", keys);
        confirm("Add");
    }

    @Test
    void asksTwiceForThePasswordOfANewUser() {
        open("access");
        browser.click("button", "New user");
        browser.type("dialog input[name=name]", "twice", Keys.ENTER);
        assertThat(browser.count("dialog input[type=password]:invalid")).isEqualTo(2);

        browser.type("dialog input[name=password]", "one");
        browser.type("dialog input[name=repeated]", "other", Keys.ENTER);
        browser.awaitText("dialog", "passwords differ");
        assertThat(api.send("GET", "auth/users", "")).doesNotContain("twice");

        browser.type("dialog input[name=repeated]", "one");
        confirm("Create");
        assertThat(api.send("GET", "auth/users/twice", "")).contains("\"has_password\":true");
    }

    @Test
    void showsTheRefusalOfALoginThatNoUserCouldPass() {
        open("access");
        browser.click("button", "New user");
        browser.type("dialog input[name=name]", "root");
        browser.click("dialog label", "No password");
        confirm("Create");
        api.send("PUT", "auth/users/root/roles/root", "");

        browser.click("button", "Require a login");
        browser.type("dialog input", "enable", Keys.ENTER);

        browser.awaitText("dialog .notice.critical", "password");
        assertThat(api.send("GET", "auth/me", "")).contains("\"auth_enabled\":false");
    }

    @Test
    void editsTextAsTextAndKeepsItsMarksAndLineEndings() {
        record Text(String before, String after) {}
        String line = "dir=C:\\x64\\bin";
        List<Text> all = List.of(
                new Text("\ufeffa=1\r\n", "\ufeff#a=1\r\n" + line + "\r\n"),
                new Text("soft\u00adhyphen\r\n", "#soft\u00adhyphen\r\n" + line + "\r\n"),
                new Text("\u001b[1mbold\n", "#\u001b[1mbold\n" + line + "\n"),
                new Text("a\r\nb\nc\rd\r\n", "#a\r\nb\nc\rd\r\n" + line + "\r\n"),
                new Text("\0binary\r\n", "#\0binary\r\ndir=C:d\\bin\n"));
        for (Text text : all) {
            api.put("text/file", text.before);
            open("keys?key=text/file&tab=edit");

            browser.press("textarea", Keys.chord(Keys.CONTROL, Keys.HOME), "#", TO_THE_END, line + "\n", REVIEW);
            confirm("Save");

            assertThat(api.bytes("text/file")).asString(UTF_8).isEqualTo(text.after);
        }
    }

    @Test
    void doesNotBringBackAKeyThatEndedWithItsLease() {
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"d3\"}");
        api.put("ended/leased?lease=d3", "old");
        open("keys?key=ended/leased");
        edit("mine");
        api.send("DELETE", "leases/d3", "");

        browser.click(CONFIRM, "Save");

        browser.awaitText("dialog", "had a lease");
        assertThat(browser.count(CONFIRM)).isZero();
        assertThat(count("ended/")).isZero();
        browser.click("dialog button", "Close");
        assertThat(browser.evaluate("return document.querySelector('textarea').value"))
                .isEqualTo("mine");
        browser.click("button", "Discard");
        confirm("Discard");
    }

    @Test
    void bringsBackADeletedKeyThatHadNoLease() {
        api.put("back/plain", "old");
        open("keys?key=back/plain");
        edit("mine");
        api.send("DELETE", "kv/back/plain", "");

        browser.click(CONFIRM, "Save");
        confirm("Save anyway");

        assertThat(api.bytes("back/plain")).asString().isEqualTo("mine");
    }

    @Test
    void recognizesItsOwnWriteAfterALostAnswer() {
        api.put("lost/key", "old");
        open("keys?key=lost/key");
        edit("mine");
        confirmWithoutAnswer("Save");
        confirm("Save");
        browser.awaitText(".toast", "Saved lost/key");
        assertThat(api.send("GET", "history?key_base64=bG9zdC9rZXk=", "")).containsOnlyOnce("mine");

        browser.awaitText("kv-value", "mine");
        edit("second");
        confirmWithoutAnswer("Save");
        api.put("lost/key", "theirs");
        browser.click(CONFIRM, "Save");
        browser.awaitText("dialog", "An earlier attempt of yours got no answer");
        confirm("Save anyway");

        browser.awaitText(".facts", "Version\n5");
        browser.click(".detail button", "Delete");
        confirmWithoutAnswer("Delete");
        confirm("Delete");
        browser.awaitText(".toast", "Deleted lost/key");
    }

    @Test
    void undoesTheDeletionOfAPrefixAlthoughAnswersAreLost() {
        api.fill("silent/", 3);
        beginToDelete("silent/");
        confirmWithoutAnswer("Delete 3 keys");
        confirm("Delete 3 keys");
        browser.awaitText(".toast", "already deleted");

        browser.click(".toast a", "Undo");
        browser.click("kv-revert button", "Revert 3 keys");
        confirmWithoutAnswer("Revert");
        confirm("Continue");

        browser.awaitText("kv-revert", "Reverted 3 keys");
        assertThat(count("silent/")).isEqualTo(3);
    }
}
