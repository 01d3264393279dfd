package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.service.metrics.EtcdMetrics;
import dev.paxoskv.node.server.transport.TransportListener.Drop;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the events of a node reach the metrics with etcd's names. */
class NodeEventsInEtcdMetricsTest {
    private static final MemberId PEER = new MemberId(0xab);

    private final EtcdMetrics etcd = new EtcdMetrics();
    private final NodeMetrics metrics = new NodeMetrics(new SimpleMeterRegistry(), etcd);

    private String scrape() {
        return etcd.exposition(new EtcdMetrics.State(true, false, 1, 2, 0));
    }

    @Test
    void eventsHaveTheNamesAndLabelsOfEtcd() {
        metrics.leadershipChanged(Role.FOLLOWER, new Ballot(1, PEER));
        metrics.journaled(1, 100, Duration.ofMillis(3).toNanos());
        metrics.sent(PEER, 1, 70);
        metrics.received(PEER, 1, 50);
        metrics.dropped(PEER, Drop.NOT_CONNECTED, 4);
        metrics.roundTrip(PEER, Duration.ofMillis(500).toNanos());

        assertThat(scrape().lines())
                .contains(
                        "etcd_server_leader_changes_seen_total 1.0",
                        "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.002\",} 0.0",
                        "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.004\",} 1.0",
                        "etcd_disk_backend_commit_duration_seconds_bucket{le=\"0.004\",} 1.0",
                        "etcd_network_peer_sent_bytes_total{To=\"ab\",} 70.0",
                        "etcd_network_peer_received_bytes_total{From=\"ab\",} 50.0",
                        "etcd_network_peer_sent_failures_total{To=\"ab\",} 4.0",
                        "etcd_network_peer_round_trip_time_seconds_sum{To=\"ab\",} 0.5")
                .noneMatch(line -> line.contains("_created"));
    }

    @Test
    void theStatusAndTheAppliedWritesHaveTheNamesOfEtcd() {
        LocalKeyValueService store = new LocalKeyValueService();
        metrics.watch(store::status);
        Operation put = Operation.Put.of(new byte[] {1}, new byte[0]);
        Reply written = store.write(put).join();
        metrics.executed(put, written);
        metrics.executed(put, new Reply.TxnReply(3, true, List.of(written, new Reply.DeleteReply(3, 5, List.of()))));

        assertThat(scrape().lines())
                .contains(
                        "etcd_server_version{server_version=\"3.7.0\",} 1.0",
                        "etcd_cluster_version{cluster_version=\"3.7\",} 1.0",
                        "etcd_server_id{server_id=\"c0ffee00000001\",} 1.0",
                        "etcd_server_is_learner 0.0",
                        "etcd_server_proposals_applied_total "
                                + (double) store.status().appliedIndex(),
                        "etcd_debugging_mvcc_current_revision 2.0",
                        "etcd_mvcc_put_total 2.0",
                        "etcd_mvcc_delete_total 1.0");
    }

    @Test
    void checkpointsAndUpgradesDoNotLookLikeFaults() {
        metrics.checkpointed(1 << 30, Duration.ofSeconds(5).toNanos());
        metrics.sent(PEER, 1, 70);
        metrics.dropped(PEER, Drop.TOO_LARGE, 1);

        assertThat(scrape().lines())
                .contains(
                        "etcd_disk_backend_commit_duration_seconds_count 0.0",
                        "etcd_network_peer_sent_failures_total{To=\"ab\",} 0.0");
    }
}
