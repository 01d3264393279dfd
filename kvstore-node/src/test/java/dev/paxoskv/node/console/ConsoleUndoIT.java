package dev.paxoskv.node.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Undo beyond a compaction, by author and by range. The browser is logged in as root. Each test has its own prefix. */
@Tag("full")
class ConsoleUndoIT extends ConsoleTestBase {
    /** A name that must neither become markup nor break a link. */
    private static final String SCRIPT = "<i>d\u00e9ploy&co";

    private static final String CLOCK = "\\d\\d:\\d\\d:\\d\\d";

    private Api script;
    private Api alice;

    @BeforeAll
    void requireALogin() {
        api.send("POST", "auth/roles", "{\"name\":\"all\"}");
        api.send("PUT", "auth/roles/all/permissions?access=readwrite&prefix=", "");
        for (String user : List.of("root", "alice", SCRIPT)) {
            api.send(
                    "POST",
                    "auth/users",
                    JsonObject.of("name", user, "password", "secret").encode());
            String role = user.equals("root") ? "root" : "all";
            api.send("PUT", "auth/users/" + URLEncoder.encode(user, UTF_8) + "/roles/" + role, "");
        }
        api.send("POST", "auth/enable", "");
        script = api.loggedIn(SCRIPT, "secret");
        alice = api.loggedIn("alice", "secret");
        api = api.loggedIn("root", "secret");
    }

    @BeforeEach
    void logInAsRoot() {
        logInAs(api);
    }

    private void logInAs(Api user) {
        open("access");
        browser.evaluate("sessionStorage.setItem('paxoskv.token', arguments[0])", String.valueOf(user.token()));
    }

    private static long revision(Api client) {
        return Long.parseLong(new JsonObject(client.send("GET", "kv?count_only", "")).getString("revision"));
    }

    private static void compact(Api client) {
        client.send("POST", "admin/compactions", "{\"revision\":\"" + revision(client) + "\"}");
    }

    private List<String> values(String prefix) {
        return new JsonObject(api.send("GET", "kv?prefix=" + prefix, ""))
                .getJsonArray("items").stream()
                        .map(item -> ((JsonObject) item).getString("value"))
                        .toList();
    }

    /** The script spoils three keys, between good writes of Alice. Returns the revision before that. */
    private long makeAnAccident(String prefix) {
        List.of("a", "b", "c", "d").forEach(key -> api.put(prefix + key, "old"));
        long good = revision(api);
        script.put(prefix + "a", "bad");
        alice.put(prefix + "d", "good");
        script.send("DELETE", "kv/" + prefix + "b", "");
        script.put(prefix + "c", "bad");
        alice.put(prefix + "c", "repaired");
        compact(api);
        return good;
    }

    private void revert(String button) {
        browser.click("kv-revert button", button);
        confirm("Revert");
    }

    @Test
    void showsAndRestoresACompactedVersion() {
        alice.put("version/key", "first");
        script.put("version/key", "second");
        api.put("version/key", "third");
        compact(api);

        open("keys?key=version/key&tab=history");
        browser.awaitText(".versions li:last-child ins", "first");
        browser.awaitText(".versions li:nth-child(2) del", "first");
        assertThat(browser.text(".versions li:last-child")).contains("by alice").containsPattern(CLOCK);
        browser.click(".versions li:last-child button", "Restore");
        browser.awaitText("dialog", "Last changed by root");
        confirm("Restore");

        assertThat(values("version/")).containsExactly("first");
    }

    @Test
    void undoesAChangeThatWasCompactedWhileTheFeedShowedIt() {
        api.put("feed/key", "kept");
        open("changes?view=deleted&prefix=feed/");
        browser.awaitText("kv-feed", "Live");
        alice.send("DELETE", "kv/feed/key", "");
        browser.awaitText("button.change", "feed/key");
        compact(api);

        browser.click("button.change", "feed/key");
        browser.awaitText("dialog del", "kept");
        assertThat(browser.text("dialog")).contains("by alice");
        browser.click(CONFIRM, "Undo for this key");
        confirm("Restore");

        assertThat(values("feed/")).containsExactly("kept");
    }

    @Test
    void leadsFromTheDeletedKeysToCompactedDeletions() {
        api.fill("earlier/", 2);
        alice.send("DELETE", "kv?prefix=earlier/", "");
        compact(api);

        open("changes?view=deleted&prefix=earlier/");
        browser.click("kv-feed a", "Earlier deletions");
        browser.awaitText("#listed", "earlier/000001");
        assertThat(browser.count("#listed tbody tr")).isEqualTo(2);
        browser.click("#listed button", "earlier/000001");
        browser.click("dialog a", "Undo this revision");
        revert("Revert 2 keys");

        assertThat(values("earlier/")).hasSize(2);
    }

    @Test
    void theUndoLinkOfADeletionOutlastsACompaction() {
        api.fill("event/", 20);
        alice.send("DELETE", "kv?prefix=event/", "");
        compact(api);

        open("cluster");
        browser.click("#events a[href*='event/']", "Undo");
        browser.awaitText("kv-revert .plan", "restores 20 deleted keys");
        assertThat(browser.text("kv-revert .plan")).contains("by alice").containsPattern(CLOCK);
        revert("Revert 20 keys");

        assertThat(values("event/")).hasSize(20);
    }

    @Test
    void theShownReachOutlastsACompaction() {
        makeAnAccident("reach/");

        open("changes?view=revert");
        browser.awaitText("kv-reach", "Undo reaches back to revision 1 ");
        browser.type("input[name=to]", "-24h", Keys.ENTER);
        browser.awaitText("kv-revert .notice", "Choose a later time");
        open("cluster");
        browser.awaitText(".tile:last-child", "revision 1 \u00b7");
    }

    @Test
    void undoesTheChangesOfOneAuthor() {
        long good = makeAnAccident("author/");
        open("changes?view=revert&prefix=author/&to=" + good);
        browser.awaitText("kv-revert button", "Revert 4 keys");

        browser.type("input[name=author]", SCRIPT);
        browser.awaitNone("kv-revert");
        browser.click("button", "Preview");

        browser.awaitText("kv-revert .plan", "Undoing the changes by " + SCRIPT + " after revision " + good);
        assertThat(browser.text("kv-revert summary"))
                .containsPattern("author/a Last changed by " + SCRIPT + " in revision " + (good + 1) + ", at " + CLOCK)
                .contains("author/b Deleted by " + SCRIPT, "author/c Last changed by alice")
                .doesNotContain("author/d");
        assertThat(browser.count("main i")).isZero();
        revert("Revert 2 keys");
        assertThat(values("author/")).containsExactly("old", "old", "repaired", "good");
    }

    @Test
    void undoesARangeOfRevisions() {
        long good = makeAnAccident("range/");
        open("changes?view=revert&prefix=range/&to=" + good);

        browser.type("input[name=undo]", "9..3", Keys.ENTER);
        browser.awaitText("kv-revert .notice", "write 3..9");
        browser.type("input[name=undo]", (good + 2) + ".." + (good + 4), Keys.ENTER);

        browser.awaitText("kv-revert .plan", "Undoing revisions " + (good + 2) + " to " + (good + 4));
        revert("Revert 2 keys");
        assertThat(values("range/")).containsExactly("bad", "old", "repaired", "old");
    }

    @Test
    void sumsUpAPeriodAndLeadsToTheUndoOfOneAuthor() {
        long good = makeAnAccident("night/");
        open("changes?view=period&prefix=night/");
        browser.awaitText("#authors", "root\t4\t0");

        browser.type("input[name=since]", Long.toString(good));
        browser.type("input[name=until]", Long.toString(good + 4), Keys.ENTER);

        browser.awaitText("#authors", "alice\t1\t0");
        browser.awaitText("#listed", "night/c");
        assertThat(browser.text("#authors")).contains(SCRIPT + "\t2\t1").doesNotContain("root");
        assertThat(browser.text("#listed button").lines()).containsExactly("night/a", "night/d", "night/b", "night/c");
        assertThat(browser.text("#listed tbody tr:first-child"))
                .containsPattern(CLOCK + "\t" + (good + 1) + "\t" + SCRIPT);
        assertThat(browser.count("main i")).isZero();

        browser.click("#authors tbody tr:first-child a", "Undo");
        browser.awaitText("kv-revert .plan", SCRIPT + " in revisions " + (good + 1) + " to " + (good + 4));
        revert("Revert 2 keys");
        assertThat(values("night/")).containsExactly("old", "old", "repaired", "good");
    }

    @Test
    void listsTheChangesOfOneAuthorPageByPage() {
        api.put("pages/other", "");
        alice.fill("pages/", 120);

        open("changes?view=period&prefix=pages/&author=alice");
        browser.awaitText("#listed", "pages/000099");
        assertThat(browser.count("#listed tbody tr")).isEqualTo(100);
        assertThat(browser.text("kv-period")).contains("alice\t120\t0").doesNotContain("root");

        browser.click("#listed button", "Later");
        browser.awaitText("#listed", "pages/000119");
        assertThat(browser.count("#listed tbody tr")).isEqualTo(20);
        browser.click("#listed button", "Oldest");
        browser.awaitText("#listed", "pages/000000");
    }

    @Test
    void aUserSeesAndUndoesByAuthorOnlyItsOwnChanges() {
        makeAnAccident("own/");
        logInAs(alice);

        open("changes?view=period&prefix=own/");

        browser.awaitText("#authors", "others or unknown\t6\t1");
        assertThat(browser.count("#authors a")).isOne();
        browser.click("#authors a", "Undo");
        browser.awaitText("kv-revert .plan", "Undoing the changes by alice");
    }

    @Test
    void showsAnErasedValueAsErasedAndDoesNotRestoreIt() {
        api.put("leak/password", "leaked");
        api.put("leak/plain", "old");
        long good = revision(api);
        api.put("leak/password", "replaced");
        api.put("leak/plain", "new");
        api.send("DELETE", "history?key=leak/password", "");

        open("keys?key=leak/password&tab=history");
        browser.awaitText(".versions li:last-child", "This value is erased");
        assertThat(browser.text(".versions li:first-child")).contains("The previous value is erased");
        assertThat(browser.text("kv-history")).doesNotContain("leaked", "0 B", "Restore");

        open("changes?view=period&prefix=leak/&since=" + good);
        browser.click("#listed button", "leak/password");
        browser.awaitText("dialog", "The previous value is erased");
        browser.click(CONFIRM, "Undo for this key");
        browser.awaitText(".toast", "its old value is erased");

        open("changes?view=revert&prefix=leak/&to=" + good);
        browser.awaitText("kv-revert .plan", "skips 1 key whose old value is erased");
        browser.click("kv-revert summary", "leak/password");
        browser.awaitText("kv-revert details", "The old value is erased");
        assertThat(browser.count("kv-diff")).isZero();
        revert("Revert 1 key");
        browser.awaitText("kv-revert .notice li", "leak/password");
        assertThat(values("leak/")).containsExactly("replaced", "old");
    }

    @Test
    void saysThatACompactionEndsUndoIfItsHistoryIsOff(@TempDir Path directory) {
        try (TestCluster other =
                TestCluster.in(directory).with("PAXOSKV_UNDO_RETENTION", "0s").build(1)) {
            Member bare = other.start().member(0);
            Api client = new Api(bare);
            List.of("first", "second").forEach(value -> client.put("off/key", value));
            compact(client);
            client.put("off/key", "third");

            browser.open(bare, "/ui/#/changes?view=revert");
            browser.awaitText("kv-reach", "Undo reaches back to revision 3 ");
            assertThat(browser.text("kv-reach")).contains("keeps no undo history");
            browser.type("input[name=undo]", "2..3", Keys.ENTER);
            browser.awaitText("kv-revert", "--undo 2..3 --archive");
            assertThat(browser.text("kv-revert")).contains("reaches back to revision 3", "undo.retention");
            browser.open(bare, "/ui/#/changes?view=revert&prefix=off/&to=1&only_deleted=true");
            browser.awaitText("kv-revert", "--prefix off/ --to 1 --only-deleted --archive");

            browser.open(bare, "/ui/#/keys?folder=off/");
            browser.click("button", "Delete prefix");
            browser.awaitText("dialog", "only until the next compaction");
            browser.open(bare, "/ui/#/keys?key=off/key&tab=history");
            browser.awaitText(".versions li:last-child", "does not reach further back");

            browser.open(bare, "/ui/#/changes?view=period");
            browser.click("#authors a", "Undo");
            revert("Revert 1 key");
            assertThat(client.bytes("off/key")).asString().isEqualTo("second");

            browser.open(bare, "/ui/");
            browser.awaitText(".tile:last-child strong", ":");
            String oldest = browser.text(".tile:last-child strong");
            browser.open(bare, "/ui/#/changes?view=revert&prefix=unused/");
            browser.type("input[name=to]", oldest, Keys.ENTER);
            browser.await("the oldest time can be used", () -> {
                if (browser.count("kv-revert .notice") > 0) {
                    browser.click("button", "Preview");
                } // it can be a second ahead
                return browser.text("kv-revert").contains("Nothing to revert");
            });
            open("access");
        }
    }
}
