package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What real clients do on one connection stays below the limits of a node with the operator's heap, on both ports. */
@Tag("full")
@Timeout(300)
class ManyStreamsIT {
    private static final int STREAMS = 10_000;
    private static final ByteString KEY = ByteString.copyFromUtf8("a");

    @Test
    void aConnectionHasTenThousandWatchStreamsAndCancelsThemAtOnce(@TempDir Path directory) throws Exception {
        try (TestCluster cluster =
                TestCluster.in(directory).clientTimeout(TestCluster.PATIENCE).build(1)) {
            Member node = cluster.member(0);
            node.process().start();
            NodePorts ports = node.ports();
            for (int port : List.of(ports.http(), ports.grpc())) {
                ManagedChannel channel = NettyChannelBuilder.forAddress(ports.host(), port)
                        .usePlaintext()
                        .directExecutor()
                        .build();
                try {
                    watchAndCancel(channel);
                } finally {
                    channel.shutdownNow();
                }
            }
            eventsThatAreNotReadCount(ports, node.http());
            assertThat(node.process().output()).doesNotContain("\tat ");
        }
    }

    private static void eventsThatAreNotReadCount(NodePorts ports, HttpNode http) throws Exception {
        ManagedChannel channel = NettyChannelBuilder.forAddress(ports.host(), ports.http())
                .usePlaintext()
                .flowControlWindow(1000)
                .build();
        try {
            for (int i = 0; i < 200; i++) {
                ClientCalls.blockingBidiStreamingCall(channel, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT)
                        .write(WatchRequest.newBuilder()
                                .setCreateRequest(
                                        WatchCreateRequest.newBuilder().setKey(KEY))
                                .build());
            }
            awaitGauge(http, "paxoskv_watchers ", value -> value == 200);
            http.put("a", new byte[20_000]);
            awaitGauge(
                    http, "paxoskv_budget_used{budget=\"unread_bytes\",port=\"http\"", value -> value > 100 * 20_000);
        } finally {
            channel.shutdownNow();
        }
    }

    private static void awaitGauge(HttpNode http, String name, DoublePredicate expected) {
        Await.until(
                name,
                TestCluster.PATIENCE,
                () -> http.send(http.request("/q/metrics"))
                        .body()
                        .lines()
                        .anyMatch(line -> line.startsWith(name)
                                && expected.test(Double.parseDouble(line.substring(line.lastIndexOf(' '))))));
    }

    private static void watchAndCancel(ManagedChannel channel) throws Exception {
        long lease = LeaseGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
                .getID();
        List<BlockingClientCall<WatchRequest, WatchResponse>> watches = new ArrayList<>();
        for (int i = 0; i < STREAMS; i++) {
            watches.add(
                    ClientCalls.blockingBidiStreamingCall(channel, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT));
        }
        for (var watch : watches) {
            watch.write(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                    .build());
        }
        for (var watch : watches) {
            assertThat(watch.read().getCreated()).isTrue();
        }
        KVGrpc.newBlockingStub(channel).put(PutRequest.newBuilder().setKey(KEY).build());
        for (var watch : watches) {
            assertThat(watch.read().getEventsCount()).isEqualTo(1);
        }

        LockRequest lock = LockRequest.newBuilder()
                .setName(ByteString.copyFromUtf8("lock" + lease))
                .setLease(lease)
                .build();
        assertThat(LockGrpc.newBlockingStub(channel).lock(lock).getKey()).isNotEmpty();
        var keepalive = ClientCalls.blockingBidiStreamingCall(
                channel, LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
        LeaseKeepAliveRequest renewal =
                LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        keepalive.write(renewal);
        assertThat(keepalive.read().getTTL()).isEqualTo(600);

        watches.forEach(watch -> watch.cancel("closed", null));
        keepalive.write(renewal);
        assertThat(keepalive.read().getTTL()).as("the connection is still open").isEqualTo(600);
    }
}
