package dev.paxoskv.node.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.kubernetes.Examples;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** What a user does on each page. Each test has its own prefix. */
@Tag("full")
class ConsolePagesIT extends ConsoleTestBase {
    @Test
    void browsesWithTheKeyboardAndSearches() {
        api.put("shop/eu/limits", "{\"id\":12345678901234567890,\"open\":true}");
        api.put("shop/eu/motto", "a needle in a haystack");
        open("keys?prefix=shop/");
        browser.awaitText("kv-tree footer", "2 keys");

        browser.press("[role=tree]", Keys.ARROW_DOWN, Keys.ARROW_RIGHT);
        browser.awaitText(ROW, "limits");
        browser.press("[role=tree]", Keys.ARROW_DOWN, Keys.ENTER);
        browser.awaitText("kv-value pre", "  \"id\": 12345678901234567890,\n");
        assertThat(browser.url()).endsWith("#/keys?prefix=shop/&key=shop/eu/limits");

        api.put("shop/eu/new", "");
        browser.awaitText(ROW, "new");

        browser.click(".search option", "in values too");
        browser.type("input[type=search]", "NEEDLE", Keys.ENTER);
        browser.awaitText(".results", "shop/eu/motto");
        browser.back();
        browser.awaitText(".detail h2", "shop/eu/limits");
    }

    @Test
    void detectsAConflictAndRestoresAVersion() {
        api.put("conflict/key", "first");
        open("keys?key=conflict/key");
        edit("mine");
        api.put("conflict/key", "theirs");

        browser.click(CONFIRM, "Save");
        browser.awaitText("dialog", "in the meantime");
        assertThat(browser.text("dialog ins")).isEqualTo("theirs\nmine");
        assertThat(api.bytes("conflict/key")).asString().isEqualTo("theirs");
        confirm("Save anyway");
        assertThat(api.bytes("conflict/key")).asString().isEqualTo("mine");

        browser.click(".tabs a", "History");
        browser.awaitText(".versions ins", "mine\ntheirs\nfirst");
        browser.click(".versions li:last-child button", "Restore");
        confirm("Restore");
        assertThat(api.bytes("conflict/key")).asString().isEqualTo("first");
    }

    @Test
    void createsAndDeletesAKeyThatABrowserWouldNormalize() {
        open("keys");
        browser.click("button", "New key");
        browser.type("dialog input", "made/../a b+\\xff", Keys.ENTER);
        browser.type("textarea", "new", Keys.chord(Keys.CONTROL, Keys.ENTER));
        confirm("Create");
        assertThat(api.bytes("made%2F..%2Fa%20b+%FF")).asString().isEqualTo("new");

        browser.click(".detail button", "Delete");
        confirm("Delete");
        browser.awaitText(".detail", "This key does not exist");
    }

    @Test
    void showsAChangeAsItArrivesAndUndoesIt() {
        api.put("feed/a", "kept");
        open("changes?prefix=feed/");
        browser.awaitText("kv-feed", "Live");

        api.send("DELETE", "kv/feed/a", "");
        browser.click("button.change", "deleted");
        browser.click(CONFIRM, "Undo for this key");
        confirm("Restore");

        assertThat(api.bytes("feed/a")).asString().isEqualTo("kept");
        browser.awaitText("#received", "3 changes");
    }

    @Test
    void deletesAPrefixOnlyIfItIsTypedAndRevertsIt() {
        List.of("a", "b", "c").forEach(name -> api.put("gone/" + name, name));
        open("keys?folder=gone/");
        browser.click("button", "Delete prefix");
        browser.awaitText("dialog h2", "Delete 3 keys?");
        assertThat(browser.text("dialog .notice")).contains("seven days", "0 of 3 keys");
        browser.type("dialog input", "gone", Keys.ENTER);
        assertThat(browser.count(CONFIRM + ":disabled")).isOne();
        browser.press("dialog input", "/");
        confirm("Delete 3 keys");
        assertThat(api.send("GET", "kv?prefix=gone/&count_only", "")).contains("\"count\":0");

        browser.click(".toast a", "Undo");
        browser.awaitText("kv-revert", "restores 3 deleted keys");
        api.put("gone/c", "newer than the preview");
        browser.click("kv-revert button", "Revert 3 keys");
        confirm("Revert");

        browser.awaitText("kv-revert", "Reverted only 2 of 3 keys");
        assertThat(browser.text("kv-revert .notice")).contains("gone/c");
        assertThat(api.bytes("gone/a")).asString().isEqualTo("a");
        assertThat(api.bytes("gone/c")).asString().isEqualTo("newer than the preview");
    }

    @Test
    void showsOddKeysAndValuesAsTextAndKeepsTheirBytes() {
        record Odd(String key, byte[] value, String shownKey, String shownValue) {}
        String markup = "<b id=planted>bold</b><script>document.title='planted'</script>";
        List<Odd> all = List.of(
                new Odd("%3Cb%20id=planted%3E", markup.getBytes(UTF_8), "<b id=planted>", markup),
                new Odd("bell%07%0A", "a\r\nb\u001b[31m".getBytes(UTF_8), "bell\\x07\\x0a", "a\\x0d\nb\\x1b[31m"),
                new Odd("%FF%C3%A4%C3", new byte[] {(byte) 0xff, 0, 'a'}, "\\xffä\\xc3", "ff 00 61"),
                new Odd("%E2%80%AEtxt", "\ufeffשלום".getBytes(UTF_8), "\\xe2\\x80\\xaetxt", "\\xef\\xbb\\xbfשלום"),
                new Odd("%D7%A9%D7%9C", "مرحبا".getBytes(UTF_8), "של", "مرحبا"));
        all.forEach(odd -> api.put("odd/" + odd.key, odd.value));
        api.put("odd/plain", "before");

        open("keys?prefix=odd/");
        for (Odd odd : all) {
            browser.click(ROW, odd.shownKey);
            browser.awaitText("kv-value pre", odd.shownValue);
            assertThat(browser.count("#planted")).isZero();
        }
        browser.click(ROW, "plain");
        browser.awaitText("kv-value", "before");
        edit("after");
        confirm("Save");
        all.forEach(odd -> assertThat(api.bytes("odd/" + odd.key)).isEqualTo(odd.value));

        for (Odd odd : all) {
            open("keys?tab=edit&key=odd/" + odd.key.replace("=", "%3D"));
            browser.press("textarea", Keys.chord(Keys.CONTROL, Keys.END), "!", Keys.chord(Keys.CONTROL, Keys.ENTER));
            confirm("Save");
            assertThat(new String(api.bytes("odd/" + odd.key), ISO_8859_1))
                    .isEqualTo(new String(odd.value, ISO_8859_1) + "!");
        }
        for (String view : List.of("changes?prefix=odd/", "usage?prefix=odd/", "keys?q=planted&in=both")) {
            open(view);
            browser.awaitText("main", "<b id=planted>");
            assertThat(browser.count("#planted")).isZero();
        }
    }

    @Test
    void showsKubernetesObjectsAsYaml() {
        api.put("/registry/deployments/shop/web", Examples.deployment(3));
        long good = node.revision();
        api.put("/registry/deployments/shop/web", Examples.deployment(0));
        api.put(
                "/registry/widgets/shop/w",
                "{\"apiVersion\":\"a/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"w\"}}");
        api.put("/registry/secrets/shop/sealed", "k8s:enc:aescbc:v1:first:0123");

        open("keys?key=/registry/deployments/shop/web");
        browser.awaitText("kv-value pre", "replicas: 0");
        assertThat(browser.text(".object")).contains("Deployment", "shop/web");
        assertThat(browser.text(".detail .buttons")).doesNotContain("Edit");
        open("keys?key=/registry/deployments/shop/web&tab=history");
        browser.awaitText("kv-diff del", "replicas: 3");
        open("keys?key=/registry/widgets/shop/w");
        browser.awaitText("kv-value pre", "kind: Widget");
        open("keys?key=/registry/secrets/shop/sealed");
        browser.awaitText("kv-value pre", "has encrypted this object");

        open("changes?view=revert&prefix=/registry/deployments/&to=" + good);
        browser.click("kv-revert summary", "shop/web");
        browser.awaitText("kv-diff ins", "replicas: 3");
        assertThat(browser.text("kv-diff del")).contains("replicas: 0");
    }

    @Test
    void hidesTheDataOfSecretsUntilItIsRevealed() {
        api.put("/registry/secrets/shop/db", Examples.secret("hunter1"));
        api.put("/registry/secrets/shop/db", Examples.secret("hunter2"));
        api.put("/registry/moved", Arrays.copyOf(Examples.secret("hunter2"), Examples.secret("hunter2").length - 1));
        api.put("vault/secrets/plain", "hunter2");

        Map<String, String> views = Map.of(
                "keys?key=/registry/secrets/shop/db", "password: (hidden)",
                "keys?key=/registry/secrets/shop/db&tab=history", "password: (hidden, changed)",
                "keys?key=/registry/moved", "cannot decode",
                "keys?key=vault/secrets/plain", "This is a secret",
                "keys?q=hunter&in=both&prefix=/registry/secrets/", "in a secret",
                "changes?prefix=/registry/", "Kubernetes object",
                "usage", "/registry/secrets/");
        views.forEach((view, text) -> {
            open(view);
            browser.awaitText("main", text);
            assertThat(browser.text("main")).doesNotContain("hunter2", Examples.base64("hunter2"), "Download");
        });
        for (String tab : List.of("", "&tab=history")) {
            open("keys?key=/registry/secrets/shop/db" + tab);
            browser.click("button", "Reveal");
            browser.awaitText("main", "password: " + Examples.base64("hunter2"));
        }
    }

    @Test
    void everyViewHidesASecretInAnyFolderAndLayout() {
        String padding = "x".repeat(200); // so that an excerpt does not have the kind
        String manifest = "kind:   Secret\nmetadata: {name: " + padding + "}\nstringData: {password: swordfish}\n";
        Map<String, String> secrets = Map.of(
                "spaced",
                "{\"kind\" : \"Secret\", \"note\" : \"" + padding + "\", \"data\" : {\"password\" : \"swordfish\"}}",
                "yaml",
                manifest,
                "embedded",
                JsonObject.of("apiVersion", "v1", "kind", "ConfigMap", "metadata", JsonObject.of())
                        .put("data", JsonObject.of("file", manifest))
                        .encode());
        long before = node.revision();
        secrets.forEach((name, value) -> api.put("copies/" + name, value));
        api.put("copies/protobuf", Examples.secret("swordfish"));
        api.put("copies/reference", "{\"kind\":\"Secret\",\"name\":\"swordplay\",\"note\":\"" + padding + "\"}");

        open("keys?prefix=copies/&q=sword&in=both");
        browser.awaitText("kv-search footer", "5 found");
        assertThat(browser.text(".results")).contains("swordplay").doesNotContain("swordfish");
        open("changes?prefix=copies/");
        browser.awaitText("kv-feed", "swordplay");
        assertThat(browser.text("kv-feed")).containsOnlyOnce("kind");
        for (String name : secrets.keySet()) {
            open("changes?view=revert&prefix=copies/" + name + "&to=" + before);
            browser.click("kv-revert summary", name);
            browser.awaitText("main", "This is a secret");
            for (String tab : List.of("edit", "history", "value")) {
                open("keys?key=copies/" + name + "&tab=" + tab);
                browser.awaitText("main", "This is a secret");
                assertThat(browser.text("main")).doesNotContain("swordfish");
            }
            browser.click("button", "Reveal");
            browser.awaitText("main", "swordfish");
        }
    }

    @Test
    void hidesTheValueOfALockAndTheOtherChangeIfTheyAreSecret() {
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"e5\"}");
        api.send("POST", "locks/secrets%2Fjob", "{\"lease\":\"e5\",\"value\":\"swordfish\"}");
        open("leases");
        browser.awaitText("#locks", "a hidden value");
        assertThat(browser.text("main")).doesNotContain("swordfish");
        api.send("DELETE", "leases/e5", "");

        api.put("turning/key", "plain");
        open("keys?key=turning/key");
        edit("mine");
        api.put("turning/key", "kind: Secret\nstringData: {password: swordfish}");
        browser.click(CONFIRM, "Save");
        browser.awaitText("dialog", "This is a secret");
        assertThat(browser.text("body")).doesNotContain("swordfish");
        confirm("Save anyway");
    }

    @Test
    void countsTheLocksThatItCannotList() {
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"e6\"}");
        api.put("%FF/e6?lease=e6", "");
        open("leases");

        browser.awaitText("#locks", "Not listed: 1 lock");

        api.send("DELETE", "leases/e6", "");
    }

    @Test
    void showsTheQueueOfALockAndRevokesItsOwner() {
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"a1\"}");
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"b2\"}");
        api.send("POST", "locks/backup", "{\"lease\":\"a1\",\"value\":\"host-a\"}");
        api.put("backup/b2?lease=b2", "host-b");

        open("keys?key=backup/b2");
        edit("host-c");
        confirm("Save");
        open("leases");
        browser.awaitText("#locks tbody tr:last-child", "host-c");
        assertThat(browser.text("#locks tbody tr:first-child")).contains("backup", "owner", "host-a", "of 1 h");

        open("leases?id=a1");
        browser.click("#leases button", "Revoke");
        confirm("Revoke");
        assertThat(api.send("GET", "locks/backup", "")).contains("host-c", "00000000000000b2");
    }

    @Test
    void noPageIsWiderThanAPhone() {
        api.put("narrow/" + "long".repeat(50), "wide".repeat(500));
        Map<String, String> views = Map.of(
                "cluster",
                "follower",
                "keys?key=narrow/" + "long".repeat(50),
                "widewide",
                "changes",
                "Live",
                "usage?prefix=narrow/",
                "longlong",
                "leases",
                "Locks",
                "access",
                "No roles");
        browser.resize(375, 740);
        try {
            views.forEach((view, text) -> {
                open(view);
                browser.awaitText("main", text);
                assertThat(browser.evaluate("return Math.max(document.documentElement.scrollWidth,"
                                + " document.querySelector('main').scrollWidth) <= innerWidth"))
                        .as(view)
                        .isEqualTo("true");
            });
        } finally {
            browser.resize(1360, 900);
        }
    }

    @Test
    void mergesChangesOfDifferentLinesAndKeepsCrlf() {
        api.put("merge/key", "a: 1\r\nb: 1\r\n");
        open("keys?key=merge/key");
        edit("a: 1\nb: 2\nc: 2\n");
        assertThat(browser.count(".editing .token-property")).isEqualTo(3);
        api.put("merge/key", "a: 3\r\nb: 1\r\n");

        browser.click(CONFIRM, "Save");
        confirm("Save both changes");

        assertThat(api.bytes("merge/key")).asString().isEqualTo("a: 3\r\nb: 2\r\nc: 2\r\n");
        browser.click("kv-value button", "Copy");
        browser.awaitText(".toast", "Copied");
    }

    @Test
    void warnsOfAHeldLockAndDoesNotRestoreItsKey() {
        api.send("POST", "leases", "{\"ttl\":3600,\"id\":\"c3\"}");
        api.send("POST", "locks/held", "{\"lease\":\"c3\"}");
        open("keys?folder=held/");
        browser.click("button", "Delete prefix");
        browser.awaitText("dialog .notice", "1 of 1 key");
        open("keys?key=held/c3");
        browser.click(".detail button", "Delete");
        browser.awaitText("dialog", "holds a lock");
        confirm("Delete");

        open("changes?view=deleted&prefix=held/");
        browser.click("button.change", "lease");
        browser.click(CONFIRM, "Undo");

        browser.awaitText("dialog", "had a lease");
        assertThat(browser.count(CONFIRM)).isZero();
    }

    @Test
    void warnsBeforeAnUndoOverwritesALaterChange() {
        List.of("first", "mistake", "later").forEach(value -> api.put("later/key", value));
        open("changes?prefix=later/");
        browser.click("button.change", "mistake");
        browser.click(CONFIRM, "Undo");

        browser.awaitText("dialog", "written again later");
        confirm("Restore anyway");

        assertThat(api.bytes("later/key")).asString().isEqualTo("first");
    }

    @Test
    void anotherMemberShowsAnEarlierDeletionAndUndoesOnlyThat() {
        api.fill("lost/", 20);
        api.send("DELETE", "kv?prefix=lost/", "");
        api.put("lost/000003", "good");
        api.put("lost/new", "good");

        browser.open(cluster.member(1), "/ui/");
        browser.awaitText("#events", "deleted 20 keys. lost/");
        browser.click("#events a[href*=lost]", "Undo");
        browser.awaitText("kv-revert", "restores 19 deleted keys, keeps 1 later write");
        browser.click("kv-revert button", "Revert");
        confirm("Revert");

        assertThat(api.send("GET", "kv?prefix=lost/&count_only", "")).contains("\"count\":21");
        assertThat(api.bytes("lost/000003")).asString().isEqualTo("good");
    }

    @Test
    void bringsBackOnlyTheKeysOfAFolderThatWereDeletedOneByOne() {
        api.fill("singly/", 13);
        api.put("unwanted/key", "");
        for (int i = 0; i < 12; i++) {
            api.put("singly/000011", "written " + i);
            api.send("DELETE", "kv/singly/%06d".formatted(i), "");
        }
        api.send("DELETE", "kv/unwanted/key", "");
        api.put("singly/000012", "good");

        open("cluster");
        browser.click("#events a[href*=singly]", "Undo");
        browser.awaitText("kv-revert", "restores 12 deleted keys.");
        for (String plan : List.of("changes 1 value back", "restores 12 deleted keys.")) {
            browser.click("label", "Only deleted keys");
            browser.click("button", "Preview");
            browser.awaitText("kv-revert", plan);
        }
        browser.click("kv-revert button", "Revert");
        browser.awaitText("dialog", "fits one transaction");
        confirm("Revert");

        assertThat(api.bytes("singly/000011")).asString().isEqualTo("written 11");
        assertThat(api.send("GET", "kv?prefix=singly/&count_only", "")).contains("\"count\":13");
        assertThat(api.send("GET", "kv?prefix=unwanted/&count_only", "")).contains("\"count\":0");
        assertThat(api.bytes("singly/000012")).asString().isEqualTo("good");
    }

    @Test
    void readsSizesThatTakeLongLessOften() {
        open("usage");

        assertThat(
                        browser.evaluate(
                                "return import('./usage/sizes.js').then(m => [1, 2000].map(took => new m.SizesPoll({addController() {}}).pauseAfter(took)))"))
                .isEqualTo("[10000, 100000]");
    }

    @Test
    void readsTheTimesThatItShows() {
        open("cluster");
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

        for (Instant shown : List.of(now, now.minus(Duration.ofDays(40)))) {
            String read = browser.evaluate(
                    "return import('./core/format.js').then(f => f.pointOf(f.time(arguments[0])))", shown.toString());
            assertThat(Instant.parse(read)).isEqualTo(shown);
        }
        assertThat(
                        browser.evaluate(
                                "return import('./core/format.js').then(f => f.pointOf('2026-03-01 10:45:07.350 3 min 2 s ago'))"))
                .isEqualTo("2026-03-01T05:00:07.350Z");
    }

    @Test
    void aHiddenTabEndsItsWatchAndMissesNoChange() {
        String hide =
                "Object.defineProperty(document, 'hidden', {value: arguments[0], configurable: true}); document.dispatchEvent(new Event('visibilitychange'))";
        open("changes?prefix=tab/");
        browser.awaitText("kv-feed", "Live");

        browser.evaluate(hide, true);
        browser.await(
                "the watch has ended",
                () -> api.send("GET", "usage?prefix=tab/", "").contains("\"watchers\":[]"));
        api.put("tab/meanwhile", "");
        browser.evaluate(hide, false);

        browser.awaitText("kv-feed", "tab/meanwhile");
    }

    @Test
    void compactsAndStillRevertsToAnEarlierRevision() {
        api.put("space/key", new byte[200_000]);
        long first = node.revision();
        api.put("space/key", new byte[102_400]);
        open("usage");
        browser.awaitText("#sizes", "100 KiB");
        browser.awaitText("#space", "History");

        browser.click("#space button", "Compact");
        browser.awaitText("dialog", "The undo history keeps the old values");
        confirm("Compact");

        assertThat(new JsonObject(api.send("GET", "history?key=space/key", "")).getString("compact_revision"))
                .isEqualTo(Long.toString(first + 1));
        open("changes?view=revert&prefix=space/&to=" + first);
        browser.click("kv-revert button", "Revert 1 key");
        confirm("Revert");
        assertThat(api.bytes("space/key")).hasSize(200_000);
    }

    @Test
    void explainsAProxyThatChangesTheHost(@TempDir Path directory) throws Exception {
        api.put("bare/key", "old");
        try (Nginx proxy = new Nginx(directory, node, "")) {
            browser.open(proxy.url("keys?key=bare/key"));
            edit("new");
            browser.click(CONFIRM, "Save");

            browser.awaitText("dialog", "proxy_set_header Host $http_host");
            open("cluster");
        }
    }

    @Test
    void worksBehindAProxyThatHidesTheCluster(@TempDir Path directory) throws Exception {
        api.put("proxied/key", "old");
        try (Nginx proxy = new Nginx(
                directory,
                node,
                "proxy_http_version 1.1; proxy_set_header Host $http_host; location /api/v1/cluster { return 403; }")) {
            browser.open(proxy.url("cluster"));
            browser.awaitText("main", "cluster/status was 403");
            browser.open(proxy.url("changes?prefix=proxied/"));
            browser.awaitText("kv-feed", "old");
            api.send("DELETE", "kv/proxied/key", "");

            browser.click("button.change", "deleted");
            browser.click(CONFIRM, "Undo");
            confirm("Restore");

            assertThat(api.bytes("proxied/key")).asString().isEqualTo("old");
            assertThat(browser.text("main")).doesNotContain("does not answer");
            browser.click(".tabs a", "Revert");
            browser.awaitText("kv-reach", "Undo reaches back to revision 1");
            open("cluster");
        }
    }
}
