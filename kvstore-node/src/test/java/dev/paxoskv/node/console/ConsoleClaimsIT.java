package dev.paxoskv.node.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.UserAddOptions;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** What the console says is true, and it asks before work is lost. Each test has its own prefix. */
@Tag("full")
class ConsoleClaimsIT extends ConsoleTestBase {
    private static final String REVIEW = Keys.chord(Keys.CONTROL, Keys.ENTER);

    /** Whether the browser would ask before it reloads the page. */
    private boolean asksBeforeLeaving() {
        return browser.evaluate("return !dispatchEvent(new Event('beforeunload', {cancelable: true}))")
                .equals("true");
    }

    private String draft() {
        return browser.evaluate("return document.querySelector('textarea')?.value");
    }

    @Test
    void findsTheChangesOfAPrefixBehindManyOtherWrites() {
        api.put("quiet/kept", "");
        api.put("quiet/gone", "");
        api.send("DELETE", "kv/quiet/gone", "");
        IntStream.range(0, 1040).parallel().forEach(_ -> api.put("busy/key", ""));

        open("changes?prefix=quiet/");
        browser.awaitText("#received", "3 changes");
        browser.click(".tabs a", "Deleted keys");
        browser.awaitText("#received", "1 change ");

        open("changes?prefix=untouched/");
        browser.awaitText("kv-feed .empty", "No changes since revision");
        assertThat(browser.text("kv-feed")).doesNotContain("Read back");
    }

    @Test
    void addsNoHotKeyOfItsOwn() {
        api.put("hot/key", "");
        open("changes?prefix=hot/");
        browser.awaitText("kv-feed", "hot/key");

        api.put("hot/later", "");
        open("usage?prefix=hot/");

        browser.awaitText("#hot-keys", "hot/later");
        assertThat(browser.text("#hot-keys")).doesNotContain("\\x00");
    }

    @Test
    void searchesAgainInAnyCaseAndSaysWhere() {
        api.put("elsewhere/%C3%A4rger", "");
        open("keys?prefix=searched/");
        browser.type("input[type=search]", "\u00c4RGER", Keys.ENTER);
        browser.awaitText("kv-search", "No key below this prefix");

        api.put("searched/%C3%A4rger", "");
        browser.press("input[type=search]", Keys.ENTER);
        browser.awaitText(".results", "searched/\u00e4rger");
        assertThat(browser.text("#scope")).contains("only below searched/");
        assertThat(browser.text(".results")).doesNotContain("elsewhere");

        browser.click("#scope a", "Search all keys");
        browser.awaitText(".results", "elsewhere/\u00e4rger");
        assertThat(browser.count("#scope")).isZero();
    }

    @Test
    void showsAllOfAnExcerpt() {
        api.put("excerpt/key", "w".repeat(200) + "the needle" + "w".repeat(200));
        open("keys?prefix=excerpt/&q=the%20needle&in=both");
        browser.awaitText(".results", "the needle");

        assertThat(browser.evaluate("""
            const box = document.querySelector('.results').getBoundingClientRect();
            return [...document.querySelector('.results .muted bdi').getClientRects()].every(line => line.right <= box.right);
            """)).isEqualTo("true");
    }

    @Test
    void aCompactionEmptiesTheHistoryAndASecondOneSaysSo() {
        IntStream.range(0, 80).forEach(i -> api.put("space/" + i % 40, new byte[50_000]));
        String history = "#space td:nth-child(3)";
        open("usage");
        browser.awaitText(history, "MiB");
        browser.await(
                "the page knows the last write",
                () -> browser.evaluate("return import('./core/cluster.js').then(c => c.cluster.status.revision)")
                        .equals(Long.toString(node.revision())));

        browser.click("#space button", "Compact");
        confirm("Compact");
        browser.awaitText(".toast", "now dead space");
        browser.await(
                "no member has history",
                () -> browser.text(history)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .toList()
                        .equals(List.of("0 B", "0 B", "0 B")));
        assertThat(browser.text("#space th")).contains("Dead space");

        browser.click("#space button", "Compact");
        confirm("Compact");
        browser.awaitText(".toast", "already compacted");
        assertThat(browser.evaluate("""
            return import('./core/api.js').then(api => api.send('POST', 'admin/compactions', {json: {revision: '2'}}))
              .catch(error => `${error.status} ${error.message}`);
            """))
                .isEqualTo("410 the history is already compacted up to revision 2 or a later one");
    }

    /** Returns numbered lines, of which some are changed. */
    private static String lines(int count, Integer... changed) {
        return IntStream.range(0, count)
                .mapToObj(i -> (List.of(changed).contains(i) ? "changed " : "line ") + i)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void showsAndMergesAFewChangesOfALongValue() {
        api.put("long/key", lines(2100));
        open("keys?key=long/key&tab=edit");
        browser.press("textarea", Keys.END);
        browser.evaluate("""
            const field = document.querySelector('textarea');
            field.value = arguments[0];
            field.dispatchEvent(new Event('input'));
            """, lines(2100, 0, 1000, 2099));
        browser.press("textarea", REVIEW);
        browser.awaitText("dialog ins", "changed 2099");
        assertThat(browser.count("dialog ins, dialog del")).isEqualTo(6);
        assertThat(browser.count("dialog .notice")).isZero();
        api.put("long/key", lines(2100, 5, 2090));

        browser.click(CONFIRM, "Save");
        confirm("Save both changes");

        assertThat(api.bytes("long/key")).asString(UTF_8).isEqualTo(lines(2100, 0, 5, 1000, 2090, 2099));
    }

    @Test
    void saysThatADifferenceIsTooLargeToBeExact() {
        api.put("reversed/key", lines(2100));
        api.put("reversed/key", String.join("\n", lines(2100).lines().toList().reversed()));

        open("keys?key=reversed/key&tab=history");

        browser.awaitText(".versions li:first-child .notice", "Too many lines differ");
        browser.awaitText(".versions li:last-child ins", "line 0");
        assertThat(browser.count(".versions .notice")).isOne();
    }

    @Test
    void doesNotCallAClusterHealthyWhileItsNodeHangs() {
        open("cluster");
        browser.awaitText("#health", "Healthy");
        // without the time limit of a request, only the watchdog of the page can notice the hang
        browser.evaluate("AbortSignal.timeout = () => new AbortController().signal");
        String requests =
                "return performance.getEntriesByType('resource').filter(r => r.name.endsWith('/auth/me')).length";
        String before = browser.evaluate(requests);
        browser.await(
                "the next poll has begun", () -> !browser.evaluate(requests).equals(before));

        node.process().pause();
        try {
            browser.awaitText("#health", "No answer");
            assertThat(browser.text("main.outdated > .notice")).contains("does not answer", "last known", "n2");
        } finally {
            node.process().resume();
        }

        browser.awaitText("#health", "Healthy");
        browser.awaitNone("main.outdated");
    }

    private Member follower() {
        int leader = cluster.awaitLeader().index();
        return cluster.member(leader == 1 ? 2 : 1);
    }

    private void beginToTransferTo(Member target) {
        browser.click("#members tr:nth-child(" + row(target) + ") button", "Make leader");
        browser.awaitText("dialog h2", target.name());
    }

    private int row(Member member) {
        browser.awaitText("#members", member.name());
        return browser.text("#members td:first-child strong").lines().toList().indexOf(member.name()) + 1;
    }

    @Test
    void warnsThatAPreferredMemberTakesTheLeadershipBack() {
        Member preferred = cluster.awaitLeader();
        open("cluster");
        beginToTransferTo(follower());
        assertThat(browser.count("dialog .notice")).isZero();

        new Api(preferred).send("PATCH", "admin/placement", "{\"leader_priority\":\"10\"}");
        try {
            open("cluster");
            browser.awaitText("#members", "priority 10");
            beginToTransferTo(follower());

            assertThat(browser.text("dialog .notice")).contains(preferred.name() + " has a higher leader priority");
        } finally {
            new Api(preferred).send("PATCH", "admin/placement", "{\"leader_priority\":\"0\"}");
        }
    }

    @Test
    void namesTheMemberOfAFailedTransfer() {
        Member target = follower();
        open("cluster");
        beginToTransferTo(target);

        target.process().pause();
        try {
            browser.click(CONFIRM, "Make leader");

            browser.awaitText("dialog .notice.critical", "Member " + target.name() + " ");
        } finally {
            target.process().resume();
        }
        browser.awaitText("#health", "Healthy");
    }

    @Test
    void replacesALargeBinaryValueWithAFile(@TempDir Path directory) throws IOException {
        Random random = new Random(1);
        byte[] value = new byte[1_000_000];
        random.nextBytes(value);
        api.put("binary/large", value);
        random.nextBytes(value);
        Path file = Files.write(directory.resolve("value"), value);

        open("keys?key=binary/large&tab=edit");
        browser.awaitText("kv-editor", "only a file can replace it");
        assertThat(browser.count("textarea, kv-editor button.primary")).isZero();
        assertThat(browser.text("kv-editor button")).contains("Use a file");
        browser.press("input[type=file]", file.toString());
        confirm("Save");
        assertThat(api.bytes("binary/large")).isEqualTo(value);

        api.put("binary/small", new byte[64 * 1024]);
        open("keys?key=binary/small&tab=edit");
        browser.await("the largest editable value is shown", () -> draft().equals("\\x00".repeat(64 * 1024)));
    }

    @Test
    void anUndoAsksBeforeAReloadAndReportsItsEndOnAnotherPage() {
        api.fill("away/", 300);
        api.send("DELETE", "kv?prefix=away/", "");
        open("changes?view=revert&prefix=away/&undo=" + node.revision());
        browser.click("kv-revert button", "Revert 300 keys");
        assertThat(asksBeforeLeaving()).isFalse();
        browser.evaluate("""
            const real = window.fetch;
            const released = new Promise((resolve) => (window.release = resolve));
            window.fetch = (url, init) => (init.method === 'GET' ? real(url, init) : released.then(() => real(url, init)));
            """);

        browser.click(CONFIRM, "Revert");
        browser.evaluate("location.hash = '#/leases'");
        browser.awaitText(".toast", "The revert continues");
        assertThat(asksBeforeLeaving()).isTrue();

        browser.evaluate("window.release()");
        browser.awaitText(".toast", "The revert has ended. Reverted 300 keys.");
        assertThat(asksBeforeLeaving()).isFalse();
    }

    @Test
    void listsAllWaitersOfALockWithALongName() {
        String lock = "queue" + "-long".repeat(60);
        List<String> leases = IntStream.range(0, 9).mapToObj(i -> "a" + i).toList();
        for (String lease : leases) {
            api.send("POST", "leases", JsonObject.of("ttl", 3600, "id", lease).encode());
            api.put(lock + "/" + lease + "?lease=" + lease, "");
        }
        open("leases");
        browser.awaitText("#locks", "8 waiting");
        assertThat(browser.text("#locks td.wide")).doesNotContain("a0");
        assertThat(
                        browser.evaluate(
                                "const box = document.querySelector('#locks .scrolls'); return box.scrollWidth <= box.clientWidth"))
                .isEqualTo("true");

        browser.click("#locks a", "show all");

        browser.awaitText("#locks", "waiter 8");
        leases.forEach(lease -> api.send("DELETE", "leases/" + lease, ""));
        browser.awaitText("#locks", "This lock is free");
    }

    @Test
    void showsSpacesThatMakeNamesLookAlike() {
        for (String key : List.of("a%20b", "a%20b%20", "a%C2%A0b", "%20a%20b")) {
            api.put("alike/" + key, "");
        }
        api.send("POST", "auth/users", "{\"name\":\"twin \"}");

        open("keys?prefix=alike/");
        browser.awaitText("kv-tree footer", "4 keys");
        assertThat(browser.text(ROW + " bdi").lines())
                .containsExactlyInAnyOrder("a b", "a b\\x20", "a\\xc2\\xa0b", "\\x20a b");
        open("access");
        browser.awaitText("#users", "twin\\x20");
    }

    @Test
    void createsNoUserOrRoleThatItCannotListAndNamesThoseOfEtcdClients() {
        for (String kind : List.of("user", "role")) {
            open("access");
            browser.click("button", "New " + kind);
            browser.type("dialog input[name=name]", "..");
            if (kind.equals("user")) {
                browser.click("dialog label", "No password");
            }
            browser.click(CONFIRM, "Create");
            browser.awaitText("dialog .notice", "must not be '.' or '..'");

            browser.press("dialog input[name=name]", ".");
            confirm("Create");
            browser.awaitText("#" + kind + "s td", "...");
        }

        var _ = AuthGrpc.newBlockingStub(node.grpc().channel())
                .withDeadlineAfter(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .userAdd(AuthUserAddRequest.newBuilder()
                        .setName("..")
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build());

        browser.awaitText("#users .notice", "There is also the user ..");
    }

    @Test
    void choosesNoRoleForTheUserAndSaysWhyAFormIsRefused() {
        api.send("POST", "auth/users", "{\"name\":\"+first\",\"password\":\"secret\"}");
        api.send("POST", "auth/roles", "{\"name\":\"empty\"}");
        open("access");
        browser.click("#users tr:first-child button", "Grant a role");
        browser.click(CONFIRM, "Grant");
        assertThat(browser.count("dialog select:invalid")).isOne();
        browser.click("dialog button", "Cancel");

        browser.click("#users tr:first-child button", "Password");
        browser.type("dialog input[name=password]", "one");
        browser.type("dialog input[name=repeated]", "other", Keys.ENTER);
        browser.awaitText("dialog", "passwords differ");
        browser.click("dialog button", "Cancel");

        browser.click("#roles button", "Add a permission");
        browser.click(CONFIRM, "Add");
        browser.awaitText("dialog", "Enter the prefix");
        browser.type("dialog input", "app/");
        browser.click("dialog option", "all keys");
        browser.click(CONFIRM, "Add");
        browser.awaitText("dialog", "Clear that field");
        assertThat(browser.count("#roles .chip, #users .chip")).isZero();
    }

    @Test
    void asksBeforeItDiscardsAChangedDraft() {
        api.put("draft/key", "old");
        open("keys?key=draft/key&tab=edit");
        browser.click("kv-editor button", "Discard");
        browser.awaitText("kv-value", "old");

        browser.click(".detail a.button", "Edit");
        browser.type("textarea", "mine");
        browser.click("kv-editor button", "Discard");
        browser.click("dialog button", "Cancel");
        browser.awaitNone("dialog");
        assertThat(draft()).isEqualTo("mine");

        browser.click("kv-editor button", "Discard");
        confirm("Discard");
        browser.awaitText("kv-value", "old");
        assertThat(asksBeforeLeaving()).isFalse();
    }

    @Test
    void hidesARevealedSecretAgain() {
        api.put("again/secrets/key", "swordfish");
        for (String tab : List.of("value", "history")) {
            open("keys?key=again/secrets/key&tab=" + tab);
            browser.click("button", "Reveal");
            browser.awaitText("main", "swordfish");
            browser.click("button", "Hide the secret");
            browser.awaitText("main", "This is a secret");
            assertThat(browser.text("main")).doesNotContain("swordfish");
        }

        open("keys?key=again/secrets/key&tab=edit");
        browser.click("button", "Reveal");
        browser.type("textarea", "edited");
        browser.click("button", "Hide the secret");
        browser.awaitNone("textarea");
        browser.click("button", "Reveal");
        browser.await("the edit has stayed", () -> draft().equals("edited"));
    }

    @Test
    void advisesADistanceThatItAccepts() {
        open("changes?view=revert&prefix=distance/");
        browser.type("input[name=to]", "-1", Keys.ENTER);
        browser.awaitText("kv-revert .notice", "write -1s, -1m or -1h");

        browser.type("input[name=to]", "-1s", Keys.ENTER);

        browser.awaitText("kv-revert", "Nothing to revert");
    }
}
