package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.PortBudgets;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.port.gateway.HttpPort;
import dev.paxoskv.node.server.port.gateway.TestPorts;
import dev.paxoskv.node.server.port.grpc.CallLimits;
import dev.paxoskv.node.server.port.grpc.LeaderRequirement;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what the service does at intervals. {@link RecordedAnswersTest} compares the rest with etcd. */
@Timeout(300)
class WatchServiceTest {
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final String NO_LEADER = "UNAVAILABLE: etcdserver: no leader";

    private final LocalKeyValueService store = new LocalKeyValueService();
    private final EventLoopGroup loops = Sockets.eventLoops(1, "test");
    private final WatchService service = new WatchService(
            new Calls(LocalServices.of(store), new EventLoops(loops), new RequestMetrics(new SimpleMeterRegistry())),
            loops,
            100);
    private Server server;
    private EtcdConnection connection;

    @BeforeEach
    void start() throws IOException {
        HttpPort http = TestPorts.of(List.of(), null);
        PortBudgets budgets = http.limits().budgets();
        LeaderRequirement leader = new LeaderRequirement(() -> store.status().isReady(), () -> false, loops);
        server = http.protocols()
                .serve(NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .channelFactory(Sockets::newPort)
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .directExecutor()
                .addService(ServerInterceptors.intercept(
                        service.definition(), leader, new CallLimits(budgets, NodeTls.OFF)))
                .build()
                .start();
        connection = new EtcdConnection(server.getPort());
    }

    @AfterEach
    void stop() {
        connection.close();
        server.shutdownNow();
        store.watches().close();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    @Test
    void streamsThatNeedALeaderEndWithoutOne() throws InterruptedException {
        Client needsLeader = new Client(true);
        Client other = new Client(false);
        needsLeader.watch("a");
        other.watch("a");
        store.lead(false);
        assertThat(needsLeader.answers.take()).isEqualTo(NO_LEADER);
        assertThat(new Client(true).answers.take()).isEqualTo(NO_LEADER);
        put("a");
        assertThat(other.answers.take()).isEqualTo("0: 1 events at 2");
    }

    @Test
    void reportsProgressToQuietWatchers() throws InterruptedException {
        Client client = new Client(false);
        client.watch("quiet");
        client.watch("busy");
        put("busy");
        assertThat(client.answers.take()).isEqualTo("1: 1 events at 2");
        service.reportProgress();
        assertThat(client.answers.take()).isEqualTo("0: 0 events at 2");
        put("quiet");
        assertThat(client.answers.take()).isEqualTo("0: 1 events at 3");
        service.reportProgress();
        assertThat(client.answers.take()).isEqualTo("1: 0 events at 3");
    }

    @Test
    void aNewWatcherGetsNeitherTheEventsNorTheProgressThatWaitedBeforeIt() throws Exception {
        put("old");
        var call = ClientCalls.blockingBidiStreamingCall(
                connection.channel(), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        int flooded = 80;
        for (int id = 1; id <= flooded; id++) {
            call.write(create("large", id, 0));
            assertThat(Objects.requireNonNull(call.read()).getCreated()).isTrue();
        }
        store.write(Put.of("large".getBytes(UTF_8), new byte[500_000])).join();
        Await.until("events wait", Duration.ofMinutes(1), () -> store.watches().backlogBytes() > 0);

        call.write(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        call.write(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(flooded / 2))
                .build());
        call.write(create("old", flooded / 2, 2));
        call.write(create("none", flooded + 1, 0));
        Await.until(
                "the requests are read",
                Duration.ofMinutes(1),
                () -> store.watches().watchers() > flooded);

        List<String> seen = new ArrayList<>();
        while (!seen.contains("old")) {
            WatchResponse next = Objects.requireNonNull(call.read());
            if (next.getWatchId() == flooded / 2 || next.getWatchId() < 0) {
                seen.add(
                        next.getEventsCount() > 0
                                ? next.getEvents(0).getKv().getKey().toStringUtf8()
                                : next.getCanceled() ? "canceled" : next.getCreated() ? "created" : "progress");
            }
        }
        call.cancel("the test has its answers", null);
        assertThat(seen).containsExactly("canceled", "created", "old");
    }

    /** The messages of jetcd lack the field for the id. */
    private static WatchRequest create(String key, long id, long revision) {
        UnknownFieldSet watchId = UnknownFieldSet.newBuilder()
                .addField(7, UnknownFieldSet.Field.newBuilder().addVarint(id).build())
                .build();
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setUnknownFields(watchId)
                        .setStartRevision(revision))
                .build();
    }

    private void put(String key) {
        store.write(Put.of(key.getBytes(UTF_8), new byte[0])).join();
    }

    /** A stream of watches. */
    private final class Client implements StreamObserver<WatchResponse> {
        private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        private final StreamObserver<WatchRequest> requests;

        Client(boolean needsLeader) {
            Metadata metadata = new Metadata();
            if (needsLeader) {
                metadata.put(HAS_LEADER, "true");
            }
            requests = WatchGrpc.newStub(connection.channel())
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
                    .watch(this);
        }

        void watch(String key) throws InterruptedException {
            requests.onNext(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key))
                            .setProgressNotify(true))
                    .build());
            assertThat(answers.take()).endsWith("created");
        }

        @Override
        public void onNext(WatchResponse response) {
            answers.add(response.getWatchId() + ": "
                    + (response.getCreated()
                            ? "created"
                            : response.getEventsCount() + " events at "
                                    + response.getHeader().getRevision()));
        }

        @Override
        public void onError(Throwable failure) {
            answers.add(String.valueOf(failure.getMessage()));
        }

        @Override
        public void onCompleted() {
            answers.add("completed");
        }
    }
}
