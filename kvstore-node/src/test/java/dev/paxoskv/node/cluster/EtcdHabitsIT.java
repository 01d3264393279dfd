package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.node.platform.tls.TestAuthority;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What administrators of etcd expect of alarms, of the log, and of a directory that other programs use too. */
@Tag("full")
class EtcdHabitsIT {
    private final List<NodePorts> ports = NodePorts.free(2);
    private final List<NodeProcess> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        nodes.forEach(NodeProcess::close);
    }

    @Test
    void anotherMemberListsAndDisarmsTheQuotaAlarm() throws IOException {
        Files.writeString(directory.resolve(".env"), "MEDIA=D:\\uploads\n");
        Files.createDirectories(directory.resolve("m0.etcd/wal"));
        for (int i = 0; i < ports.size(); i++) {
            start(
                    "etcd",
                    "--name=m" + i,
                    "--quota-backend-bytes=100000",
                    "--listen-client-urls=" + url(ports.get(i).grpc()),
                    "--listen-peer-urls=" + url(ports.get(i).peer()),
                    "--initial-cluster=m0=" + url(ports.get(0).peer()) + ",m1="
                            + url(ports.get(1).peer()));
        }
        awaitLog("started in");
        try (GrpcClient first = new GrpcClient(ports.get(0), GrpcClient.TIMEOUT);
                GrpcClient second = new GrpcClient(ports.get(1), GrpcClient.TIMEOUT)) {
            Await.until(nodes.getFirst()::output, TestCluster.PATIENCE, () -> rejectsData(first));
            List<AlarmMember> raised = alarms(first);
            assertThat(raised).hasSize(1);
            Await.until(
                    nodes.getLast()::output,
                    TestCluster.PATIENCE,
                    () -> alarms(second).equals(raised)
                            && GrpcClient.answered(() -> at(second).status(StatusRequest.getDefaultInstance()))
                                    .getErrorsList()
                                    .toString()
                                    .contains("NOSPACE"));

            AlarmRequest disarm = AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(raised.getFirst().getMemberID())
                    .setAlarm(raised.getFirst().getAlarm())
                    .build();
            assertThat(at(second).alarm(disarm).getAlarmsList()).isEqualTo(raised);
            assertThat(alarms(second)).isEmpty();
            assertThat(alarms(first)).isEmpty();
        }
    }

    @Test
    void eachPortLogsWhyItRefusesAConnection() throws IOException {
        TestAuthority ca = new TestAuthority(directory, "ca");
        TestAuthority.Issued own = ca.node();
        NodePorts at = ports.getFirst();
        int plain = ports.getLast().http();
        Files.writeString(directory.resolve(".env"), "PAXOSKV_LISTEN_METRICS_URLS=" + url(plain));
        start(
                "node",
                "--peer=" + at.host() + ":" + at.peer(),
                "--http=" + at.host() + ":" + at.http(),
                "--grpc=" + at.host() + ":" + at.grpc(),
                "--tls-cert=" + own.certificate(),
                "--tls-key=" + own.key(),
                "--tls-ca=" + ca.certificate());
        awaitLog("started in");
        SocketFactory stranger = new TestAuthority(Files.createDirectory(directory.resolve("other")), "ca")
                .user("app")
                .client(ca)
                .context()
                .getSocketFactory();
        for (int port : List.of(at.peer(), at.http(), at.grpc())) {
            send(SocketFactory.getDefault(), port);
            awaitLog("from 127.0.0.1 to port " + port + ": this port needs TLS");
            send(stranger, port);
            awaitLog("to port " + port + ": the TLS handshake failed: ");
        }
        send(stranger, plain);
        awaitLog("to port " + plain + ": the client uses TLS");
        assertThat(nodes.getLast().output()).contains("PKIX");
    }

    private static void send(SocketFactory sockets, int port) {
        try (Socket client = sockets.createSocket(NodePorts.HOST, port)) {
            client.setSoTimeout((int) GrpcClient.TIMEOUT.toMillis());
            client.getOutputStream().write("GET /health HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
            assertThat(client.getInputStream().readAllBytes())
                    .asString(US_ASCII)
                    .doesNotContain("HTTP");
        } catch (IOException _) {
            // a refusal can also arrive as an alert or a reset
        }
    }

    private static boolean rejectsData(GrpcClient client) {
        try {
            return !client.stub()
                    .put(GrpcClient.putRequest("k", ByteString.copyFrom(new byte[60_000])))
                    .hasHeader();
        } catch (StatusRuntimeException failure) {
            return failure.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
        }
    }

    private static List<AlarmMember> alarms(GrpcClient client) {
        return at(client).alarm(AlarmRequest.getDefaultInstance()).getAlarmsList();
    }

    private static MaintenanceGrpc.MaintenanceBlockingStub at(GrpcClient client) {
        return MaintenanceGrpc.newBlockingStub(client.channel()).withDeadlineAfter(1, TimeUnit.MINUTES);
    }

    private static String url(int port) {
        return "http://" + NodePorts.HOST + ":" + port;
    }

    private void start(String... arguments) {
        nodes.add(new NodeProcess(List.of(arguments), directory.resolve(nodes.size() + ".log"))
                .wrappedBy(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", directory.toString()))
                .start());
    }

    private void awaitLog(String text) {
        NodeProcess node = nodes.getLast();
        Await.until(
                node::output,
                TestCluster.PATIENCE,
                () -> !node.isAlive() || node.output().contains(text));
        assertThat(node.output()).contains(text);
    }
}
