package dev.paxoskv.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.service.metrics.EtcdMetrics;
import dev.paxoskv.node.transport.TransportListener.Drop;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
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
    void checkpointsAndUpgradesDoNotLookLikeFaults() {
        metrics.checkpointed(1 << 30, Duration.ofSeconds(5).toNanos());
        metrics.sent(PEER, 1, 70);
        metrics.dropped(PEER, Drop.TOO_NEW, 1);

        assertThat(scrape().lines())
                .contains(
                        "etcd_disk_backend_commit_duration_seconds_count 0.0",
                        "etcd_network_peer_sent_failures_total{To=\"ab\",} 0.0");
    }
}
