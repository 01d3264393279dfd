package dev.paxoskv.node.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
        confirm("Save");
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
        confirm("Create");

        assertThat(api.bytes("feed/a")).asString().isEqualTo("kept");
        browser.awaitText("#received", "3 changes");
    }

    @Test
    void deletesAPrefixOnlyIfItIsTypedAndRevertsIt() {
        List.of("a", "b", "c").forEach(name -> api.put("gone/" + name, name));
        open("keys?folder=gone/");
        browser.click("button", "Delete prefix");
        browser.awaitText("dialog h2", "Delete 3 keys?");
        browser.type("dialog input", "gone", Keys.ENTER);
        assertThat(browser.count(CONFIRM + ":disabled")).isOne();
        browser.press("dialog input", "/");
        confirm("Delete 3 keys");
        assertThat(api.send("GET", "kv?prefix=gone/&count_only", "")).contains("\"count\":0");

        browser.click(".toast a", "Revert");
        browser.awaitText("kv-revert", "restores 3 deleted keys");
        api.put("gone/c", "newer than the preview");
        browser.click("kv-revert button", "Revert 3 keys");
        confirm("Revert");

        browser.awaitText("kv-revert", "Reverted 2 keys");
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
    void showsKubernetesObjectsByKindAndMasksSecrets() {
        api.put("/registry/pods/shop/web", kubernetes("Pod", "web", "nginx:1.29"));
        api.put("/registry/secrets/shop/db", kubernetes("Secret", "db", "hunter2"));

        open("keys?key=/registry/pods/shop/web");
        browser.awaitText("kv-value pre", "2: \"nginx:1.29\"");
        assertThat(browser.text(".object")).contains("Pod", "shop/web");
        assertThat(browser.text(".detail .buttons")).doesNotContain("Edit");

        Map<String, String> views = Map.of(
                "keys?key=/registry/secrets/shop/db&tab=history", "This is a secret",
                "keys?q=hunter&in=both", "in a secret",
                "changes?prefix=/registry/", "Secret shop/db",
                "usage", "/registry/secrets/");
        views.forEach((view, text) -> {
            open(view);
            browser.awaitText("main", text);
            assertThat(browser.text("main")).doesNotContain("hunter2");
        });
        open("keys?key=/registry/secrets/shop/db");
        browser.click("button", "Reveal");
        browser.awaitText("kv-value pre", "hunter2");
    }

    private static String kubernetes(String kind, String name, String content) {
        String object = field(1, field(1, name) + field(3, "shop")) + field(2, content);
        return "k8s\0" + field(1, field(1, "v1") + field(2, kind)) + field(2, object);
    }

    /** A field of protobuf with fewer than 128 bytes. */
    private static String field(int number, String content) {
        return Character.toString(number << 3 | 2) + Character.toString(content.length()) + content;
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
}
