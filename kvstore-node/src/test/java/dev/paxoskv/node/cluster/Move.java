package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.paxoskv.client.internal.wire.Wire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** A real etcd and a node behind HAProxy, on loopback ports. Commands are lines for a shell in the test's directory. */
final class Move implements AutoCloseable {
    /** Moves the clients of the proxy from etcd to the node. */
    static final String SWITCH =
            PackagedProgram.HAPROXY_SWITCH + " --socket admin.sock --backend store --from etcd --to node";

    final NodePorts etcd = NodePorts.free(1).getFirst();
    final NodePorts node = NodePorts.free(1).getFirst();
    /** Clients use the gRPC port. The peer port is the admin socket. */
    final NodePorts proxy = NodePorts.free(1).getFirst();

    private final Path directory;
    private final List<NodeProcess> processes = new ArrayList<>();

    Move(Path directory) {
        assumeTrue(
                Commands.succeeds("bash", "-c", "hash etcd etcdctl etcdutl haproxy curl"),
                "skipped: etcd, etcdctl, etcdutl, haproxy or curl is not installed");
        this.directory = directory;
    }

    static String url(NodePorts server) {
        return "http://" + server.host() + ":" + server.grpc();
    }

    /** Starts a command that ends with this object at the latest. */
    NodeProcess start(String line) {
        String script = "cd \"$0\" && PATH=${1%/*}:$PATH && exec " + line;
        NodeProcess process = new NodeProcess(
                        List.of("-c", script, directory.toString(), PackagedProgram.LAUNCHER.toString()),
                        directory.resolve(processes.size() + ".log"))
                .launchedBy(Path.of("bash"))
                .with("PAXOSKV_ENDPOINTS", "http://" + node.host() + ":" + node.http())
                .with("PAXOSKV_TIMEOUT", "2m");
        processes.add(process);
        return process.start();
    }

    Program attempt(String line) {
        NodeProcess process = start(line);
        return new Program(process.awaitEnd(TestCluster.PATIENCE), process.output());
    }

    /** Returns the output of a command that must succeed. */
    String run(String line) {
        Program program = attempt(line);
        assertThat(program.exitCode()).as("%s%n%s", line, program.output()).isZero();
        return program.output();
    }

    static String etcdctl(NodePorts server, String arguments) {
        return "etcdctl --dial-timeout 2m --command-timeout 4m --endpoints " + url(server) + " " + arguments;
    }

    JsonNode get(NodePorts server, String arguments) {
        return Wire.tree(run(etcdctl(server, "get -w json " + arguments)).getBytes(UTF_8));
    }

    /** Writes a key with a new lease, and returns the id of the lease. */
    String putWithLease(NodePorts server, String key, int ttl) {
        String id = run(etcdctl(server, "lease grant " + ttl)).split(" ", -1)[1];
        run(etcdctl(server, "put " + key + " leased --lease " + id));
        return id;
    }

    /** Waits for a condition that needs this process. Checks are rare, because most of them start a program. */
    static void await(NodeProcess process, String what, BooleanSupplier condition) {
        process.await(what, () -> {
            boolean holds = condition.getAsBoolean();
            if (!holds) {
                Await.pause(Duration.ofMillis(300).toNanos());
            }
            return holds;
        });
    }

    String etcdMember(String data) {
        return "--data-dir %s --name e --initial-advertise-peer-urls %2$s --initial-cluster e=%2$s"
                .formatted(data, "http://" + etcd.host() + ":" + etcd.peer());
    }

    NodeProcess startEtcd(String data) {
        return serving(
                start("etcd " + etcdMember(data) + " --listen-peer-urls http://" + etcd.host() + ":" + etcd.peer()
                        + " --listen-client-urls " + url(etcd) + " --advertise-client-urls " + url(etcd)
                        + " --quota-backend-bytes 8000000000 --bcrypt-cost 4"),
                url(etcd) + "/health?exclude=CORRUPT");
    }

    /** Writes random values to etcd. */
    void fill(String prefix, int keys, int bytes) {
        Random random = new Random(1);
        byte[] value = new byte[bytes];
        try (GrpcClient client = new GrpcClient(etcd, TestCluster.PATIENCE)) {
            for (int i = 0; i < keys; i++) {
                random.nextBytes(value);
                var _ = client.stub().put(GrpcClient.putRequest(prefix + i, ByteString.copyFrom(value)));
            }
        }
    }

    /** Restores the file {@code etcd.db}, and returns the output. */
    String restore(String flags) {
        return run(
                "paxoskv snapshot restore etcd.db --data-dir n1 --name n1 --peer %1$s:%2$d --http %1$s:%3$d --grpc %1$s:%4$d %5$s"
                        .formatted(node.host(), node.peer(), node.http(), node.grpc(), flags));
    }

    NodeProcess startNode() {
        NodeProcess process = start(
                "paxoskv node --data n1 --name n1 --peer-addr %1$s:%2$d --http-addr %1$s:%3$d --grpc-addr %1$s:%4$d"
                        .formatted(node.host(), node.peer(), node.http(), node.grpc()));
        serving(process, url(node) + "/health?exclude=FOLLOWING&exclude=CORRUPT");
        return serving(process, "http://" + node.host() + ":" + node.http() + "/q/health/live");
    }

    /** Starts HAProxy with the servers {@code etcd} and {@code node}, and writes the scripts that connect and disconnect one. */
    void startProxy() throws IOException {
        Files.writeString(directory.resolve("haproxy.cfg"), """
                global
                  maxconn 400
                  stats socket ipv4@%1$s:%2$d level admin
                  stats socket %6$s/admin.sock level admin
                  stats socket %6$s/user.sock level user
                listen store
                  bind %1$s:%3$d
                  mode tcp
                  timeout connect 5s
                  timeout client 1h
                  timeout server 1h
                  server etcd %1$s:%4$d
                  server node %1$s:%5$d disabled
                  server spare %1$s:%4$d disabled check inter 200ms
                  server sick %1$s:%4$d disabled check inter 200ms check-ssl verify none
                """.formatted(
                        proxy.host(), proxy.peer(), proxy.grpc(), etcd.grpc(), node.grpc(), directory));
        script("connect", "enable server store/$1");
        script("disconnect", "disable server store/$1; shutdown sessions server store/$1");
        serving(start("haproxy -db -f haproxy.cfg"), url(proxy) + "/health");
    }

    private void script(String name, String commands) throws IOException {
        Path file = Files.writeString(directory.resolve(name), """
                #!/usr/bin/env bash
                set -e
                exec 3<>/dev/tcp/%s/%d
                echo "%s" >&3
                ! grep . <&3
                """.formatted(proxy.host(), proxy.peer(), commands));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    NodeProcess serving(NodeProcess process, String url) {
        await(process, url + " passes", () -> Commands.succeeds("curl", "--silent", "--fail", "--max-time", "60", url));
        return process;
    }

    @Override
    public void close() {
        processes.reversed().forEach(NodeProcess::close);
    }
}
