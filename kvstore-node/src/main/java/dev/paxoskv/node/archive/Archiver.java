package dev.paxoskv.node.archive;

import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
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

    /** More log than this and than a snapshot is worth another snapshot, which limits the time of a restore. */
    private static final long LOG_BYTES_PER_SNAPSHOT = 1L << 30;

    private final ArchiveStore store;
    private final ArchiveSource source;
    private final Options options;
    private final Clock clock;
    private final Events events;

    private @Nullable LogCopier copier;
    private @Nullable Housekeeping housekeeping;
    private @Nullable IOException lastFailure;
    private long lastRound;
    private long lastCleanup;

    private volatile @Nullable ArchiveFiles files;
    private volatile LogCopier.@Nullable Position position;
    private volatile @Nullable Catalog catalog;
    private volatile long clusterMillis;

    /**
     * The settings of an archiver.
     *
     * @param retention how long points stay restorable
     * @param snapshotInterval the time between two snapshots of a cluster that has writes
     */
    public record Options(Duration retention, Duration snapshotInterval) {}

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

    public Archiver(ArchiveStore store, ArchiveSource source, Options options, Clock clock, Events events) {
        this.store = store;
        this.source = source;
        this.options = options;
        this.clock = clock;
        this.events = events;
    }

    /** Copies the next part of the log, and returns whether the cluster has more. Call it once a second, or at once. */
    public boolean copyLog() throws IOException {
        LogCopier running = copier == null ? start() : copier;
        copier = null;
        LogCopier.Position reached = running.copy();
        copier = running;
        position = reached;
        return reached.behind() > 0;
    }

    private LogCopier start() throws IOException {
        ArchiveFiles own = files;
        if (own == null) {
            own = new ArchiveFiles(store, new ClusterId(source.status().cluster()));
            files = own;
            events.info("archiving cluster " + own.cluster() + " to " + store);
        }
        return new LogCopier(own, source, clock, events::info, millis -> clusterMillis = millis);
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
        if (clusterMillis == 0 || own == null) {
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
        // With the earlier of two clocks, nothing expires too early if one of them is wrong.
        long now = Math.min(clock.millis(), clusterMillis);
        try {
            housekeeping.run(listed, now);
        } finally { // an archiver that may not delete must still take snapshots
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
        boolean isOld = Math.abs(clock.millis() - newest.millis())
                >= options.snapshotInterval().toMillis();
        return logBytes > Math.max(LOG_BYTES_PER_SNAPSHOT, newest.bytes()) || (isOld && log.slot() > newest.slot());
    }

    private void takeSnapshot(ArchiveFiles own) throws IOException {
        Part.Snapshot taken = new SnapshotCopier(own, source, clock).copy();
        Catalog listed = Catalog.of(own);
        catalog = listed;
        events.info("stored a snapshot at revision " + taken.revision());
        announceWindow(listed);
    }

    private void announceWindow(Catalog listed) {
        listed.windows().stream()
                .findFirst()
                .ifPresent(first -> events.info("restorable from " + Instant.ofEpochMilli(first.fromMillis())));
    }

    /** Returns what can be restored now. Thread-safe. */
    public Status status() {
        Optional<ClusterId> cluster = Optional.ofNullable(files).map(ArchiveFiles::cluster);
        LogCopier.Position log = position;
        Catalog known = catalog;
        if (log == null || known == null || known.windows().isEmpty()) {
            return new Status(cluster, 0, 0, 0, 0, 0, 0, log == null ? 0 : log.behind());
        }
        Window oldest = known.windows().getFirst();
        Window newest = known.windows().getLast();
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
}
