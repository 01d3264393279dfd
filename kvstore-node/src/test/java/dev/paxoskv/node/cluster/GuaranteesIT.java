package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.TestCluster.PATIENCE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseKeepAliveRequest;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.node.main.CommandLineRun;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the documented guarantees on real processes. The tests share one cluster, because its start takes most of their time. Each
 * also runs alone; their order puts those last that leave the least of the cluster.
 */
@Tag("ci")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuaranteesIT {
    private static final String TIMEOUT = "--timeout=" + PATIENCE.toSeconds();
    private static final String STALE_READ = "{\"key\":\"YQ==\",\"serializable\":true}";

    @TempDir
    static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = new TestCluster(3, directory);
        cluster.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void aDeposedLeaderServesNoStaleRead() {
        Member deposed = cluster.awaitLeader();
        List<Member> others =
                cluster.members().stream().filter(each -> !each.equals(deposed)).toList();
        put(deposed, "read/old");
        deposed.process().pause();
        try {
            Await.until("another member leads", PATIENCE, () -> others.stream().anyMatch(Member::isLeader));
            put(others.getFirst(), "read/new");
            others.forEach(each -> each.process().pause());
            deposed.process().resume();

            assertThat(keys(deposed)).as("a stale read").extracting(Stored::key).contains("read/old");
            assertThat(deposed.grpc().get("read/new")).isInstanceOfAny(Answer.Rejected.class, Answer.Unknown.class);
        } finally {
            cluster.members().forEach(each -> each.process().resume());
        }
        assertThat(cluster.members())
                .allSatisfy(each -> assertThat(each.grpc().count("read/")).isEqualTo(2));
    }

    @Test
    @Order(2)
    void aMemberIsReplacedUnderWrites() throws IOException {
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicBoolean writing = new AtomicBoolean(true);
        var writer = CompletableFuture.runAsync(
                () -> {
                    for (Pace pace = new Pace(10); writing.get(); pace.await()) {
                        put(cluster.member(0), "online/" + acknowledged.get());
                        acknowledged.incrementAndGet();
                    }
                },
                Thread.ofPlatform()::start);
        Runnable awaitWrite = () -> {
            int begunLater = acknowledged.get() + 2;
            Await.until("a write succeeds", PATIENCE, () -> acknowledged.get() >= begunLater || writer.isDone());
        };
        Member replaced = cluster.member(2);
        try {
            awaitWrite.run();
            replaced.process().kill();
            awaitWrite.run();
            run("member", "remove", replaced.name(), endpoint(), TIMEOUT);
            awaitWrite.run();
            Files.move(cluster.data(2), directory.resolve("lost"));
            replaced.process().start();
            Await.until(
                    replaced.process()::output,
                    PATIENCE,
                    () -> replaced.http().status().has("state"));
            run("member", "add", replaced.http().url(), "--voter", endpoint(), TIMEOUT);
            awaitWrite.run();
        } finally {
            writing.set(false);
        }
        writer.join();

        replaced.awaitReady();
        try (GrpcClient client = new GrpcClient(replaced.ports(), GrpcClient.TIMEOUT)) {
            assertThat(client.count("online/")).isEqualTo(acknowledged.get());
        }
    }

    @Test
    @Order(3)
    void aRemovedMemberEndsItsStreamsAndRejectsCalls() throws Exception {
        Member removed = cluster.member(1);
        var renewals = ClientCalls.blockingBidiStreamingCall(
                removed.grpc().channel(), LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
        renewals.write(LeaseKeepAliveRequest.newBuilder().setID(1).build());
        assertThat(renewals.read(PATIENCE.toSeconds(), SECONDS).getID()).isEqualTo(1);
        assertThat(post(removed, "kv/range", STALE_READ)).contains("\"revision\"");

        run("member", "remove", removed.name(), endpoint(), TIMEOUT);

        Await.until(
                "it knows of its removal",
                PATIENCE,
                () -> removed.http().status().path("state").asText().equals("removed"));
        assertThat(post(removed, "kv/range", STALE_READ)).contains("server stopped");
        assertThat(post(removed, "cluster/member/list", "{}")).contains("server stopped");
        assertThat(post(removed, "maintenance/status", "{}")).contains("\"errors\"", "removed");
        assertThatThrownBy(() -> renewals.read(60, SECONDS)).hasMessage("UNAVAILABLE: etcdserver: server stopped");
    }

    @Test
    @Order(4)
    void anEncryptedArchiveRestoresAPointAfterTheLossOfAllNodes() {
        String archive = directory.resolve("archive").toString();
        String keyFile = directory.resolve("archive.keys").toString();
        String key = "--encryption-key-file=" + keyFile;
        run("snapshot", "keygen", keyFile);
        Member member = cluster.member(0);
        long good;
        try (NodeProcess archiver = new NodeProcess(
                List.of("archive", "run", archive, key, endpoint()), directory.resolve("archiver.log"))) {
            awaitOutput(archiver.start(), "restorable  from", "archive", "status", archive);
            good = put(member, "archive/good");
            put(member, "archive/mistake");
            awaitOutput(archiver, "archive/mistake", "archive", "log", archive, key, "--prefix=archive/");
        }
        List<Stored> expected = GrpcClient.answered(() -> member.grpc().allHere(good));
        cluster.members().forEach(each -> each.process().kill());

        try (TestCluster restored = new TestCluster(1, directory.resolve("restored"))) {
            NodePorts ports = restored.member(0).ports();
            run(
                    "archive",
                    "restore",
                    archive,
                    key,
                    "--to=" + good,
                    "--data-dir=" + restored.data(0),
                    "--name=n1",
                    "--peer=" + ports.host() + ":" + ports.peer(),
                    "--http=" + ports.host() + ":" + ports.http(),
                    "--grpc=" + ports.host() + ":" + ports.grpc());
            assertThat(keys(restored.start().member(0)))
                    .isEqualTo(expected)
                    .extracting(Stored::key)
                    .contains("archive/good")
                    .doesNotContain("archive/mistake");
        }
    }

    private static void awaitOutput(NodeProcess archiver, String expected, String... command) {
        Await.until(archiver::output, PATIENCE, () -> {
            assertThat(archiver.isAlive()).as(archiver::output).isTrue();
            return CommandLineRun.of(command).text().contains(expected);
        });
    }

    /** Returns the revision. A key has only one value, so a retry does no harm. */
    private static long put(Member member, String key) {
        PutRequest put = GrpcClient.putRequest(key, ByteString.copyFromUtf8("1"));
        return GrpcClient.answered(() -> member.grpc().stub().put(put))
                .getHeader()
                .getRevision();
    }

    private static List<Stored> keys(Member member) {
        return GrpcClient.answered(() -> member.grpc().allHere(0));
    }

    /** Calls the JSON gateway, because a node that is out accepts no connection of a gRPC client. */
    private static String post(Member member, String path, String body) {
        URI uri = URI.create(
                "http://" + member.ports().host() + ":" + member.ports().grpc() + "/v3/" + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(PATIENCE)
                .POST(BodyPublishers.ofString(body))
                .build();
        return member.http()
                .client()
                .sendAsync(request, BodyHandlers.ofString())
                .join()
                .body();
    }

    private static String endpoint() {
        return "--endpoints=" + cluster.member(0).http().url();
    }

    private static void run(String... command) {
        CommandLineRun run = CommandLineRun.of(command);
        assertThat(run.exitCode()).as("%s", run.errors()).isZero();
    }
}
