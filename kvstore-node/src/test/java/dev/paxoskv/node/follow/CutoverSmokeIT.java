package dev.paxoskv.node.follow;

import static dev.paxoskv.node.follow.StoreClient.delete;
import static dev.paxoskv.node.follow.StoreClient.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseKeepAliveRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.TestCluster;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
            assertThatThrownBy(() -> renew(stores.copy)).hasMessageContaining("this cluster follows");

            assertStaysSealedBesideAClient(stores);
            assertThat(stores.expect(0, "promote")).contains("no copied lease expires");

            assertThatThrownBy(() -> stores.etcd.write(put("behind", "fence", 0)))
                    .hasMessageContaining("corrupt cluster");
            stores.assertEqual();
            assertThat(stores.copy.history(first, last)).hasSize(4).isEqualTo(stores.etcd.history(first, last));
            assertThat(stores.copy.write(put("first", "write", 0))).isEqualTo(last + 1);

            assertThat(stores.expect(4, "complete", "--assume-stopped")).contains("etcd still runs");
            assertThat(stores.expect(0, "status")).contains("not complete");
            stores.etcdProcess().kill();
            stores.expect(0, "complete", "--stopped-for=1ms");
            assertThat(stores.expect(0, "status")).doesNotContain("not complete");
        }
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

    private static void renew(StoreClient store) {
        var _ = ClientCalls.blockingUnaryCall(
                store.channel,
                LeaseGrpc.getLeaseKeepAliveMethod(),
                CallOptions.DEFAULT,
                LeaseKeepAliveRequest.newBuilder().setID(1).build());
    }
}
