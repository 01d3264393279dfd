package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.input.Times;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the archive of a cluster up to date. It has two tasks, each for one thread, so that a long snapshot does not delay the
 * log: {@link #copyLog} and {@link #maintain}. The caller repeats both, also after an {@link IOException}. An {@link
 * ArchiveException} ends the archiver.
 *
 * <p>It has no state outside the archive, and takes no lock. Chosen entries are equal on all members, so two archivers write
 * the same log, at most in different segments.
 */
public final class Archiver {
    private static final long ROUND_MILLIS = 60_000;
    private static final long CLEANUP_MILLIS = 3_600_000;

    /** More stored log than this and than a snapshot is worth another one, which limits the time of a restore. */
    private static final long LOG_BYTES_PER_SNAPSHOT = 128L << 20;

    private final ArchiveStore store;
    private final ArchiveSource source;
    private final Options options;
    private final Clock clock;
    private final Events events;
    private final ClusterTime clusterTime;

    private @Nullable LogCopier copier;
    private @Nullable Housekeeping housekeeping;
    private @Nullable IOException lastFailure;
    private long lastRound;
    private long lastCleanup;

    private volatile @Nullable ArchiveFiles files;
    private volatile LogCopier.@Nullable Position position;
    private volatile @Nullable Catalog catalog;
    private volatile List<String> damage = List.of();

    /** Since when the archive has needed a snapshot; 0 while it needs none. */
    private volatile long snapshotDue;

    /**
     * The settings of an archiver.
     *
     * @param retention how long points stay restorable
     * @param snapshotInterval the time between two snapshots of a cluster that has writes
     * @param inBucket whether the store limits how often a file may be replaced
     * @param compresses whether new snapshots and segments are compressed
     */
    public record Options(Duration retention, Duration snapshotInterval, boolean inBucket, boolean compresses) {
        /** The settings for a directory. */
        public Options(Duration retention, Duration snapshotInterval) {
            this(retention, snapshotInterval, false, true);
        }
    }

    /** Receives what operators should know, from both threads. */
    public interface Events {
        void info(String message);

        /** A file of the archive is damaged. */
        void damage(String message);
    }

    /**
     * What can be restored.
     *
     * @param firstSlot the oldest restorable slot; this and the next three are 0 while there is none
     * @param behind the number of slots of the cluster that are not archived yet
     */
    public record Status(
            Optional<ClusterId> cluster,
            long firstSlot,
            long lastSlot,
            long fromMillis,
            long toMillis,
            int gaps,
            long bytes,
            long behind) {}

    /**
     * What may be wrong although the log advances. Times are 0 if there is none.
     *
     * @param snapshotMillis the time of the newest snapshot
     * @param snapshotOverdue for how long the next one has been due
     * @param gapMillis the time at which the newest gap ends; the present while it is open
     * @param doubts the number of periods that can only be restored by revision
     * @param skewMillis how far the cluster's clock is ahead of the archiver's
     * @param damage describes the damaged files, and a missing oldest snapshot
     */
    public record Health(
            long snapshotMillis,
            Duration snapshotOverdue,
            long gapMillis,
            int doubts,
            long skewMillis,
            List<String> damage) {}

    public Archiver(ArchiveStore store, ArchiveSource source, Options options, Clock clock, Events events) {
        this.store = store;
        this.source = source;
        this.options = options;
        this.clock = clock;
        this.events = events;
        clusterTime = new ClusterTime(events::info);
    }

    /** Copies the next part of the log, and returns whether the cluster has more. Call it once a second, or at once. */
    public boolean copyLog() throws IOException {
        LogCopier running = copier == null ? start() : copier;
        copier = null;
        LogCopier.Position reached = running.copy();
        copier = running;
        position = reached;
        watchSnapshots(reached);
        return reached.behind() > 0;
    }

    /** Runs with the log, because the thread of the snapshots may be stuck. */
    private void watchSnapshots(LogCopier.Position log) {
        Catalog known = catalog;
        if (known != null
                && isBased(known, log)
                && !isOutdated(known.snapshots().getLast(), log)) {
            snapshotDue = 0;
        } else if (snapshotDue == 0) {
            snapshotDue = clock.millis();
        }
    }

    private LogCopier start() throws IOException {
        ArchiveFiles own = files;
        if (own == null) {
            own = new ArchiveFiles(store, new ClusterId(source.status().cluster()), options.compresses());
            files = own;
            events.info("archiving cluster " + own.cluster() + " to " + store);
        }
        return new LogCopier(own, source, clock, events::info, clusterTime, options.inBucket());
    }

    /**
     * Takes a snapshot if one is needed, and tidies up once a minute. Call it several times a second. It also tidies up while the
     * log cannot be stored, since that may be what frees a full store.
     *
     * @throws IOException if a round fails; and the same one, without using the store, until the next round is due
     */
    public void maintain() throws IOException {
        LogCopier.Position log = position;
        ArchiveFiles own = files;
        if (clusterTime.millis() == 0 || own == null) {
            return;
        }
        Catalog known = catalog;
        if (known != null
                && (log == null || isBased(known, log))
                && Math.abs(clock.millis() - lastRound) < ROUND_MILLIS) {
            if (lastFailure != null) {
                throw lastFailure;
            }
            return;
        }
        try {
            runRound(own, log, known == null);
            lastFailure = null;
        } catch (IOException e) {
            lastFailure = e;
            throw e;
        }
    }

    private void runRound(ArchiveFiles own, LogCopier.@Nullable Position log, boolean isFirst) throws IOException {
        if (housekeeping == null) {
            housekeeping = new Housekeeping(own, new Retention(own, options.retention(), events::info), events::damage);
        }
        Catalog listed = Catalog.of(own);
        catalog = listed;
        listed.missingBase().filter(missing -> !damage.contains(missing)).ifPresent(events::damage);
        // With the earlier of two clocks, nothing expires too early if one of them is wrong.
        long now = Math.min(clock.millis(), clusterTime.millis());
        try {
            housekeeping.run(listed, now);
        } finally { // an archiver that may not delete must still take snapshots
            damage = Stream.concat(listed.missingBase().stream(), housekeeping.damage().stream())
                    .toList();
            if (log != null
                    && (!isBased(listed, log) || housekeeping.needsSnapshot(listed) || isSnapshotDue(listed, log))) {
                takeSnapshot(own);
            }
            lastRound = clock.millis();
        }
        if (isFirst && listed.reachesTheEnd()) {
            announceWindow(listed);
        }
        if (Math.abs(now - lastCleanup) >= CLEANUP_MILLIS) {
            housekeeping.deleteUnfinished(now);
            lastCleanup = now;
        }
    }

    /** Whether the archive has a snapshot on which the log that is being copied can be replayed. */
    private static boolean isBased(Catalog catalog, LogCopier.Position log) {
        return catalog.reachesTheEnd() && catalog.snapshots().getLast().slot() >= log.needsSnapshotAt();
    }

    private boolean isSnapshotDue(Catalog listed, LogCopier.Position log) {
        Part.Snapshot newest = listed.snapshots().getLast();
        long logBytes = listed.chain().stream()
                .filter(segment -> segment.last() > newest.slot())
                .mapToLong(Part.Segment::bytes)
                .sum();
        return logBytes > Math.max(LOG_BYTES_PER_SNAPSHOT, newest.bytes()) || isOutdated(newest, log);
    }

    private boolean isOutdated(Part.Snapshot newest, LogCopier.Position log) {
        return log.slot() > newest.slot()
                && Math.abs(clock.millis() - newest.millis())
                        >= options.snapshotInterval().toMillis();
    }

    private void takeSnapshot(ArchiveFiles own) throws IOException {
        Part.Snapshot taken = new SnapshotCopier(own, source, clock).copy();
        Catalog listed = Catalog.of(own);
        catalog = listed;
        snapshotDue = 0;
        events.info("stored a snapshot at revision " + taken.revision());
        announceWindow(listed);
    }

    private void announceWindow(Catalog listed) {
        listed.windows().stream()
                .findFirst()
                .ifPresent(first -> events.info("restorable from " + Times.local(first.fromMillis())));
    }

    /** Returns what can be restored now. Thread-safe. */
    public Status status() {
        Optional<ClusterId> cluster = Optional.ofNullable(files).map(ArchiveFiles::cluster);
        LogCopier.Position log = position;
        Catalog known = catalog;
        if (log == null || known == null || known.windows().isEmpty()) {
            return new Status(cluster, 0, 0, 0, 0, 0, 0, log == null ? 0 : log.behind());
        }
        RestoreWindow oldest = known.windows().getFirst();
        RestoreWindow newest = known.windows().getLast();
        boolean grows = isBased(known, log) && log.slot() >= newest.lastSlot();
        // A stamp in the future must not hide that the archive has stopped growing.
        long listed = newest.toMillis() <= clock.millis() ? newest.toMillis() : 0;
        return new Status(
                cluster,
                oldest.firstSlot(),
                grows ? log.slot() : newest.lastSlot(),
                oldest.fromMillis(),
                grows ? Math.max(listed, log.millis()) : listed,
                (int) known.gaps().stream()
                        .filter(gap -> gap.cause() != Gap.Cause.PENDING)
                        .count(),
                known.bytes(),
                log.behind());
    }

    /** Returns what needs attention. Thread-safe. */
    public Health health() {
        long now = clock.millis();
        long due = snapshotDue;
        Duration overdue = Duration.ofMillis(due == 0 ? 0 : Math.max(0, now - due));
        Catalog known = catalog;
        if (known == null || known.snapshots().isEmpty()) {
            return new Health(0, overdue, 0, 0, clusterTime.skew(), damage);
        }
        long gap = known.gaps().stream()
                .filter(each -> each.cause() != Gap.Cause.PENDING)
                .mapToLong(each -> each.toMillis() == 0 ? now : each.toMillis())
                .max()
                .orElse(0);
        return new Health(
                known.snapshots().getLast().millis(),
                overdue,
                gap,
                known.doubts().size(),
                clusterTime.skew(),
                damage);
    }
}
