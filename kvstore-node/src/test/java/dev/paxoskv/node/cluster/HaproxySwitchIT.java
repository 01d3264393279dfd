package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.Move.etcdctl;
import static dev.paxoskv.node.cluster.Move.url;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shipped switch with a real HAProxy and a local etcd. {@code CutoverGuideIT} adds ssh and Patroni. */
@Tag("ci")
class HaproxySwitchIT {
    /** The owner of the files, but without root's right to ignore their modes. */
    private static final String UNPRIVILEGED = "unshare --map-user=65534 --map-group=65534 ";

    /** Without a node, the server {@code spare} stands in for it. */
    private static final String CHECK = " --to spare --check";

    @TempDir
    Path directory;

    @Test
    void badInputChangesNothing() throws IOException {
        try (Move move = new Move(directory)) {
            NodeProcess etcd = move.startEtcd("etcd");
            move.startProxy();
            String good = Move.SWITCH + stop("etcd");

            assertFails(move, 2, good + " --frm x", "unknown option '--frm'");
            assertFails(move, 2, good + " --to", "--to needs a value");
            assertFails(move, 2, good + " --to 'node;help'", "names of servers");
            assertFails(move, 2, good + " --to etcd", "in both --from and --to");
            assertFails(move, 2, good + " --stop etcd", "absolute path");
            assertFails(move, 1, good + " --socket none.sock", "none.sock is missing");
            assertFails(move, 1, good + " --socket haproxy.cfg", "cannot use HAProxy's socket");
            assertFails(move, 1, good + " --socket user.sock", "needs 'level admin'");
            assertFails(move, 1, good + " --backend shop", "no backend 'shop'");
            assertFails(move, 1, good + " --to n9", "no server 'n9', but only etcd,node,spare,sick");
            assertFails(move, 1, good + " --from spare", "'etcd' would keep its clients");
            assertFails(move, 1, good + " --from node --to etcd --check", "has clients before the cut-over");
            assertFails(move, 1, good + " --check", "nothing accepts connections at");
            assertFails(move, 1, good + " --to sick --check", "fails HAProxy's health check");
            assertFails(move, 1, good + stop("typo") + CHECK, "cannot read " + directory.resolve("typo"));
            assertFails(move, 1, "env FOLLOW_RUNNING_MEMBERS=2 " + good + stop("etcd/.") + CHECK, "names only 1");
            assertFails(move, 1, good, "works only in the --switch");
            assertThat(move.run("env FOLLOW_RUNNING_MEMBERS=1 " + good + CHECK)).contains("the switch can be made");
            assertThat(move.run(Move.SWITCH + CHECK)).contains("warning: without --stop");

            assertThat(etcd.isAlive()).isTrue();
            assertThat(directory.resolve("etcd/proxy")).doesNotExist();
            move.run(etcdctl(move.proxy, "put still etcd"));
        }
    }

    @Test
    void namesMissingPermissions() throws IOException {
        assumeTrue(Commands.succeeds("sh", "-c", UNPRIVILEGED + "true"), "skipped: no user namespaces");
        try (Move move = new Move(directory)) {
            move.startEtcd("etcd");
            move.startProxy();
            String check = UNPRIVILEGED + Move.SWITCH + CHECK;

            move.run(check);
            assertFails(move, 1, check + stop("etcd"), "cannot see its process");
            Files.setPosixFilePermissions(directory.resolve("etcd"), PosixFilePermissions.fromString("r-x------"));
            assertFails(move, 1, check + stop("etcd"), "cannot write to");
            Files.setPosixFilePermissions(directory.resolve("etcd"), PosixFilePermissions.fromString("rwx------"));
            Files.setPosixFilePermissions(
                    directory.resolve("admin.sock"), PosixFilePermissions.fromString("r--------"));
            assertFails(move, 1, check, "may not use the socket");
        }
    }

    @Test
    void needsOnlyOneOfPerlAndPython() throws IOException {
        assumeTrue(Commands.succeeds("python3", "-c", ""), "skipped: python3 is not installed");
        try (Move move = new Move(directory)) {
            move.startEtcd("etcd");
            move.startProxy();
            move.run("sh -c 'mkdir bin && ln -s $(which bash grep sleep timeout) bin'");
            String check = "env PATH=" + directory.resolve("bin") + " " + Move.SWITCH + CHECK;

            assertFails(move, 1, check, "needs perl or python3");
            move.run("python3 -c 'import os, sys; os.symlink(os.path.realpath(sys.executable), \"bin/python3\")'");
            move.run(check);
            assertFails(move, 1, check + " --socket haproxy.cfg", "cannot use HAProxy's socket");
        }
    }

    @Test
    void movesTheClientsAndStopsEtcdUntilItIsUndone() throws IOException {
        try (Move move = new Move(directory)) {
            NodeProcess etcd = move.startEtcd("etcd");
            move.startProxy();
            move.run(etcdctl(move.etcd, "snapshot save etcd.db"));
            move.restore("--follow");
            move.startNode();
            String good = Move.SWITCH + stop("etcd");
            String cutover = "paxoskv follow cutover --max-pause 1m --stopped-for 1ms --source %s --client-address %s"
                    .formatted(url(move.etcd), url(move.proxy));

            assertFails(move, 4, cutover + " --dry-run --switch '" + good + " --to n9'", "no server 'n9'");
            for (String wrong : List.of(url(move.etcd), "http://" + move.proxy.host() + ":" + move.proxy.http())) {
                String dryRun = cutover.replace(url(move.proxy), wrong) + " --dry-run --switch '" + good + "'";
                assertFails(move, 4, dryRun, "must be the address of HAProxy");
            }
            assertFails(move, 4, cutover + " --switch '" + good + stop("typo") + "'", "has changed nothing");
            assertThat(move.run(cutover + " --dry-run --switch '" + good + "; touch ran'"))
                    .contains("ready for the cut-over");
            assertThat(directory.resolve("ran")).doesNotExist();
            assertClosesConnections(move);

            // a second command keeps the check from finding the mistake before the pause
            assertFails(move, 1, cutover + " --switch 'true; " + good + stop("typo") + "'", "cannot stop the etcd of");
            etcd.awaitEnd(TestCluster.PATIENCE);
            assertThat(move.attempt("etcd " + move.etcdMember("etcd")).output()).contains("invalid datadir");
            move.run("env FOLLOW_REVISION=1 " + good);

            assertFails(move, 1, "env PAXOSKV_ENDPOINTS=invalid://x " + good + " --undo", "cannot tell whether");
            move.run(good + " --undo");
            NodeProcess restarted = move.startEtcd("etcd");
            move.run("paxoskv follow abort --source " + url(move.etcd));
            move.run(etcdctl(move.proxy, "put back again"));
            assertThat(move.get(move.etcd, "back").path("kvs")).hasSize(1);

            assertThat(move.run(cutover + " --switch '" + good + "'")).contains("completed: etcd has stopped");
            restarted.awaitEnd(TestCluster.PATIENCE);
            assertFails(move, 1, good + " --undo", "the cluster is live");
            assertThat(directory.resolve("etcd/proxy")).exists();
            move.run(etcdctl(move.proxy, "put moved yes"));
            assertThat(move.get(move.node, "moved").path("kvs")).hasSize(1);
        }
    }

    /** etcd keeps running here, so only HAProxy can end the watch. */
    private void assertClosesConnections(Move move) throws IOException {
        try (Socket client = new Socket(move.proxy.host(), move.proxy.grpc())) {
            client.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
            String body = "{\"create_request\": {\"key\": \"YQ==\"}}";
            client.getOutputStream()
                    .write(("POST /v3/watch HTTP/1.1\r\nHost: etcd\r\nContent-Length: " + body.length() + "\r\n\r\n"
                                    + body)
                            .getBytes(US_ASCII));
            assertThat(client.getInputStream().readNBytes(12))
                    .asString(US_ASCII)
                    .isEqualTo("HTTP/1.1 200");
            move.run(Move.SWITCH);
            assertThat(catchIOException(() -> client.getInputStream().readAllBytes()) instanceof SocketTimeoutException)
                    .as("the watch is still open")
                    .isFalse();
        }
        move.run(Move.SWITCH + " --undo --force");
    }

    private String stop(String data) {
        return " --stop " + directory.resolve(data);
    }

    private static void assertFails(Move move, int exitCode, String line, String message) {
        Program program = move.attempt(line);
        assertThat(program.output()).as(line).contains(message);
        assertThat(program.exitCode()).as(program.output()).isEqualTo(exitCode);
    }
}
