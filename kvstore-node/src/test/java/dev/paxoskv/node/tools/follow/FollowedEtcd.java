package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.AuthEnableRequest;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.AuthUserGrantRoleRequest;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.SnapshotRequest;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.NodeProcess;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.api.etcd.EtcdProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real etcd, and a node that is restored from its snapshot to follow it. {@code -Detcd.binary} selects the executable. If they
 * are secure, both need TLS, and the commands log in with passwords, for which etcd's tokens expire within seconds.
 */
final class FollowedEtcd implements AutoCloseable {
    final StoreClient etcd;
    final StoreClient copy;
    final NodeProcess follower;

    private final NodePorts etcdPorts = NodePorts.free(1).getFirst();
    private final NodePorts nodePorts = NodePorts.free(1).getFirst();
    private final Path directory;
    private final boolean secure;
    private final boolean nodeHasTls;
    private final String nodeHost;
    private final NodeProcess etcdProcess;
    private final NodeProcess node;

    FollowedEtcd(Path directory, boolean secure) {
        this(directory, secure, secure);
    }

    FollowedEtcd(Path directory, boolean secure, boolean nodeHasTls) {
        this(directory, secure, nodeHasTls, "127.0.0.1");
    }

    /** @param nodeHost the host of the node's client URL, which its certificate may lack */
    FollowedEtcd(Path directory, boolean secure, boolean nodeHasTls, String nodeHost) {
        assumeTrue(EtcdProcess.binary().isPresent(), "skipped: etcd is not installed");
        this.directory = directory;
        this.secure = secure;
        this.nodeHasTls = nodeHasTls;
        this.nodeHost = nodeHost;
        etcdProcess = new NodeProcess(etcdFlags(), directory.resolve("etcd.log"))
                .launchedBy(EtcdProcess.binary().orElseThrow());
        node = new NodeProcess(nodeFlags(), directory.resolve("node.log"));
        if (secure && nodeHasTls) {
            node.with("PAXOSKV_TLS_CLIENT_CERT_AUTH", "true");
        }
        follower = process("follower", "run", "--compare-interval=5s");
        etcd = new StoreClient(etcdPorts.grpc(), secure);
        copy = new StoreClient(nodeHost, nodePorts.grpc(), nodeHasTls);
    }

    private static String address(int port) {
        return "127.0.0.1:" + port;
    }

    private String url(int port) {
        return (secure ? "https://" : "http://") + address(port);
    }

    private String nodeUrl(String address) {
        return (nodeHasTls ? "https://" : "http://") + address;
    }

    private String grpcAddress() {
        return nodeHost + ":" + nodePorts.grpc();
    }

    private static List<String> flags(boolean condition, List<String> always, String... more) {
        return condition ? Stream.concat(always.stream(), Stream.of(more)).toList() : always;
    }

    private List<String> etcdFlags() {
        String peer = "http://" + address(etcdPorts.peer());
        return flags(
                secure,
                List.of(
                        "--data-dir=" + directory.resolve("etcd"),
                        "--max-txn-ops=1000",
                        "--max-request-bytes=2000000",
                        "--listen-client-urls=" + url(etcdPorts.grpc()),
                        "--advertise-client-urls=" + url(etcdPorts.grpc()),
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer),
                "--cert-file=" + TestCertificates.NODE.certificate(),
                "--key-file=" + TestCertificates.NODE.key(),
                "--trusted-ca-file=" + TestCertificates.NODE.authority(),
                "--client-cert-auth",
                "--auth-token-ttl=3",
                "--bcrypt-cost=4");
    }

    private List<String> nodeFlags() {
        return flags(
                nodeHasTls,
                List.of(
                        "node",
                        "--name=n1",
                        "--data=" + directory.resolve("n1"),
                        "--peer-addr=" + address(nodePorts.peer()),
                        "--http-addr=" + address(nodePorts.http()),
                        "--grpc-addr=" + grpcAddress()),
                TestCertificates.NODE.flags().toArray(String[]::new));
    }

    List<String> sourceOptions() {
        return flags(
                secure,
                List.of("--source=" + url(etcdPorts.grpc())),
                "--source-cacert=" + TestCertificates.USER.authority(),
                "--source-cert=" + TestCertificates.USER.certificate(),
                "--source-key=" + TestCertificates.USER.key(),
                "--source-user=root:secret");
    }

    List<String> targetOptions() {
        List<String> endpoints = List.of("--endpoints=" + nodeUrl(address(nodePorts.http())));
        List<String> login = flags(secure, endpoints, "--user=root:secret");
        if (!nodeHasTls) {
            return login;
        }
        // With TLS and without logins, an administrator needs the certificate of root.
        TestCertificates own = secure ? TestCertificates.USER : TestCertificates.ROOT;
        return flags(true, login, "--cacert=" + own.authority(), "--cert=" + own.certificate(), "--key=" + own.key());
    }

    /** Starts both stores with the keys {@code a} and {@code b} of the revisions 2 and 3. */
    void start() throws IOException {
        restartEtcd();
        etcd.write(StoreClient.put("a", "old", 0));
        etcd.write(StoreClient.put("b", "old", 0));
        if (secure) {
            etcd.call(
                    AuthGrpc.getUserAddMethod(),
                    AuthUserAddRequest.newBuilder()
                            .setName("root")
                            .setPassword("secret")
                            .build());
            etcd.call(
                    AuthGrpc.getUserGrantRoleMethod(),
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser("root")
                            .setRole("root")
                            .build());
            etcd.call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
        }
        Path snapshot = directory.resolve("etcd.db");
        saveSnapshot(snapshot);
        CommandLineRun restore = CommandLineRun.of(
                "snapshot",
                "restore",
                snapshot.toString(),
                "--follow",
                "--name=n1",
                "--data-dir=" + directory.resolve("n1"),
                "--peer=" + address(nodePorts.peer()),
                "--http=" + address(nodePorts.http()),
                "--grpc=" + grpcAddress());
        assertThat(restore.exitCode()).as(restore.errors()).isZero();
        restartNode();
    }

    void saveSnapshot(Path snapshot) throws IOException {
        try (OutputStream file = Files.newOutputStream(snapshot)) {
            var parts = MaintenanceGrpc.newBlockingStub(etcd.channel)
                    .withDeadlineAfter(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .snapshot(SnapshotRequest.getDefaultInstance());
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(file);
            }
        }
    }

    String clientUrl() {
        return nodeUrl(grpcAddress());
    }

    String sourceUrl() {
        return url(etcdPorts.grpc());
    }

    NodeProcess etcdProcess() {
        return etcdProcess;
    }

    void restartEtcd() {
        restart(etcdProcess, etcd);
    }

    void disarmEtcd() {
        var fence = etcd.call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance())
                .getAlarms(0);
        etcd.call(
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setAlarm(fence.getAlarm())
                        .setMemberID(fence.getMemberID())
                        .build());
    }

    void killNode() {
        node.kill();
    }

    void restartNodeWith(String variable, String value) {
        node.with(variable, value);
        restartNode();
    }

    void restartNode() {
        restart(node, copy);
        node.await("the HTTP port is open", () -> run("status").exitCode() != ExitCode.UNAVAILABLE); // it opens last
    }

    private static void restart(NodeProcess process, StoreClient client) {
        process.kill();
        process.start().await("the store answers", client::answers);
    }

    void awaitCopy() {
        long revision = etcd.revision();
        follower.await("the copy has revision " + revision, () -> copy.revision() >= revision);
    }

    private List<String> words(String... command) {
        boolean hasSource = !command[0].equals("status")
                && (secure || !Set.of("promote", "complete").contains(command[0]));
        return Stream.of(
                        List.of("follow"),
                        List.of(command),
                        targetOptions(),
                        hasSource ? sourceOptions() : List.<String>of())
                .flatMap(List::stream)
                .toList();
    }

    NodeProcess process(String name, String... command) {
        return new NodeProcess(words(command), directory.resolve(name + ".log"))
                .with("PAXOSKV_JAVA_OPTS", "-Xmx96m -XX:TieredStopAtLevel=1");
    }

    CommandLineRun run(String... command) {
        return CommandLineRun.of(words(command).toArray(String[]::new));
    }

    /** Runs a subcommand of {@code follow}, checks its exit code, and returns all that it has printed. */
    String expect(int exitCode, String... command) {
        CommandLineRun run = run(command);
        String printed = run.text() + run.errors();
        assertThat(run.exitCode()).as("%s", printed).isEqualTo(exitCode);
        return printed;
    }

    /** The same for a cut-over that a slow machine does not abort. */
    String cutOver(int exitCode, String script) {
        return expect(exitCode, "cutover", "--max-pause=1m", "--switch=" + script);
    }

    void assertEqual() {
        assertThat(copy.revision()).isEqualTo(etcd.revision());
        assertThat(copy.keys()).isEqualTo(etcd.keys());
        assertThat(copy.leases()).isEqualTo(etcd.leases());
    }

    @Override
    public void close() {
        follower.close();
        etcd.close();
        copy.close();
        node.close();
        etcdProcess.close();
    }
}
