package dev.paxoskv.node.server.port;

import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.statemachine.command.Reply;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** The status of a node and its applied writes under the names of etcd's metrics. Thread-safe. */
public final class EtcdStatusMetrics {
    private final LongAdder puts = new LongAdder();
    private final LongAdder deletes = new LongAdder();

    /** Counts the operations of an applied command. As in etcd, a delete counts once, whatever it finds. */
    public void executed(Reply reply) {
        if (reply instanceof Reply.PutReply) {
            puts.increment();
        } else if (reply instanceof Reply.DeleteReply) {
            deletes.increment();
        } else if (reply instanceof Reply.TxnReply txn) {
            txn.responses().forEach(this::executed);
        }
    }

    public List<MetricFamilySamples> families(NodeStatus status) {
        return List.of(
                info("etcd_server_version", "Version of the API", "server_version", EtcdProbe.API_VERSION),
                info(
                        "etcd_cluster_version",
                        "Minor version of the API",
                        "cluster_version",
                        EtcdProbe.API_VERSION.substring(0, EtcdProbe.API_VERSION.lastIndexOf('.'))),
                info(
                        "etcd_server_id",
                        "Id of this member",
                        "server_id",
                        Long.toHexString(status.member().value())),
                gauge(
                        "etcd_server_is_learner",
                        "1 while this member does not vote",
                        EtcdProbe.isLearner(status) ? 1 : 0),
                gauge("etcd_server_proposals_committed_total", "Last committed log index", status.commitIndex()),
                gauge("etcd_server_proposals_applied_total", "Last applied log index", status.appliedIndex()),
                gauge("etcd_server_proposals_pending", "Client writes without a result", status.pendingWrites()),
                gauge("etcd_debugging_mvcc_current_revision", "Revision of the store", status.revision()),
                new CounterMetricFamily("etcd_mvcc_put_total", "Applied puts", puts.doubleValue()),
                new CounterMetricFamily("etcd_mvcc_delete_total", "Applied deletes", deletes.doubleValue()));
    }

    private static MetricFamilySamples gauge(String name, String help, long value) {
        return new GaugeMetricFamily(name, help, (double) value);
    }

    private static MetricFamilySamples info(String name, String help, String label, String value) {
        return new GaugeMetricFamily(name, help, List.of(label)).addMetric(List.of(value), 1);
    }
}
