package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.node.data.recovery.KeptData;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Placement;
import dev.paxoskv.node.platform.host.HostFeature;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The counters of a node since its start, and its last contacts. Thread-safe, without locks. */
public final class Vitals {
    /** The upper bounds of the buckets of the latency. One more bucket has no bound. */
    private static final long[] BOUNDS_MICROS = {
        250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000, 5_000_000
    };

    /** Members probe each other every second. */
    private static final long ROUND_TRIP_LIFE = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier nanoTime;
    private final long started;
    private final LongAdder reads = new LongAdder();
    private final LongAdder writes = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder requestNanos = new LongAdder();
    private final LongAdder syncs = new LongAdder();
    private final LongAdder syncNanos = new LongAdder();
    private final LongAdder[] latency =
            Stream.generate(LongAdder::new).limit(BOUNDS_MICROS.length + 1L).toArray(LongAdder[]::new);
    private final Map<MemberId, Measurement> roundTrips = new ConcurrentHashMap<>();
    private volatile Supplier<Optional<MemberStatus.Archiver>> archiver = Optional::empty;

    private volatile @Nullable Campaign campaign;
    private volatile Supplier<MemberStatus.Security> security = () -> MemberStatus.Security.UNKNOWN;
    private volatile @Nullable LongFunction<MemberStatus.Shares> shares;

    private volatile Supplier<List<HostFeature.Missing>> missing = List::of;
    private volatile Supplier<@Nullable Impairment> impairment = () -> null;
    private volatile List<KeptData> kept = List.of();
    private volatile boolean staleRootPassword;
    private volatile Placed placement = Placed.NOWHERE;

    private record Campaign(long round, String reason, long time) {}

    private record Measurement(long value, long time) {}

    public Vitals(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        started = nanoTime.getAsLong();
    }

    /** A request has ended; {@code failed} if the cluster could not serve it. */
    public void served(boolean write, boolean failed, long nanos) {
        (write ? writes : reads).increment();
        if (failed) {
            failures.increment();
        }
        requestNanos.add(nanos);
        int bucket = 0;
        while (bucket < BOUNDS_MICROS.length && nanos > 1000 * BOUNDS_MICROS[bucket]) {
            bucket++;
        }
        latency[bucket].increment();
    }

    /** The journal was synced. */
    public void synced(long nanos) {
        syncs.increment();
        syncNanos.add(nanos);
    }

    /** Another member has answered a probe. */
    public void roundTrip(MemberId to, long nanos) {
        long now = nanoTime.getAsLong();
        roundTrips.values().removeIf(old -> now - old.time() > ROUND_TRIP_LIFE);
        roundTrips.put(to, new Measurement(nanos, now));
    }

    /** Sets the source of the archiver's state. */
    public void archiver(Supplier<Optional<MemberStatus.Archiver>> source) {
        archiver = source;
    }

    /** An election has begun. Only the winner's reason is shown. */
    public void election(long round, String reason) {
        campaign = new Campaign(round, reason, nanoTime.getAsLong());
    }

    /** Sets the source of this part of the report. */
    public void watchSecurity(Supplier<MemberStatus.Security> source) {
        security = source;
    }

    /** Sets the function that divides the used bytes. It must not wait for the disk. */
    public void watchSpace(LongFunction<MemberStatus.Shares> divider) {
        shares = divider;
    }

    /** Sets the source of the features that the machine lacks. */
    public void watchHost(Supplier<List<HostFeature.Missing>> source) {
        missing = source;
    }

    /** Sets the source of the node's lasting fault. */
    public void watchImpairment(Supplier<@Nullable Impairment> source) {
        impairment = source;
    }

    /** Sets the data that recoveries have moved aside. */
    public void keeps(List<KeptData> data) {
        kept = data;
    }

    /** Sets whether the file with the password of root differs from the stored password. */
    public void staleRootPassword(boolean isStale) {
        staleRootPassword = isStale;
    }

    /** Returns the report on the machine, at this time of day. */
    public HostReport host(long clockMillis) {
        Impairment fault = impairment.get();
        return new HostReport(
                clockMillis, missing.get(), kept, staleRootPassword, fault == null ? null : lowerCase(fault));
    }

    /** Sets this part of the report. */
    public void place(Placement own) {
        placement = new Placed(own.zone(), own.host(), Math.toIntExact(own.leaderPriority()));
    }

    public Placed placement() {
        return placement;
    }

    /** Returns the report of this node. */
    public MemberStatus report(NodeStatus node, String version, long watchers) {
        long now = nanoTime.getAsLong();
        SpaceStatus space = node.space();
        Campaign last = campaign;
        LongFunction<MemberStatus.Shares> divider = shares;
        return new MemberStatus(
                node.genesis().isEmpty() ? "unformed" : lowerCase(node.role()),
                lowerCase(node.state()),
                node.detail(),
                node.isReady(),
                version,
                TimeUnit.NANOSECONDS.toMillis(now - started),
                node.leader().equals(Ballot.ZERO)
                        ? null
                        : node.leader().member().toString(),
                new Cluster.Ballot(
                        node.promised().round(), node.promised().member().toString()),
                node.commitIndex(),
                node.appliedIndex(),
                node.revision(),
                new MemberStatus.Space(
                        lowerCase(space.state()),
                        space.freeBytes(),
                        space.usedBytes(),
                        space.quotaBytes(),
                        space.reserveBytes(),
                        divider == null ? null : divider.apply(space.usedBytes())),
                roundTrips.entrySet().stream()
                        .filter(trip -> now - trip.getValue().time() <= ROUND_TRIP_LIFE)
                        .sorted(Map.Entry.comparingByKey())
                        .map(trip -> new MemberStatus.RoundTrip(
                                trip.getKey().toString(), millis(trip.getValue().value())))
                        .toList(),
                Math.toIntExact(watchers),
                archiver.get().orElse(null),
                last == null
                        ? null
                        : new MemberStatus.Election(
                                last.round(), last.reason(), TimeUnit.NANOSECONDS.toMillis(now - last.time())),
                security.get(),
                placement,
                counters());
    }

    private MemberStatus.Counters counters() {
        List<MemberStatus.Bucket> buckets = IntStream.range(0, latency.length)
                .mapToObj(i -> new MemberStatus.Bucket(
                        i < BOUNDS_MICROS.length ? Double.valueOf(BOUNDS_MICROS[i] / 1000.0) : null, latency[i].sum()))
                .toList();
        return new MemberStatus.Counters(
                reads.sum(),
                writes.sum(),
                failures.sum(),
                requestNanos.sum() / 1000,
                syncs.sum(),
                syncNanos.sum() / 1000,
                buckets);
    }

    static double millis(long nanos) {
        return Math.round(nanos / 1000.0) / 1000.0;
    }

    static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
