package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.Auth;
import dev.paxoskv.client.ClientBuilder;
import dev.paxoskv.client.Condition;
import dev.paxoskv.client.DiffOptions;
import dev.paxoskv.client.Keys;
import dev.paxoskv.client.Op;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.Watch;
import dev.paxoskv.client.WriteOptions;
import dev.paxoskv.node.main.CommandLineRun;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the user "script", who may write config/ and read shared/, and the audit log learn of denied REST requests. */
@Tag("ci")
@Timeout(900)
class DeniedRequestsIT {
    @TempDir
    Path directory;

    private int seenEntries;

    @Test
    void errorsAndEntriesNameTheUserTheAccessAndTheKey() throws Exception {
        try (TestCluster cluster = TestCluster.in(directory)
                .with("PAXOSKV_AUDIT_FILE", directory.resolve("audit.log").toString())
                .build(1)) {
            NodePorts ports = cluster.start().awaitLeader().ports();
            String endpoint = ports.httpAddress();
            try (PaxosKvClient root = client(endpoint, "root").build();
                    PaxosKvClient script = client(endpoint, "script").build();
                    PaxosKvClient once =
                            client(endpoint, "script").exactlyOnce().build()) {
                addUsers(root.auth());
                denyKeys(script);
                denyKeys(once);
                denyImport(endpoint);
                denyWithoutStoredKeys(root, script);
                denyOthers(root, script);
            }
        }
        assertThat(Files.readString(directory.resolve("audit.log"))).doesNotContain("hidden", "\u202e");
    }

    private static ClientBuilder client(String endpoint, String user) {
        return ClientBuilder.fromEnvironment(
                Map.of("PAXOSKV_ENDPOINTS", endpoint, "PAXOSKV_USER", user + ":pw", "PAXOSKV_TIMEOUT", "5m"));
    }

    private static void addUsers(Auth auth) {
        auth.addUser("root", "pw");
        auth.grantRole("root", "root");
        auth.addRole("app");
        auth.grantPermission("app", Auth.Access.READWRITE, Keys.prefix("config/"));
        auth.grantPermission("app", Auth.Access.READ, Keys.prefix("shared/"));
        auth.addUser("script", "pw");
        auth.grantRole("script", "app");
        auth.enable();
    }

    private void denyKeys(PaxosKvClient kv) {
        Op permitted = Op.put("config/a", "1");
        assertThat(kv.txn()
                        .then(permitted, Op.get(Keys.of("shared/a")))
                        .commit()
                        .succeeded())
                .isTrue();
        assertDenied(() -> kv.put("shared/a", "1"), "write", "the key \"shared/a\"");
        assertDenied(() -> kv.get("a\n\"\u202e"), "read", "the key \"a\\n\\\"\\u202e\"");
        assertDenied(() -> kv.get("k".repeat(500)), "read", "the key \"" + "k".repeat(180) + "...\"");
        assertDenied(() -> kv.list(Keys.prefix("conf")), "read", "the prefix \"conf\"");
        assertDenied(() -> kv.count(Keys.prefix("")), "read", "all keys");
        assertDenied(() -> kv.deleteAll(Keys.prefix("shared/")), "write", "the prefix \"shared/\"");
        assertDenied(() -> kv.history("x"), "read", "the key \"x\"");
        assertDenied(() -> kv.txn().then(Op.get(Keys.of("y"))).commit(), "read", "the key \"y\"");
        assertDenied(() -> kv.txn().then(permitted).otherwise(Op.put("z", "1")).commit(), "write", "the key \"z\"");
        assertDenied(
                () -> kv.txn()
                        .when(Condition.key("c").isAbsent())
                        .then(permitted)
                        .commit(),
                "read",
                "the key \"c\"");
    }

    private void denyImport(String endpoint) {
        String keys = "{\"key\":\"config/a\",\"value\":\"1\"}\n{\"key\":\"confg/b\",\"value\":\"2\"}\n{\"end\":true}\n";
        CommandLineRun run = CommandLineRun.withInput(
                keys.getBytes(UTF_8), "import", "-", "--endpoints", endpoint, "--user", "script:pw", "--timeout=5m");
        assertThat(run.errors())
                .contains("the user \"script\" has no permission to write the key \"confg/b\"", "imported 0 keys")
                .doesNotContain("--skip");
        assertAudited("write", "the key \"confg/b\"");
    }

    private void denyWithoutStoredKeys(PaxosKvClient root, PaxosKvClient kv) {
        String lease = root.leases().grant(Duration.ofHours(1));
        long before = root.put("hidden", "1", new WriteOptions().lease(lease));
        String keys = "all keys of the lease " + lease;
        assertDenied(() -> kv.leases().revoke(lease), "write", keys);
        assertDenied(() -> kv.leases().renew(lease), "write", keys);
        assertDenied(() -> kv.put("config/a", "1", new WriteOptions().lease(lease)), "write", keys);
        assertDenied(() -> kv.leases().find(lease), "read", keys);
        assertDenied(() -> kv.leases().ids(), "read", "the keys of all leases");
        root.put("shared/hidden", "1");
        assertDenied(
                () -> kv.diff(Keys.prefix("shared/"), DiffOptions.since(before)).revert(),
                "write",
                "the prefix \"shared/\"");
    }

    private void denyOthers(PaxosKvClient root, PaxosKvClient kv) throws InterruptedException {
        assertDenied(() -> kv.tryLock("shared/lock", Duration.ZERO), "write", "the key \"shared/lock/");
        assertDenied(() -> kv.lockOwner("locks/a"), "read", "the prefix \"locks/a/\"");
        assertDenied(() -> kv.admin().compact(1), "administer", "the cluster");
        assertDenied(() -> kv.auth().user("root"), "read", "information about the user \"root\"");
        assertDenied(() -> kv.auth().role("root"), "read", "the role \"root\"");
        // before it opens a stream, the client reads the first key of the watch
        assertDenied(() -> kv.watch(Keys.prefix("w/")).poll(PATIENCE), "read", "the key \"w/\"");
        try (Watch watch = kv.watch(Keys.prefix("shared/"))) {
            root.put("shared/a", "1");
            assertThat(watch.poll(PATIENCE)).isPresent();
            root.auth().revokePermission("app", Keys.prefix("shared/"));
            root.put("shared/a", "2");
            assertDenied(() -> watch.poll(PATIENCE), "read", "the prefix \"shared/\"");
        }
    }

    private void assertDenied(ThrowingCallable request, String access, String target) {
        assertThatThrownBy(request)
                .hasMessageContaining("the user \"script\" has no permission to " + access + " " + target)
                .hasMessageNotContaining("hidden");
        assertAudited(access, target);
    }

    /** A client may send a request again, so only the entries since the last match count. */
    private void assertAudited(String access, String target) {
        Await.until(() -> access + " " + target + " in " + entries(), PATIENCE, () -> {
            List<JsonObject> all = entries();
            boolean found = all.stream()
                    .skip(seenEntries)
                    .anyMatch(entry -> "rejected".equals(entry.getString("event"))
                            && "script".equals(entry.getString("user"))
                            && access.equals(entry.getString("access"))
                            && entry.getString("target", "").startsWith(target));
            seenEntries = found ? all.size() : seenEntries;
            return found;
        });
    }

    private List<JsonObject> entries() {
        try {
            return Files.readAllLines(directory.resolve("audit.log")).stream()
                    .filter(line -> line.endsWith("}"))
                    .map(JsonObject::new)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
