package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.paxos.standing.ContentComparison;
import dev.paxoskv.node.paxos.standing.ContentComparison.Hash;
import dev.paxoskv.node.paxos.standing.ContentRounds.Round;
import dev.paxoskv.node.paxos.standing.Verdict.Trust;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.transport.SharedStanding;
import dev.paxoskv.node.statemachine.ContentScan;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the stored keys and values for the {@link ContentComparison}, on a thread that rests most of the time. It reads them as
 * clients do, so it also finds a wrong value in a cache. A scan that cannot be completed reports nothing.
 */
final class ContentCheck implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(ContentCheck.class);
    private static final long STEP_BYTES = 1 << 20;

    /** After each step, the thread rests this many times as long. */
    private static final int REST_PER_STEP = 4;

    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A member that lags or loads its data skips a round after this time. */
    private static final int PATIENCE_SECONDS = 30;

    /** The pause between rounds while a difference waits for a majority. */
    private static final long DISPUTE_PAUSE_SECONDS = 60;

    private final SharedStanding standing;
    private final Supplier<Optional<ReadView>> newest;
    private final long pauseSeconds;
    private final Runnable onHashed;
    private final PeriodicTasks thread = new PeriodicTasks("content-check");
    private int waitedSeconds;

    /** The hash that outvoted an earlier process, until this one has tried it: the damage may have been only in memory. */
    private @Nullable Hash toRecheck;

    /**
     * Creates a check that has not started.
     *
     * @param newest gives the applied state; none while it is being loaded or repaired
     * @param interval the pause between rounds; with zero, this member only joins those of others
     */
    ContentCheck(SharedStanding standing, Supplier<Optional<ReadView>> newest, Duration interval, Runnable onHashed) {
        this.standing = standing;
        this.newest = newest;
        this.pauseSeconds = interval.isZero() ? Long.MAX_VALUE : interval.toSeconds();
        this.onHashed = onHashed;
        toRecheck = standing.get(now -> now.content().outvotedBy()).orElse(null);
    }

    /** Starts to check the state of a replica. */
    static ContentCheck start(SharedStanding standing, ReplicatedStore store, Duration interval, Runnable onHashed) {
        Supplier<Optional<ReadView>> readable = () -> store.read(ReplicatedStore.Consistency.STALE)
                .handle((view, _) -> Optional.ofNullable(view))
                .join();
        ContentCheck check = new ContentCheck(standing, readable, interval, onHashed);
        check.thread.every("comparison of the stored data", Duration.ofSeconds(1), check::tick);
        return check;
    }

    /** Does the work of one second, or a whole scan if one is due. */
    void tick() {
        long reached = newest.get().map(ReadView::revision).orElse(0L);
        Hash expected = toRecheck;
        if (expected != null && reached >= expected.revision()) {
            recheck(expected.revision());
        }
        standing.report(now -> now.content().tick());
        if (reached > 0) {
            standing.report(
                    now -> now.rounds().tick(reached, pause(now.content().trust())));
        }
        openRound().ifPresent(round -> takePart(round, reached));
    }

    private void recheck(long revision) {
        if (newest.get().filter(view -> view.compactRevision() > revision).isPresent()) {
            LOG.errorf(
                    "cannot check the data of revision %d again, because it was compacted; replace this member",
                    revision);
            toRecheck = null;
        } else if (scan(revision, () -> true)) {
            toRecheck = null;
        }
    }

    private long pause(Trust trust) {
        return trust == Trust.UNCONFIRMED ? Math.min(pauseSeconds, DISPUTE_PAUSE_SECONDS) : pauseSeconds;
    }

    private Optional<Round> openRound() {
        return standing.get(now -> now.rounds().open());
    }

    private void takePart(Round round, long reached) {
        if (reached < round.revision() && ++waitedSeconds < PATIENCE_SECONDS) {
            return;
        }
        waitedSeconds = 0;
        try {
            var _ = scan(round.revision(), () -> openRound().equals(Optional.of(round)));
        } finally {
            standing.report(now -> now.rounds().finished(round));
        }
    }

    /** Returns whether it has reported a hash. */
    private boolean scan(long revision, BooleanSupplier isWanted) {
        ContentScan scan = new ContentScan(revision);
        try {
            if (newest.get().filter(scan::canRead).isPresent() && completes(scan, isWanted)) {
                standing.report(now -> now.content().hashed(new Hash(revision, scan.value())));
                onHashed.run();
                return true;
            }
        } catch (ReadView.ExpiredException | DamagedStateException unreadable) {
            LOG.infof("skipped a comparison of the stored data: %s", unreadable.getMessage());
        }
        return false;
    }

    private boolean completes(ContentScan scan, BooleanSupplier isWanted) {
        while (!thread.isClosed() && isWanted.getAsBoolean()) {
            long begun = System.nanoTime();
            ReadView view = newest.get().orElse(null);
            if (view == null) {
                return false;
            }
            if (!scan.canRead(view)) {
                LOG.warn("skipped a comparison of the stored data, because its revision was compacted during the scan."
                        + " If this repeats, keep more history");
                return false;
            }
            if (scan.advance(view, STEP_BYTES)) {
                return true;
            }
            LockSupport.parkNanos(Math.min(LONGEST_REST_NANOS, REST_PER_STEP * (System.nanoTime() - begun)));
        }
        return false;
    }

    /** Waits for the end of the current step, so that the storage can be closed. */
    @Override
    public void close() {
        thread.closeAndWait();
    }
}
