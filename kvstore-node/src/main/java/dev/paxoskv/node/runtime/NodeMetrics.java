package dev.paxoskv.node.runtime;

import dev.paxoskv.node.insight.Vitals;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.port.EtcdStatusMetrics;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.replica.ReplicaListener;
import dev.paxoskv.node.replica.ReplicatedStore;
import dev.paxoskv.node.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.replica.lease.LeaseKeeper;
import dev.paxoskv.node.replica.space.DataMemory;
import dev.paxoskv.node.replica.space.SpaceStatus;
import dev.paxoskv.node.replica.space.SpaceStatus.State;
import dev.paxoskv.node.scope.PeriodicTasks;
import dev.paxoskv.node.service.metrics.EtcdMetrics;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.storage.StorageListener;
import dev.paxoskv.node.transport.TransportListener;
import dev.paxoskv.node.watch.Watches;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jboss.logging.Logger;

/** Turns the events of a node's components into metrics, and logs those that need attention. */
final class NodeMetrics implements StorageListener, TransportListener, ReplicaListener {
    private static final Logger LOG = Logger.getLogger(NodeMetrics.class);
    private static final long SLOW_WRITE_NANOS = Duration.ofMillis(500).toNanos();

    private final AtomicLong scrubCompleted = new AtomicLong();
    private final AtomicLong contentHashed = new AtomicLong();
    private final Map<String, AtomicLong> events = new ConcurrentHashMap<>();
    private final MeterRegistry registry;
    private final EtcdMetrics etcd;
    private final EtcdStatusMetrics etcdStatus = new EtcdStatusMetrics();
    private final Timer journalSync;
    private final Counter journalBytes;
    private final DistributionSummary journalRecords;
    private final Timer checkpoints;
    private final Counter checkpointBytes;
    private final Counter leaderChanges;
    private final Counter droppedTicks;
    private final Counter framesSent;
    private final Counter messagesSent;
    private final Counter bytesSent;
    private final Counter messagesReceived;
    private final Counter bytesReceived;

    /** The ballot of the last change of the leadership. Only the rounds of the core use it. */
    private Ballot lastBallot = Ballot.ZERO;

    private volatile Vitals vitals = new Vitals(System::nanoTime);

    NodeMetrics(MeterRegistry registry) {
        this(registry, new EtcdMetrics());
    }

    NodeMetrics(MeterRegistry registry, EtcdMetrics etcd) {
        this.registry = registry;
        this.etcd = etcd;
        journalSync = Timer.builder("paxoskv.journal.sync")
                .description("Time to write and sync a batch of the journal")
                .publishPercentileHistogram()
                .register(registry);
        journalBytes = counter("paxoskv.journal.bytes", "Bytes written to the journal");
        journalRecords = DistributionSummary.builder("paxoskv.journal.batch.records")
                .description("Records per sync of the journal")
                .register(registry);
        checkpoints = Timer.builder("paxoskv.checkpoint")
                .description("Time to write and sync a checkpoint")
                .register(registry);
        Gauge.builder("paxoskv.state.hashed.timestamp.seconds", contentHashed, AtomicLong::doubleValue)
                .description("Time of the last hash for a comparison, in seconds since 1970; 0 if there was none")
                .register(registry);
        Gauge.builder("paxoskv.scrub.completed.timestamp.seconds", scrubCompleted, AtomicLong::doubleValue)
                .description("Time of the last completed scrub, in seconds since 1970; 0 if there was none")
                .register(registry);
        checkpointBytes = counter("paxoskv.checkpoint.bytes", "Bytes written for checkpoints");
        leaderChanges = counter("paxoskv.leader.changes", "Leader changes that this node has seen");
        droppedTicks =
                counter("paxoskv.ticks.dropped", "Ticks of the protocol that were dropped because it did not run");
        framesSent = counter("paxoskv.peer.sent.frames", "Frames sent to peers");
        messagesSent = counter("paxoskv.peer.sent.messages", "Messages sent to peers");
        bytesSent = counter("paxoskv.peer.sent.bytes", "Bytes sent to peers");
        messagesReceived = counter("paxoskv.peer.received.messages", "Messages received from peers");
        bytesReceived = counter("paxoskv.peer.received.bytes", "Bytes received from peers");
        FunctionCounter.builder("paxoskv.output.dropped.lines", StandardStreams.class, _ ->
                        (double) StandardStreams.droppedLines())
                .description("Lines for standard output or standard error that were dropped")
                .register(registry);
        FunctionCounter.builder("paxoskv.task.failures", PeriodicTasks.class, _ -> (double) PeriodicTasks.failures())
                .description("Runs of background tasks that ended with an unexpected error")
                .register(registry);
    }

    private Counter counter(String name, String description) {
        return Counter.builder(name).description(description).register(registry);
    }

    /** A node runs before Quarkus adds its registry, in which a plain counter would miss the events of the start. */
    private void countEvent(String name, String... tags) {
        AtomicLong count = events.computeIfAbsent(name + List.of(tags), _ -> new AtomicLong());
        count.incrementAndGet();
        FunctionCounter.builder(name, count, AtomicLong::get).tags(tags).register(registry);
    }

    /** Passes on syncs and round trips, for the status of the cluster. */
    void reportTo(Vitals ofNode) {
        vitals = ofNode;
    }

    Vitals vitals() {
        return vitals;
    }

    /** Registers the gauges that are read from the status. */
    void watch(Supplier<NodeStatus> status) {
        gauge(
                status,
                "paxoskv.ready",
                "1 while this node serves linearizable requests",
                each -> each.isReady() ? 1 : 0);
        gauge(
                status,
                "paxoskv.is.leader",
                "1 while this node is the leader",
                each -> each.role() == Role.LEADER ? 1 : 0);
        gauge(status, "paxoskv.ballot.round", "Round of the ballot that this node follows", each ->
                (double) each.leader().round());
        gauge(status, "paxoskv.commit.index", "Last log index that this node knows to be committed", each ->
                (double) each.commitIndex());
        gauge(status, "paxoskv.applied.index", "Last applied log index", each -> (double) each.appliedIndex());
        gauge(status, "paxoskv.revision", "Revision of the store on this node", each -> (double) each.revision());
        gauge(status, "paxoskv.pending.writes", "Client writes without a result", NodeStatus::pendingWrites);
        gauge(
                status,
                "paxoskv.pending.reads",
                "Client reads that a quorum has not confirmed",
                NodeStatus::pendingReads);
        gauge(status, "paxoskv.stored.bytes", "Size of the data directory", each -> (double) each.storedBytes());
        watchSpace(() -> status.get().space());
        watchDeprecated(status);
        etcd.include(() -> etcdStatus.families(status.get()));
    }

    private void watchDeprecated(Supplier<NodeStatus> status) {
        gauge(
                status,
                "paxoskv.leader",
                "Deprecated: use paxoskv_is_leader",
                each -> each.role() == Role.LEADER ? 1 : 0);
        gauge(status, "paxoskv.chosen.slot", "Deprecated: use paxoskv_commit_index", each ->
                (double) each.commitIndex());
        gauge(status, "paxoskv.applied.slot", "Deprecated: use paxoskv_applied_index", each ->
                (double) each.appliedIndex());
    }

    /** Registers the metrics of the leases. */
    void leases(LeaseKeeper leases) {
        gauge(() -> leases, "paxoskv.leases", "Leases", LeaseKeeper::leases);
        gauge(() -> leases, "paxoskv.leases.limit", "Limit for the number of leases", _ -> LeaseTable.MAX_LEASES);
        FunctionCounter.builder("paxoskv.leases.expired", leases, LeaseKeeper::expired)
                .description("Leases that expired")
                .register(registry);
    }

    /** Registers the metrics of the keys, and of the memory for them and the leases. */
    void data(ReplicatedStore store, Supplier<DataMemory> memory) {
        new FollowMetrics(registry, store).register();
        new SessionMetrics(registry, store).register();
        gauge(() -> store, "paxoskv.keys", "Keys", _ -> ofView(store, ReadView::size));
        gauge(() -> store, "paxoskv.read.views", "Views that readers hold", _ -> ofView(store, ReadView::heldViews));
        gauge(memory, "paxoskv.memory.index.bytes", "Heap for the index of all keys", DataMemory::indexBytes);
        gauge(memory, "paxoskv.memory.leases.bytes", "Heap for the leases", DataMemory::leaseBytes);
        gauge(memory, "paxoskv.memory.limit.bytes", "Limit for the index and the leases", DataMemory::limitBytes);
    }

    /** Not a number while the state cannot be read. */
    private static double ofView(ReplicatedStore store, ToDoubleFunction<ReadView> value) {
        return store.read(Consistency.STALE)
                .thenApply(value::applyAsDouble)
                .exceptionally(_ -> Double.NaN)
                .join();
    }

    /** Registers the metrics of the watchers. */
    void watchers(Watches watches) {
        gauge(() -> watches, "paxoskv.watch.clients", "Clients with watchers", Watches::clients);
        gauge(() -> watches, "paxoskv.watchers", "Watchers", Watches::watchers);
        gauge(() -> watches, "paxoskv.watchers.lagging", "Watchers that read older changes", Watches::watchersBehind);
        gauge(() -> watches, "paxoskv.watch.backlog.bytes", "Events that wait for clients", Watches::backlogBytes);
        FunctionCounter.builder("paxoskv.watch.events", watches, Watches::eventsSent)
                .description("Events sent to watchers")
                .register(registry);
        FunctionCounter.builder("paxoskv.watch.evictions", watches, Watches::evictions)
                .description("Times that a stream's waiting events were dropped for lack of memory")
                .register(registry);
        FunctionCounter.builder("paxoskv.watchers.canceled", watches, Watches::canceled)
                .description("Watchers canceled by this node")
                .register(registry);
    }

    private void watchSpace(Supplier<SpaceStatus> space) {
        gauge(
                space,
                "paxoskv.space.full",
                "1 while this node has no space for more data",
                each -> each.state() == State.OK ? 0 : 1);
        gauge(
                space,
                "paxoskv.space.stalled",
                "1 while the volume of this node is too full for the log",
                each -> each.state() == State.STALLED ? 1 : 0);
        gauge(space, "paxoskv.space.free.bytes", "Free space on the volume", each -> (double) each.freeBytes());
        gauge(space, "paxoskv.space.used.bytes", "Size of the data", each -> (double) each.usedBytes());
        gauge(space, "paxoskv.space.quota.bytes", "Limit for the size of the data", each -> (double) each.quotaBytes());
        gauge(
                space,
                "paxoskv.space.reserve.bytes",
                "Space reserved for deletes, compaction, checkpoints and restarts",
                each -> (double) each.reserveBytes());
    }

    private <T> void gauge(Supplier<T> source, String name, String description, ToDoubleFunction<T> value) {
        Gauge.builder(name, () -> value.applyAsDouble(source.get()))
                .description(description)
                .register(registry);
    }

    @Override
    public void journaled(int records, long bytes, long syncNanos) {
        journalSync.record(syncNanos, TimeUnit.NANOSECONDS);
        etcd.synced(syncNanos);
        vitals.synced(syncNanos);
        journalBytes.increment((double) bytes);
        journalRecords.record(records);
        if (syncNanos > SLOW_WRITE_NANOS) {
            LOG.warnf(
                    "slow disk: writing and syncing %d bytes took %d ms",
                    bytes, TimeUnit.NANOSECONDS.toMillis(syncNanos));
        }
    }

    @Override
    public void checkpointed(long bytes, long nanos) {
        checkpoints.record(nanos, TimeUnit.NANOSECONDS);
        checkpointBytes.increment((double) bytes);
    }

    @Override
    public void fellBack(String what) {
        LOG.warnf("using an older checkpoint and replaying more of the journal: %s", what);
        countEvent("paxoskv.checkpoint.fallbacks");
    }

    @Override
    public void damaged(long slot) {
        LOG.warnf("log entry %d is damaged on this node's disk; fetching it from another member", slot);
        countEvent("paxoskv.log.damaged");
    }

    @Override
    public void stateDamaged(String what) {
        LOG.errorf("The stored data of this node is damaged: %s", what);
        countEvent("paxoskv.state.damaged");
    }

    @Override
    public void stateRepaired() {
        LOG.info("Replaced the damaged data with a copy from another member");
        countEvent("paxoskv.state.repaired");
    }

    @Override
    public void fileDamaged(String file, long position, boolean log) {
        if (log) {
            LOG.errorf(
                    "The log in %s is damaged near byte %d. This node may not start again: check the disk and replace"
                            + " this member",
                    file, position);
        } else {
            LOG.warnf("%s is damaged near byte %d. Check the disk", file, position);
        }
        countEvent("paxoskv.file.damaged");
    }

    /** This member has hashed its keys and values for a comparison. */
    void contentHashed() {
        contentHashed.set(System.currentTimeMillis() / 1000);
    }

    /** A scrub has read this number of bytes. */
    void scrubbed(long bytes) {
        scrubCompleted.set(System.currentTimeMillis() / 1000);
    }

    @Override
    public void installed(long slot) {
        countEvent("paxoskv.snapshots.installed");
    }

    void diverged(MemberId member) {
        countEvent("paxoskv.state.diverged", "peer", member.toString());
    }

    /** Counts each new leader once. A candidate is none yet. A leader that steps down first follows its own ballot. */
    @Override
    public void leadershipChanged(Role role, Ballot leader) {
        boolean isNew = switch (role) {
            case CANDIDATE -> false;
            case LEADER -> true;
            case FOLLOWER -> !leader.equals(lastBallot);
        };
        lastBallot = leader;
        if (isNew) {
            leaderChanges.increment();
            etcd.leaderChanged();
        }
    }

    @Override
    public void executed(Operation command, Reply reply) {
        etcdStatus.executed(reply);
    }

    @Override
    public void ticksDropped(long ticks) {
        droppedTicks.increment((double) ticks);
    }

    @Override
    public void sent(MemberId to, int messages, long bytes) {
        framesSent.increment();
        messagesSent.increment(messages);
        bytesSent.increment((double) bytes);
        etcd.sent(to.value(), bytes);
    }

    @Override
    public void received(MemberId from, int messages, long bytes) {
        messagesReceived.increment(messages);
        bytesReceived.increment((double) bytes);
        etcd.received(from.value(), bytes);
    }

    /** Registers the gauges that say why this node stays out of its cluster. */
    void exclusion(Supplier<Optional<Exclusion>> exclusion) {
        for (Exclusion.Cause cause : Exclusion.Cause.values()) {
            Gauge.builder(
                            "paxoskv.excluded",
                            () -> exclusion
                                            .get()
                                            .filter(now -> now.cause() == cause)
                                            .isPresent()
                                    ? 1
                                    : 0)
                    .description("1 while this node serves no clients for this reason")
                    .tag("reason", cause.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    @Override
    public void rejected(Exclusion.Cause cause) {
        registry.counter("paxoskv.peer.rejected", "reason", cause.name().toLowerCase(Locale.ROOT))
                .increment();
    }

    @Override
    public void dropped(MemberId to, Drop reason, int messages) {
        registry.counter(
                        "paxoskv.peer.dropped.messages",
                        "peer",
                        to.toString(),
                        "reason",
                        reason.name().toLowerCase(Locale.ROOT))
                .increment(messages);
        if (reason == Drop.NOT_CONNECTED || reason == Drop.QUEUE_FULL) {
            etcd.sendFailed(to.value(), messages);
        }
    }

    @Override
    public void connected(MemberId to) {
        registry.counter("paxoskv.peer.connections", "peer", to.toString()).increment();
        Counter.builder("paxoskv.peer.connects")
                .description("Deprecated: use paxoskv_peer_connections_total")
                .tag("peer", to.toString())
                .register(registry)
                .increment();
    }

    @Override
    public void roundTrip(MemberId to, long nanos) {
        registry.timer("paxoskv.peer.round.trip", "peer", to.toString()).record(nanos, TimeUnit.NANOSECONDS);
        etcd.roundTrip(to.value(), nanos);
        vitals.roundTrip(to, nanos);
    }
}
