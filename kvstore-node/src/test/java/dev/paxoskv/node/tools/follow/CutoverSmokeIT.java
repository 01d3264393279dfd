package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.StoreClient.delete;
import static dev.paxoskv.node.tools.follow.StoreClient.put;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseKeepAliveRequest;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.StatusRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.compare.Stores;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.tools.etcd.Store;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** One ordinary move from a real etcd. {@link FollowIT} and {@link CutoverIT} add faults and mistakes. */
@Tag("ci")
class CutoverSmokeIT {
    @Test
    void copiesEachRevisionAndThenTakesOverTheWrites(@TempDir Path directory) throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            stores.follower.start();
            long first = stores.etcd.write(put("a", "new", 0), put("lock", "owner", stores.etcd.grant(3600)));
            stores.etcd.write(delete("b", ""));
            stores.awaitCopy();
            assertThat(stores.copy.keys()).hasSize(2).isEqualTo(stores.etcd.keys());
            assertThat(stores.copy.acceptsWrites()).isFalse();
            long last = stores.etcd.write(put("c", "last", 0));

            assertMonitorSeesABreach(stores, last);
            assertAnAbortSendsClientsAway(stores);
            assertThat(discover(stores, TestCluster.PATIENCE)).isOne();
            assertStaysSealedBesideAClient(stores);
            assertThatThrownBy(() -> discover(stores, Duration.ofMillis(500)))
                    .hasMessageFindingMatch("DEADLINE_EXCEEDED|UNAVAILABLE");
            stores.etcdProcess().kill();
            assertThat(stores.expect(4, "promote", "--assume-stopped")).contains("--assume-fenced", "above " + last);
            stores.restartEtcd();
            assertThat(stores.expect(0, "promote")).contains("no copied lease expires");
            assertThat(discover(stores, TestCluster.PATIENCE)).isOne();

            assertThatThrownBy(() -> stores.etcd.write(put("behind", "fence", 0)))
                    .hasMessageContaining("corrupt cluster");
            stores.assertEqual();
            assertThat(stores.copy.history(first, last)).hasSize(4).isEqualTo(stores.etcd.history(first, last));
            assertThat(stores.copy.write(put("first", "write", 0))).isEqualTo(last + 1);

            assertThat(stores.expect(4, "complete", "--assume-stopped")).contains("etcd still runs");
            assertThat(stores.expect(0, "status")).contains("not complete");
            stores.etcdProcess().kill();
            assertThat(stores.expect(0, "complete", "--stopped-for=1ms")).contains("if etcd starts again");
            assertThat(stores.expect(0, "status")).doesNotContain("not complete");
            assertNoticesARestart(stores, directory);
        }
    }

    private static void assertMonitorSeesABreach(FollowedEtcd stores, long revision) {
        try (Store store =
                Stores.of(CommandLine.populateCommand(new EndpointOptions(), "--endpoints=" + stores.sourceUrl()))) {
            Source etcd = new Source(store, store.header().getClusterId(), Long.MIN_VALUE);
            etcd.fence(1);
            var status = store.call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
            assertThat(List.of(1, 2))
                    .filteredOn(attempt -> etcd.showsFence(status, attempt))
                    .containsExactly(1);
            try (var current = new FenceMonitor(List.of(etcd), new Stage(FollowPhase.SEALED, 1, revision));
                    var behind = new FenceMonitor(List.of(etcd), new Stage(FollowPhase.SEALED, 1, revision - 1))) {
                Await.until("the write is seen", TestCluster.PATIENCE, behind::isBroken);
                assertThat(current.isBroken()).isFalse();
                etcd.unfence(1);
                Await.until("the disarming is seen", TestCluster.PATIENCE, current::isBroken);
            }
        }
    }

    private static void assertAnAbortSendsClientsAway(FollowedEtcd stores) throws IOException {
        URI node = URI.create(stores.clientUrl());
        try (Socket gateway = new Socket(node.getHost(), node.getPort())) {
            gateway.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
            CompletableFuture<Status> watch = openWatch(stores.copy);
            SocketAddress first = connectionOf(stores.copy);
            assertThatThrownBy(() -> renew(stores.copy)).hasMessageContaining("this cluster follows");
            gateway.getOutputStream()
                    .write("POST /v3/maintenance/status HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{}"
                            .getBytes(US_ASCII));
            stores.cutOver(1, "false");
            assertThat(connectionOf(stores.copy)).isEqualTo(first);
            assertThat(watch).isNotDone();

            stores.expect(0, "abort");
            assertSentAway(stores.copy, watch, first);
            assertThat(new String(gateway.getInputStream().readAllBytes(), US_ASCII))
                    .startsWith("HTTP/1.1 200");
        }

        CompletableFuture<Status> watch = openWatch(stores.copy);
        SocketAddress second = connectionOf(stores.copy);
        assertThat(discover(stores, TestCluster.PATIENCE)).isOne();
        assertThat(connectionOf(stores.copy)).as("a reader stays").isEqualTo(second);
        assertThatThrownBy(() -> renew(stores.copy)).hasMessageContaining("this cluster follows");
        assertSentAway(stores.copy, watch, second);
    }

    private static void assertSentAway(StoreClient client, CompletableFuture<Status> watch, SocketAddress old) {
        assertThat(watch).succeedsWithin(TestCluster.PATIENCE).asString().contains("UNAVAILABLE", "was aborted");
        assertThat(connectionOf(client)).isNotEqualTo(old);
    }

    private static CompletableFuture<Status> openWatch(StoreClient client) {
        CompletableFuture<Status> end = new CompletableFuture<>();
        client.channel
                .newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT)
                .start(
                        new ClientCall.Listener<>() {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                end.complete(status);
                            }
                        },
                        new Metadata());
        return end;
    }

    private static SocketAddress connectionOf(StoreClient client) {
        var call = client.channel.newCall(MaintenanceGrpc.getStatusMethod(), CallOptions.DEFAULT);
        var _ = ClientCalls.blockingUnaryCall(call, StatusRequest.getDefaultInstance());
        return Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR));
    }

    private static void assertNoticesARestart(FollowedEtcd stores, Path directory) throws IOException {
        stores.expect(0, "complete");
        stores.restartEtcd();
        assertThat(stores.expect(4, "complete")).contains("etcd runs again");

        assertThat(stores.expect(1, "complete", "--end-quorum=" + directory.resolve("etcd.db")))
                .contains("no snapshot of the fenced etcd");
        Path ofInterruptedRun = directory.resolve("last.db");
        stores.saveSnapshot(ofInterruptedRun);
        stores.expect(0, "complete", "--end-quorum=" + ofInterruptedRun);
        Path another = directory.resolve("another.db");
        stores.expect(0, "complete", "--end-quorum=" + another);
        assertThat(another).isNotEmptyFile();
        stores.expect(0, "complete");

        stores.etcdProcess().pause();
        assertThat(stores.expect(4, "complete")).contains("cannot check that etcd stays stopped");
    }

    private static void assertStaysSealedBesideAClient(FollowedEtcd stores) {
        assertThat(stores.expect(
                        1, "cutover", "--max-pause=1m", "--switch=false", "--client-address=" + stores.clientUrl()))
                .contains("single voter", "stays sealed");
        var stream = stores.etcd.channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        stream.start(new ClientCall.Listener<>() {}, new Metadata());
        var _ = stores.etcd.revision(); // follows the stream on the same connection
        // a slow machine may miss the short timeout, but must never go live
        Await.until("the watch is seen", TestCluster.PATIENCE, () -> {
            CommandLineRun refused = stores.run("promote", "--timeout=1s");
            assertThat(refused.exitCode()).isNotZero();
            return refused.errors().contains("1 open Watch");
        });
        stream.cancel("moved", null);
    }

    private static int discover(FollowedEtcd stores, Duration timeout) {
        return ClusterGrpc.newBlockingStub(stores.copy.channel)
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .memberList(MemberListRequest.newBuilder().setLinearizable(true).build())
                .getMembersCount();
    }

    private static void renew(StoreClient store) {
        var _ = ClientCalls.blockingUnaryCall(
                store.channel,
                LeaseGrpc.getLeaseKeepAliveMethod(),
                CallOptions.DEFAULT,
                LeaseKeepAliveRequest.newBuilder().setID(1).build());
    }
}
