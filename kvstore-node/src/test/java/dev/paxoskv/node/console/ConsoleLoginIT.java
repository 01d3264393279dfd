package dev.paxoskv.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The console of a cluster that requires a login. Alice may write app/, and read shared/. */
@Tag("full")
class ConsoleLoginIT extends ConsoleTestBase {
    @BeforeAll
    void requireALogin() {
        api.put("app/color", "blue");
        api.put("shared/motto", "read me");
        api.put("hidden/salary", "1");
        for (String prefix : List.of("app/old/", "hidden/old/")) {
            api.fill(prefix, prefix.length() + 10);
            api.send("DELETE", "kv?prefix=" + prefix, "");
        }
        enableUsers(api);
    }

    private static void enableUsers(Api api) {
        api.send("POST", "auth/users", "{\"name\":\"root\",\"password\":\"secret\"}");
        api.send("PUT", "auth/users/root/roles/root", "");
        api.send("POST", "auth/users", "{\"name\":\"alice\",\"password\":\"wonder\"}");
        api.send("POST", "auth/roles", "{\"name\":\"app\"}");
        api.send("PUT", "auth/roles/app/permissions?access=readwrite&prefix=app/", "");
        api.send("PUT", "auth/roles/app/permissions?access=read&prefix=shared/", "");
        api.send("PUT", "auth/users/alice/roles/app", "");
        api.send("POST", "auth/enable", "");
    }

    @AfterEach
    void forgetTheLogin() {
        browser.evaluate("sessionStorage.clear()");
    }

    private void logIn(String user, String password) {
        browser.type("input[name=user]", user);
        browser.type("input[name=password]", password, Keys.ENTER);
    }

    @Test
    void offersAUserOnlyWhatItMayDo() {
        open("keys");
        logIn("alice", "wrong");
        browser.awaitText(".notice", "password");
        logIn("alice", "wonder");

        browser.click(ROW, "shared/");
        assertThat(browser.text("kv-tree")).contains("app/").doesNotContain("hidden");
        browser.click(ROW, "motto");
        browser.awaitText("kv-value", "read me");
        assertThat(browser.text(".detail header .buttons")).isBlank();

        browser.click(ROW, "app/");
        browser.click(ROW, "color");
        edit("red");
        confirm("Save");

        browser.click("aside a", "Changes");
        browser.awaitText("kv-feed", "red");
        browser.click("kv-feed button.row", "app/color");
        browser.awaitText("dialog", "by alice");
        browser.click("dialog a", "See its history");
        browser.awaitText("kv-history", "by alice");
        open("changes?view=revert&prefix=app/color&to=2");
        browser.click("kv-revert summary", "app/color");
        browser.awaitText("kv-revert", "Last changed by alice");
        browser.click("aside a", "Usage");
        browser.awaitText("#sizes", "app/");
        browser.awaitText("#hot-keys", "app/color");
        assertThat(browser.text("main")).doesNotContain("hidden");
        browser.click("aside a", "Cluster");
        browser.awaitText("#members", "follower");
        browser.awaitText("#events", "deleted 21 keys");
        assertThat(browser.text("#events"))
                .contains("app/old/")
                .doesNotContain("hidden")
                .containsOnlyOnce("Undo");
        assertThat(browser.count("main .card button")).isZero();
        browser.click("aside a", "Access");
        browser.awaitText("#me", "read and write prefix app/");
        assertThat(browser.count("main button, #users")).isZero();

        browser.click("aside button", "Log out");
        browser.awaitText("h1", "Log in");
    }

    @Test
    void rootLogsInWithATokenAndManagesUsers() {
        String login = api.send("POST", "auth/login", "{\"user\":\"root\",\"password\":\"secret\"}");
        open("access");
        browser.click("button", "Token");
        browser.type("input[name=token]", new JsonObject(login).getString("token"), Keys.ENTER);

        browser.click("button", "New role");
        browser.type("dialog input", "<i>audit</i>");
        confirm("Create");
        browser.awaitText("#roles tbody tr:first-child", "<i>audit</i>");
        browser.click("#roles button", "Add a permission");
        browser.type("dialog input", "hidden/");
        confirm("Add");
        browser.click("button", "New user");
        browser.type("dialog input[name=name]", "aaron");
        browser.type("dialog input[name=password]", "builder");
        browser.type("dialog input[name=repeated]", "builder");
        confirm("Create");
        browser.awaitText("#users tbody tr:first-child", "aaron");
        browser.click("#users button", "Grant a role");
        browser.click("dialog option", "<i>audit</i>");
        confirm("Grant");

        browser.click("aside button", "Log out");
        logIn("aaron", "builder");
        browser.click("aside a", "Keys");
        browser.awaitText(ROW, "hidden/");
        assertThat(browser.text("main")).doesNotContain("app/", "New key");
    }

    @Test
    void namesTheUserWhoHoldsALock() {
        Api alice = api.loggedIn("alice", "wonder");
        alice.send("POST", "leases", "{\"ttl\":3600,\"id\":\"f1\"}");
        alice.send("POST", "locks/app%2Fjob", "{\"lease\":\"f1\"}");
        open("leases");
        logIn("root", "secret");

        browser.awaitText("#locks td.wide", "alice");

        assertThat(browser.text("#locks td.wide")).doesNotContain("f1");
        alice.send("DELETE", "leases/f1", "");
    }

    @Test
    void logsInWithoutAQuorum() {
        try {
            cluster.member(1).process().kill();
            cluster.member(2).process().kill();
            open("cluster");
            logIn("alice", "wonder");

            browser.awaitText(".notice.critical", "quorum");
            assertThat(browser.evaluate("return sessionStorage.length + localStorage.length"))
                    .isEqualTo("0");
        } finally {
            cluster.start();
        }
    }

    @Test
    void keepsAnEditWhenTheLoginEnds() {
        open("keys?key=app/draft&tab=edit");
        logIn("alice", "wonder");
        browser.type("textarea", "not lost");

        browser.evaluate("sessionStorage.setItem('paxoskv.token', 'expired')");
        browser.awaitText(".notice", "Your login has ended");
        logIn("alice", "wonder");

        browser.click("button", "Review and save");
        confirm("Create");
        browser.awaitText("kv-value", "not lost");
    }

    /** Creates a user whose role may write the folder of that name, and returns the client of root. */
    private Api createOwner(String name) {
        Api root = api.loggedIn("root", "secret");
        root.put(name + "/key", "classified");
        root.send(
                "POST",
                "auth/users",
                JsonObject.of("name", name, "password", name).encode());
        root.send("POST", "auth/roles", JsonObject.of("name", name).encode());
        root.send("PUT", "auth/roles/" + name + "/permissions?access=readwrite&prefix=" + name + "/", "");
        root.send("PUT", "auth/users/" + name + "/roles/" + name, "");
        return root;
    }

    @Test
    void closesADialogWhenTheLoginEnds() {
        Api root = createOwner("yara");
        open("keys?key=yara/key");
        logIn("yara", "yara");
        browser.click(".detail button", "Delete");
        browser.awaitText("dialog", "classified");

        root.send("PUT", "auth/users/yara/password", "{\"password\":\"changed\"}");

        browser.awaitText(".notice", "Your login has ended");
        browser.awaitNone("dialog");
        assertThat(browser.text("body")).doesNotContain("classified");
    }

    @Test
    void removesValuesButKeepsTheEditOfAUserWhoLosesARole() {
        Api root = createOwner("zoe");
        open("keys?q=class&in=both&key=zoe/key");
        logIn("zoe", "zoe");
        browser.awaitText(".results", "classified");
        edit("my edit");
        browser.awaitText("dialog", "classified");

        root.send("PUT", "auth/roles/zoe/permissions?access=read&prefix=shared/", "");
        browser.await(
                "the page knows the added permission",
                () -> browser.evaluate("return import('./core/session.js').then(s => s.session.me.permissions.length)")
                        .equals("2"));
        assertThat(browser.text("dialog")).contains("classified");

        root.send("DELETE", "auth/users/zoe/roles/zoe", "");
        browser.awaitText("kv-editor", "cannot save");
        browser.awaitNone("dialog");
        assertThat(browser.text("body")).doesNotContain("classified");

        root.send("PUT", "auth/users/zoe/roles/zoe", "");
        browser.click("button", "Review and save");
        confirm("Save");
        assertThat(root.bytes("zoe/key")).asString().isEqualTo("my edit");

        open("keys?folder=zoe/");
        browser.awaitText("kv-folder", "zoe/key");
        root.send("DELETE", "auth/users/zoe/roles/zoe", "");
        browser.await("the sizes are gone", () -> !browser.text("body").contains("zoe/key"));
    }

    /** A proxy presents the certificate, because a browser without a window cannot choose one. */
    @Test
    void aUserWithACertificateSwitchesToAnotherUserAndBack(@TempDir Path directory) throws IOException {
        String directives =
                "proxy_set_header Host $http_host; proxy_ssl_protocols TLSv1.3; proxy_ssl_certificate %s; proxy_ssl_certificate_key %s;"
                        .formatted(TestCertificates.USER.certificate(), TestCertificates.USER.key());
        open("cluster"); // the cleanup needs a page, also if nginx is missing
        try (TestCluster secure = new TestCluster(1, directory);
                Nginx proxy = new Nginx(directory, "https", secure.member(0), directives)) {
            secure.member(0).process().with("PAXOSKV_TLS_MODE", "optional").with(TestCertificates.NODE.variables());
            enableUsers(new Api(secure.start().member(0)));
            browser.open(proxy.url("keys"));
            browser.click("aside a", "Switch user");
            browser.click("a", "Continue as alice");

            browser.click("aside a", "Switch user");
            logIn("root", "secret");
            browser.awaitText("#user", "root");

            browser.click("aside button", "Log out");
            browser.awaitText("#user", "alice");
            open("cluster");
        }
    }
}
