package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.insight.Vitals;
import dev.paxoskv.node.server.port.EtcdStatusMetrics;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicaListener;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.space.DataMemory;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.server.replica.space.SpaceStatus.State;
import dev.paxoskv.node.server.service.metrics.EtcdMetrics;
import dev.paxoskv.node.server.transport.TransportListener;
import dev.paxoskv.node.server.transport.TransportListener.Drop;
import dev.paxoskv.node.server.undo.Reach;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.nio.file.Path;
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
                .description("Time to write and fsync a batch of records to the journal (the write-ahead log)")
                .publishPercentileHistogram()
                .register(registry);
        journalBytes = counter("paxoskv.journal.bytes", "Bytes written to the journal");
        journalRecords = DistributionSummary.builder("paxoskv.journal.batch.records")
                .description("Records per fsync of the journal")
                .register(registry);
        checkpoints = Timer.builder("paxoskv.checkpoint")
                .description("Time to write and fsync a checkpoint")
                .register(registry);
        Gauge.builder("paxoskv.state.hashed.timestamp.seconds", contentHashed, AtomicLong::doubleValue)
                .description("When this process last hashed its data for a comparison with other members,"
                        + " in seconds since 1970; 0 if it never did")
                .register(registry);
        Gauge.builder("paxoskv.scrub.completed.timestamp.seconds", scrubCompleted, AtomicLong::doubleValue)
                .description("Time of the last completed scrub, in seconds since 1970; 0 if there was none")
                .register(registry);
        checkpointBytes = counter("paxoskv.checkpoint.bytes", "Bytes written for checkpoints");
        leaderChanges = counter("paxoskv.leader.changes", "Leader changes that this node has seen");
        droppedTicks = counter(
                "paxoskv.ticks.dropped",
                "Protocol ticks (20 ms each by default) that were lost in pauses of more than 100 ms,"
                        + " for example from a lack of CPU time or from garbage collection");
        framesSent = counter("paxoskv.peer.sent.frames", "Frames sent to other members");
        messagesSent = counter("paxoskv.peer.sent.messages", "Messages sent to other members");
        bytesSent = counter("paxoskv.peer.sent.bytes", "Bytes sent to other members");
        messagesReceived = counter("paxoskv.peer.received.messages", "Messages received from other members");
        bytesReceived = counter("paxoskv.peer.received.bytes", "Bytes received from other members");
        FunctionCounter.builder("paxoskv.output.dropped.lines", StandardStreams.class, _ ->
                        (double) StandardStreams.droppedLines())
                .description("Log lines that were dropped, because standard output or standard error"
                        + " was blocked or closed")
                .register(registry);
        FunctionCounter.builder("paxoskv.task.failures", PeriodicTasks.class, _ -> (double) PeriodicTasks.failures())
                .description("Runs of background tasks, such as compactions and scrubs, that ended with"
                        + " an unexpected error")
                .register(registry);
    }

    private Counter counter(String name, String description, String... tags) {
        return Counter.builder(name).description(description).tags(tags).register(registry);
    }

    /** A node runs before Quarkus adds its registry, in which a plain counter would miss the events of the start. */
    private void countEvent(String name, String description, String... tags) {
        AtomicLong count = events.computeIfAbsent(name + List.of(tags), _ -> new AtomicLong());
        count.incrementAndGet();
        FunctionCounter.builder(name, count, AtomicLong::get)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    /** Passes on syncs and round trips, for the status of the cluster. */
    void reportTo(Vitals ofNode) {
        vitals = ofNode;
    }

    /** Reports the size of the volume that has a directory. */
    void volume(Path directory) {
        Gauge.builder("paxoskv.space.volume.bytes", () -> directory.toFile().getTotalSpace())
                .description("Size of the volume")
                .register(registry);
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
        gauge(status, "paxoskv.ballot.round", "Round of the Paxos ballot of the leader that this node follows", each ->
                (double) each.leader().round());
        gauge(status, "paxoskv.commit.index", "Last log index that this node knows to be committed", each ->
                (double) each.commitIndex());
        gauge(status, "paxoskv.applied.index", "Last log index that this node has applied", each ->
                (double) each.appliedIndex());
        gauge(status, "paxoskv.revision", "Revision of the store on this node", each -> (double) each.revision());
        gauge(status, "paxoskv.pending.writes", "Client writes that have no result yet", NodeStatus::pendingWrites);
        gauge(
                status,
                "paxoskv.pending.reads",
                "Client reads that a quorum has not confirmed yet",
                NodeStatus::pendingReads);
        gauge(status, "paxoskv.stored.bytes", "Size of the data directory", each -> (double) each.storedBytes());
        watchSpace(() -> status.get().space());
        etcd.include(() -> etcdStatus.families(status.get()));
    }

    /** Registers the metrics of the leases. */
    void leases(LeaseKeeper leases) {
        gauge(() -> leases, "paxoskv.leases", "Number of leases", LeaseKeeper::leases);
        gauge(() -> leases, "paxoskv.leases.limit", "Maximum number of leases", _ -> LeaseTable.MAX_LEASES);
        FunctionCounter.builder("paxoskv.leases.expired", leases, LeaseKeeper::expired)
                .description("Leases that have expired since this node started")
                .register(registry);
    }

    /** Registers the metrics of the keys, and of the memory for them and the leases. */
    void undo(UndoHistory history) {
        gauge(() -> history, "paxoskv.undo.bytes", "Size of the undo history on the disk", UndoHistory::bytes);
        gauge(
                () -> history,
                "paxoskv.undo.reach.seconds",
                "Age of the oldest state that an undo can reach",
                _ -> history.reach()
                        .map(Reach::millis)
                        .map(millis -> Math.max(0, System.currentTimeMillis() - millis) / 1000.0)
                        .orElse(Double.NaN));
    }

    void data(ReplicatedStore store, Supplier<DataMemory> memory) {
        new FollowMetrics(registry, store).register();
        new SessionMetrics(registry, store).register();
        for (Impairment cause : Impairment.values()) {
            Gauge.builder("paxoskv.impaired", () -> store.impairment() == cause ? 1 : 0)
                    .description("1 while this node has this lasting fault, which clients may not notice")
                    .tag("cause", cause.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        gauge(() -> store, "paxoskv.keys", "Number of keys", _ -> ofView(store, ReadView::size));
        gauge(
                () -> store,
                "paxoskv.read.views",
                "Views of the store that reads, watchers and snapshots hold open",
                _ -> ofView(store, ReadView::heldViews));
        gauge(memory, "paxoskv.memory.index.bytes", "Estimated heap for the index of all keys", DataMemory::indexBytes);
        gauge(memory, "paxoskv.memory.leases.bytes", "Estimated heap for the leases", DataMemory::leaseBytes);
        gauge(
                memory,
                "paxoskv.memory.limit.bytes",
                "Limit for the sum of paxoskv_memory_index_bytes and paxoskv_memory_leases_bytes",
                DataMemory::limitBytes);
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
        gauge(
                () -> watches,
                "paxoskv.watch.clients",
                "gRPC streams and HTTP requests that have watchers",
                Watches::clients);
        gauge(() -> watches, "paxoskv.watchers", "Number of watchers on this node", Watches::watchers);
        gauge(
                () -> watches,
                "paxoskv.watchers.lagging",
                "Watchers that read older changes from the store, or whose client does not read",
                Watches::watchersBehind);
        gauge(
                () -> watches,
                "paxoskv.watch.backlog.bytes",
                "Size of the events that wait to be sent, for all clients together",
                Watches::backlogBytes);
        FunctionCounter.builder("paxoskv.watch.events", watches, Watches::eventsSent)
                .description("Events sent to watchers")
                .register(registry);
        FunctionCounter.builder("paxoskv.watch.evictions", watches, Watches::evictions)
                .description("Times that the queued events of a stream were dropped, because the memory"
                        + " for events was full")
                .register(registry);
        FunctionCounter.builder("paxoskv.watchers.canceled", watches, Watches::canceled)
                .description("Watchers that this node canceled, mostly because their next revision was compacted")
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
        gauge(space, "paxoskv.space.used.bytes", "Size of the data on the volume", each -> (double) each.usedBytes());
        gauge(space, "paxoskv.space.quota.bytes", "Limit for paxoskv_space_used_bytes", each ->
                (double) each.quotaBytes());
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
        countEvent(
                "paxoskv.checkpoint.fallbacks",
                "Starts that used an older checkpoint, because the newest one was incomplete");
    }

    @Override
    public void damaged(long slot) {
        LOG.warnf("log entry %d is damaged on this node's disk; fetching it from another member", slot);
        countEvent("paxoskv.log.damaged", "Damaged log entries that this node fetched again from another member");
    }

    @Override
    public void stateDamaged(String what) {
        LOG.errorf("The stored data of this node is damaged: %s", what);
        countEvent("paxoskv.state.damaged", "Times that this node found its stored data damaged");
    }

    @Override
    public void stateRepaired() {
        LOG.info("Replaced the damaged data with a copy from another member");
        countEvent(
                "paxoskv.state.repaired",
                "Times that this node replaced its damaged data with a copy from another member");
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
        countEvent("paxoskv.file.damaged", "Damaged parts of files that a start or a scrub found");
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
        countEvent(
                "paxoskv.snapshots.installed",
                "Snapshots that this node installed from other members, because it lagged too far behind");
    }

    void diverged(MemberId member) {
        countEvent(
                "paxoskv.state.diverged",
                "Times that the data of another member differed from that of this node",
                "peer",
                member.toString());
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
                    .description(
                            "1 while this node is excluded from its cluster for this reason, and serves no clients")
                    .tag("reason", cause.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    @Override
    public void rejected(Exclusion.Cause cause) {
        counter(
                        "paxoskv.peer.rejected",
                        "Rejected calls of nodes that run on a copied or rolled-back data directory of a member",
                        "reason",
                        cause.name().toLowerCase(Locale.ROOT))
                .increment();
    }

    @Override
    public void dropped(MemberId to, Drop reason, int messages) {
        counter(
                        "paxoskv.peer.dropped.messages",
                        "Messages to another member that this node dropped",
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
        counter(
                        "paxoskv.peer.connections",
                        "Streams that this node has opened to another member",
                        "peer",
                        to.toString())
                .increment();
    }

    @Override
    public void roundTrip(MemberId to, long nanos) {
        Timer.builder("paxoskv.peer.round.trip")
                .description("Round-trip time of probes to another member")
                .tag("peer", to.toString())
                .register(registry)
                .record(nanos, TimeUnit.NANOSECONDS);
        etcd.roundTrip(to.value(), nanos);
        vitals.roundTrip(to, nanos);
    }
}
