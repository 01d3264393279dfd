package dev.paxoskv.node.server.service.metrics;

import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The metrics that the alerts and the dashboard of etcd-mixin query, with etcd's names and labels. They have a registry of their
 * own, because only the client gRPC port serves them.
 *
 * <p>Thread-safe; recording does not block.
 */
public final class EtcdMetrics {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Path PROCESS_STATUS = Path.of("/proc/self/status");

    /** Further peers share one series. */
    private static final int MAX_PEERS = 256;

    private final CollectorRegistry registry = new CollectorRegistry();
    private final GrpcMetrics calls = new GrpcMetrics(registry);
    private final Map<Long, Peer> peers = new ConcurrentHashMap<>();

    private final Counter leaderChanges = Counter.build(
                    "etcd_server_leader_changes_seen_total", "Leader changes that this node has seen")
            .register(registry);
    private final Histogram logSyncs = syncs("etcd_disk_wal_fsync_duration_seconds");

    /** The journal is what commits a write. A checkpoint runs in the background, and may take seconds on a healthy disk. */
    private final Histogram commits = syncs("etcd_disk_backend_commit_duration_seconds");

    private final Counter sentBytes = Counter.build("etcd_network_peer_sent_bytes_total", "Bytes sent to a peer")
            .labelNames("To")
            .register(registry);
    private final Counter receivedBytes = Counter.build(
                    "etcd_network_peer_received_bytes_total", "Bytes received from a peer")
            .labelNames("From")
            .register(registry);
    private final Counter failures = Counter.build(
                    "etcd_network_peer_sent_failures_total", "Messages dropped because a peer is unreachable or slow")
            .labelNames("To")
            .register(registry);
    private final Histogram roundTrips = Histogram.build(
                    "etcd_network_peer_round_trip_time_seconds", "Round-trip time of probes")
            .labelNames("To")
            .exponentialBuckets(0.0001, 2, 16)
            .register(registry);

    private volatile Supplier<List<MetricFamilySamples>> further = List::of;

    private record Peer(
            Counter.Child sent, Counter.Child received, Counter.Child failures, Histogram.Child roundTrips) {}

    /**
     * What a scrape reads from the node.
     *
     * @param hasLeader whether the node is connected to a quorum, and follows a leader
     * @param usedBytes the size of the data that counts against the quota
     * @param quotaBytes the limit for that size; 0 until it is measured
     * @param failedWrites the number of writes that the cluster could not serve
     */
    public record State(boolean hasLeader, boolean isLeader, long usedBytes, long quotaBytes, double failedWrites) {}

    private Histogram syncs(String name) {
        return Histogram.build(name, "Time to write and sync a batch of the journal")
                .exponentialBuckets(0.001, 2, 14)
                .register(registry);
    }

    /** Sets the source of further metrics, which each scrape reads. */
    public void include(Supplier<List<MetricFamilySamples>> source) {
        further = source;
    }

    /** The metrics of the calls of clients. */
    public GrpcMetrics calls() {
        return calls;
    }

    public void leaderChanged() {
        leaderChanges.inc();
    }

    /** A batch of the journal is durable. */
    public void synced(long nanos) {
        logSyncs.observe(seconds(nanos));
        commits.observe(seconds(nanos));
    }

    public void sent(long member, long bytes) {
        peer(member).sent().inc((double) bytes);
    }

    public void received(long member, long bytes) {
        peer(member).received().inc((double) bytes);
    }

    /** Messages for a member were dropped, because it is unreachable or slow. */
    public void sendFailed(long member, int messages) {
        peer(member).failures().inc(messages);
    }

    public void roundTrip(long member, long nanos) {
        peer(member).roundTrips().observe(seconds(nanos));
    }

    static double seconds(long nanos) {
        return (double) nanos / NANOS_PER_SECOND;
    }

    private Peer peer(long member) {
        Peer known = peers.get(member);
        return known != null ? known : peers.computeIfAbsent(peers.size() < MAX_PEERS ? member : 0, this::newPeer);
    }

    private Peer newPeer(long member) {
        String id = Long.toHexString(member);
        return new Peer(sentBytes.labels(id), receivedBytes.labels(id), failures.labels(id), roundTrips.labels(id));
    }

    /** Returns all metrics in Prometheus text format. Reads a file of the kernel. */
    public String exposition(State state) {
        List<MetricFamilySamples> families = Collections.list(registry.metricFamilySamples());
        families.forEach(family -> family.samples.removeIf(sample -> sample.name.endsWith("_created")));
        families.addAll(families(state));
        families.addAll(further.get());
        residentBytes()
                .ifPresent(bytes -> families.add(
                        new GaugeMetricFamily("process_resident_memory_bytes", "Resident memory", (double) bytes)));
        StringWriter text = new StringWriter();
        try {
            TextFormat.write004(text, Collections.enumeration(families));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }

    /** Both sizes are equal: the node reuses free space by itself, so there is nothing to defragment. */
    private static List<MetricFamilySamples> families(State state) {
        List<MetricFamilySamples> families = new ArrayList<>();
        families.add(new GaugeMetricFamily(
                "etcd_server_has_leader", "1 while this node has a quorum and a leader", state.hasLeader() ? 1 : 0));
        families.add(new GaugeMetricFamily(
                "etcd_server_is_leader", "1 while this node is the leader", state.isLeader() ? 1 : 0));
        families.add(new CounterMetricFamily(
                "etcd_server_proposals_failed_total", "Writes that the cluster could not serve", state.failedWrites()));
        for (String name : List.of("etcd_mvcc_db_total_size_in_bytes", "etcd_mvcc_db_total_size_in_use_in_bytes")) {
            families.add(new GaugeMetricFamily(name, "Size of the data", (double) state.usedBytes()));
        }
        if (state.quotaBytes() > 0) { // alerts divide by it
            families.add(new GaugeMetricFamily(
                    "etcd_server_quota_backend_bytes", "Limit for the size of the data", (double) state.quotaBytes()));
        }
        return families;
    }

    /** Only Linux reports it. */
    private static Optional<Long> residentBytes() {
        try {
            return Files.readAllLines(PROCESS_STATUS).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .map(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
