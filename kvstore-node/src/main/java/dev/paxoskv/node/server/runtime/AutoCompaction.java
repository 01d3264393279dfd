package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Compacts old revisions automatically while this node is the leader, so that a store with frequent updates does not grow
 * without limit. A compaction is a normal command in the log. Followers record the age of revisions too, so that a new
 * leader continues without a delay. The ages are stored, so that nodes that restart often compact too.
 */
final class AutoCompaction implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(AutoCompaction.class);
    private static final String TASK = "compaction";
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** A full cluster gets this time to free space after a compaction, and watchers to read its last revision. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Idle watchers of etcd resume at their last progress report, which it sends every ten minutes. */
    private static final Duration HISTORY_OF_COPY = Duration.ofMinutes(30);

    /** The time between two compactions of a copy, and for the watchers of etcd to resume after a cut-over. */
    private static final Duration PAUSE_OF_COPY = Duration.ofMinutes(5);

    private final ReplicatedStore service;
    private final BooleanSupplier isFull;
    private final NodeStorage storage;
    private final Duration retention;
    private final LongSupplier nanoTime;
    private final LongSupplier millis;
    private final PeriodicTasks timer = new PeriodicTasks("paxos-compaction");
    private final CompactionPolicy policy;

    /** The newest revision if it is compacted and the cluster is full, or else 0; and since when. */
    private long stuckAt;

    private long stuckSince;
    private long copyDueAt;
    private long policyStartsAt;

    /**
     * Creates a compaction that has not started.
     *
     * @param service the node
     * @param isFull whether the cluster rejects writes that add data
     * @param storage keeps the ages of revisions
     * @param retention how long an old revision stays readable; zero for no limit
     * @param maxRevisions the number of revisions that stay readable; 0 for no limit
     * @param revisionsInterval the time between two compactions by that number; zero for no fixed time
     * @param nanoTime a monotonic clock
     * @param millis the wall clock
     */
    AutoCompaction(
            ReplicatedStore service,
            BooleanSupplier isFull,
            NodeStorage storage,
            Duration retention,
            long maxRevisions,
            Duration revisionsInterval,
            LongSupplier nanoTime,
            LongSupplier millis) {
        this.retention = retention;
        this.millis = millis;
        this.storage = storage;
        this.service = service;
        this.isFull = isFull;
        this.nanoTime = nanoTime;
        copyDueAt = nanoTime.getAsLong();
        policyStartsAt = copyDueAt;
        this.policy = new CompactionPolicy(
                retention.toNanos(), maxRevisions, revisionsInterval.toNanos(), nanoTime.getAsLong());
        policy.resume(storage.revisionAges(), nanoTime.getAsLong());
    }

    /** Checks every few seconds whether there are revisions to compact. */
    void start() {
        timer.every(TASK, INTERVAL, this::look);
    }

    /** Records the current revision, and compacts if that is due. */
    void look() {
        var _ = service.read(Consistency.STALE).thenAccept(view -> PeriodicTasks.runGuarded(TASK, () -> look(view)));
    }

    private void look(ReadView view) {
        if (!view.follow().isLive()) {
            compactCopy(view);
            return;
        }
        if (policy.isOn() && nanoTime.getAsLong() - policyStartsAt >= 0) {
            compact(view);
        }
        if (isStuck(view) && service.status().role() == Role.LEADER) {
            compactLastDeletions(view);
        }
    }

    private void compact(ReadView view) {
        OptionalLong due = policy.due(nanoTime.getAsLong(), view.revision(), view.compactRevision(), oldEnough(view));
        if (due.isPresent() && service.status().role() == Role.LEADER) {
            var _ = write(view, new Operation.Compact(due.getAsLong()));
        }
        storage.saveRevisionAges(policy.ages(nanoTime.getAsLong()));
    }

    /** Keeps more history than etcd. It also runs without a policy, because the clients that compact are still there. */
    private void compactCopy(ReadView view) {
        long nanos = nanoTime.getAsLong();
        policyStartsAt = nanos + PAUSE_OF_COPY.toNanos();
        long now = millis.getAsLong();
        long kept = Math.max(HISTORY_OF_COPY.toMillis(), retention.toMillis());
        long old = view.times().at(now - kept, now) instanceof RevisionTimes.Found(long revision) ? revision : 0;
        long target = Math.min(old, view.follow().report().sourceCompacted());
        if (target > view.compactRevision()
                && nanos - copyDueAt >= 0
                && service.status().role() == Role.LEADER) {
            copyDueAt = nanos + PAUSE_OF_COPY.toNanos();
            var _ = write(view, new Operation.Compact(target));
        }
    }

    private boolean isStuck(ReadView view) {
        long revision = isFull.getAsBoolean() && view.compactRevision() == view.revision() ? view.revision() : 0;
        if (revision != stuckAt) {
            stuckAt = revision;
            stuckSince = nanoTime.getAsLong();
        }
        return stuckAt != 0 && nanoTime.getAsLong() - stuckSince >= PATIENCE.toNanos();
    }

    /**
     * The deletions of the compacted revision stay for watchers, and without puts there may never be a later one. So this adds
     * an empty revision, by deleting a missing key on the condition that nothing has changed, and compacts there.
     */
    private void compactLastDeletions(ReadView view) {
        long next = view.revision() + 1;
        try (ReadView.Hold _ = view.hold()) {
            VersionCursor last = view.changes(view.revision(), 0);
            if (last.next() && view.get(last.key()) == null) {
                var _ = write(view, new Operation.TokenWrite(last.key(), new byte[0], next))
                        .thenAccept(reply -> {
                            if (reply instanceof Reply.TokenReply) {
                                LOG.infof(
                                        "compacting at the empty revision %d to free the space of deleted keys", next);
                                var _ = write(view, new Operation.Compact(next));
                            }
                        });
            }
        }
    }

    private CompletableFuture<Reply> write(ReadView view, Operation operation) {
        Operation command = view.auth().isEnabled() ? new Operation.OnBehalf(Principal.NODE, operation) : operation;
        return service.write(command).whenComplete((reply, failure) -> {
            if (failure != null) {
                LOG.debugf("cannot compact: %s", failure.getMessage());
            }
        });
    }

    /** The oldest revision that a time within the retention has; no limit if the times of the revisions do not tell. */
    private long oldEnough(ReadView view) {
        long now = millis.getAsLong();
        return switch (view.times().at(now - retention.toMillis(), now)) {
            case RevisionTimes.Found(long revision) -> revision;
            case RevisionTimes.TooEarly _ -> view.times().firstRevision();
            case RevisionTimes.NoTimes _, RevisionTimes.Uncertain _ -> Long.MAX_VALUE;
        };
    }

    /** Stops and waits for the thread, which must not be interrupted: that would close the store file. */
    @Override
    public void close() {
        timer.closeAndWait();
    }
}
