package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.Move.await;
import static dev.paxoskv.node.cluster.Move.etcdctl;
import static dev.paxoskv.node.cluster.Move.url;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Takes the steps of the guide "Migrate from etcd" with a real etcd. */
@Tag("full")
@Timeout(900)
class MoveBySnapshotIT {
    @TempDir
    Path directory;

    @Test
    void aWatcherSeesEachChangeOnceInBothDirections() throws IOException {
        try (Move move = new Move(directory)) {
            NodeProcess etcd = move.startEtcd("old");
            move.startProxy();
            NodeProcess watcher = move.start(etcdctl(move.proxy, "watch --prefix app/ --rev 1"));
            String lease = move.putWithLease(move.etcd, "app/worker", 5);
            move.run(fence(move.etcd));
            long revision = move.get(move.etcd, "any").at("/header/revision").asLong();
            move.run(etcdctl(move.etcd, "snapshot save etcd.db"));
            assertThat(move.restore("")).contains("at revision " + revision + ",");
            move.run("paxoskv snapshot status etcd.db");
            await(
                    etcd,
                    "the lease is overdue",
                    () -> move.run(etcdctl(move.etcd, "lease timetolive -w json " + lease))
                            .contains("\"ttl\":-"));
            move.run("./disconnect etcd");
            NodeProcess node = move.startNode();
            compare(move, "--at " + revision, ExitCode.OK);
            move.run("./connect node");
            assertThat(move.get(move.etcd, "any").at("/header/revision").asLong())
                    .isEqualTo(revision);
            etcd.kill();
            move.run(etcdctl(move.proxy, "put app/moved 1"));
            await(watcher, "the lease expires", () -> watcher.output().contains("DELETE"));

            move.putWithLease(move.proxy, "lasting", 3600);
            move.run(fence(move.node));
            move.run("paxoskv snapshot save last.snapshot");
            move.run("paxoskv snapshot export last.snapshot --format etcd --to back.db");
            move.run("etcdutl snapshot restore back.db " + move.etcdMember("back"));
            move.run("./disconnect node");
            move.startEtcd("back");
            compare(move, "", ExitCode.OK);
            node.kill();
            move.run("./connect etcd");
            move.run(etcdctl(move.proxy, "put app/returned 1"));

            await(watcher, "the last event arrives", () -> watcher.output().contains("app/returned"));
            assertThat(watcher.output().lines().filter(line -> line.startsWith("app/")))
                    .containsExactlyInAnyOrder("app/worker", "app/worker", "app/moved", "app/returned");
        }
    }

    @Test
    void onlyEtcdConfirmsALeaseAfterTheWayBack() throws IOException {
        try (Move move = new Move(directory)) {
            NodeProcess node = move.startNode();
            String lease = move.putWithLease(move.node, "lock", 3600);
            move.run(fence(move.node));
            assertThat(move.run(etcdctl(move.node, "alarm disarm"))).contains("CORRUPT");
            for (String command : List.of("user add root:secret", "user grant-role root root", "auth enable")) {
                move.run(etcdctl(move.node, command));
            }
            assertThat(move.attempt(fence(move.node)).exitCode()).isNotZero();
            move.run(fence(move.node) + login(move));
            node.kill();
            move.startNode();

            String root = " --user root:secret";
            String token = login(move);
            assertThat(move.run(etcdctl(move.node, "alarm list" + root))).containsPattern("memberID:1 +alarm:CORRUPT");
            assertThat(move.attempt(etcdctl(move.node, "del lock" + root)).output())
                    .contains("has fenced");
            assertThat(move.run("curl -s %s/v3/lease/keepalive -d '{\"ID\":\"%d\"}'%s"
                            .formatted(url(move.node), Long.parseLong(lease, 16), token)))
                    .contains("has fenced");
            assertThat(move.run("curl -s " + url(move.node) + "/readyz")).contains("has fenced");
            assertThat(paxoskv(move, "status" + root, ExitCode.OK)).contains("has fenced");
            assertThat(paxoskv(move, "diagnose" + root, ExitCode.UNAVAILABLE)).contains("has fenced");

            paxoskv(move, "snapshot save " + directory.resolve("last.snapshot") + root, ExitCode.OK);
            Files.writeString(directory.resolve("password"), "secret");
            move.run("paxoskv snapshot export last.snapshot --format etcd --to back.db --root-password-file password");
            move.run("etcdutl snapshot restore back.db " + move.etcdMember("back"));
            move.startEtcd("back");
            compare(move, "--source-user root:secret" + root, ExitCode.OK);
            assertThat(move.run(etcdctl(move.etcd, "lease keep-alive --once " + lease + root)))
                    .contains("TTL(3600)");
            move.run(etcdctl(move.etcd, "del lock" + root));
        }
    }

    @Test
    void anAlarmOfARealMemberIsNoFence() {
        try (Move move = new Move(directory)) {
            move.startEtcd("old");
            String member = Long.toUnsignedString(Long.parseUnsignedLong(
                    move.run(etcdctl(move.etcd, "member list"))
                            .split(",", -1)[0]
                            .strip(),
                    16));
            move.run(fence(move.etcd).replace("\"1\"", '"' + member + '"'));
            move.run(etcdctl(move.etcd, "snapshot save etcd.db"));

            assertThat(move.attempt("paxoskv snapshot status etcd.db").exitCode())
                    .isOne();
            assertThat(move.restore("--ignore-corrupt-alarm")).containsPattern("at revision \\d{13,},");
        }
    }

    /** The same command fences either store. */
    private static String fence(NodePorts store) {
        return "curl --fail " + url(store) + "/v3/maintenance/alarm"
                + " -d '{\"action\":\"ACTIVATE\",\"memberID\":\"1\",\"alarm\":\"CORRUPT\"}'";
    }

    /** Returns the option of curl with a new token of root. */
    private static String login(Move move) {
        String answer = move.run("curl -s --fail " + url(move.node) + "/v3/auth/authenticate"
                + " -d '{\"name\":\"root\",\"password\":\"secret\"}'");
        return " -H 'Authorization: "
                + Wire.tree(answer.getBytes(UTF_8)).path("token").asText() + "'";
    }

    @Test
    void theComparisonPassesOnlyForEqualStores() {
        try (Move move = new Move(directory)) {
            NodeProcess etcd = move.startEtcd("old");
            move.fill("a", 100, 10);
            move.fill("b", 10, 1_400_000);
            move.putWithLease(move.etcd, "lock", 3600);
            for (String command : List.of(
                    "role add app",
                    "role grant-permission app read a --prefix",
                    "user add root:secret",
                    "user grant-role root root",
                    "auth enable")) {
                move.run(etcdctl(move.etcd, command));
            }
            move.run(etcdctl(move.etcd, "--user root:secret snapshot save etcd.db"));
            assertThat(move.restore("--bump-revision 0")).contains("at revision 112,");
            move.startNode();
            String logins = "--user root:secret --source-user root:secret";

            assertThat(compare(move, logins, ExitCode.OK)).contains("equal at revision 112: 111 keys");
            assertThat(compare(move, "", ExitCode.ERROR)).contains("--source-user");
            assertThat(compare(move, logins + " --at 113", ExitCode.CONFLICT)).contains("revision: 112");

            for (String command : List.of(
                    "auth disable",
                    "put lock leased",
                    "lease grant 3600",
                    "user grant-role root app",
                    "role grant-permission app read b")) {
                move.run(etcdctl(move.etcd, "--user root:secret " + command));
            }
            assertThat(compare(move, logins, ExitCode.CONFLICT))
                    .contains("revision: 113 in the source, 112", "authentication:", "user root:", "role app:")
                    .containsPattern("lease \\w+: only in the source");
            move.run(etcdctl(move.node, "--user root:secret put lock leased --ignore-lease"));
            assertThat(compare(move, logins + " --at 113", ExitCode.CONFLICT))
                    .contains("key lock: lease 0 in the source");
            compare(move, logins + " --at 112", ExitCode.OK);

            move.run(etcdctl(move.etcd, "compact 113"));
            assertThat(compare(move, logins + " --at 112", ExitCode.ERROR)).contains("compacted");
            etcd.kill();
            compare(move, logins, ExitCode.UNAVAILABLE);
            assertThat(compare(move, logins + " --source " + url(move.node), ExitCode.ERROR))
                    .contains("the same cluster");
        }
    }

    private static String compare(Move move, String flags, int exitCode) {
        return paxoskv(move, "compare --source " + url(move.etcd) + " " + flags, exitCode);
    }

    private static String paxoskv(Move move, String command, int exitCode) {
        String line = command.strip() + " --timeout 2m --endpoints " + url(move.node.withGrpcOnHttp());
        CommandLineRun run = CommandLineRun.of(line.split(" ", -1));
        String output = run.text() + run.errors();
        assertThat(run.exitCode()).as(output).isEqualTo(exitCode);
        return output;
    }
}
