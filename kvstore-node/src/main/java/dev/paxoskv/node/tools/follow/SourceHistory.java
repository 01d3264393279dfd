package dev.paxoskv.node.tools.follow;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.etcd.WatchConnection;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * etcd's revisions in their order, from where they cost etcd the least. For each 1,000 revisions that it sends to a watcher that
 * is behind, etcd decodes all later ones, and holds the lock that its writes need. A client cannot pace that, because etcd
 * prepares 128 such messages ahead. A snapshot has the same history and needs no such lock. So a long backlog comes from a
 * snapshot, while a watch from its end collects what follows. Used by one thread.
 */
final class SourceHistory implements AutoCloseable {
    /** The longest backlog that comes from a watch, in revisions. */
    static final int LONGEST_WATCHED = 5000;

    private static final int DOWNLOAD_ATTEMPTS = 3;

    private final Source source;
    private final SourceSnapshots snapshots;
    private final Duration silence;
    private final Path workDirectory;
    private final Consumer<String> log;
    private final EventLoopGroup threads = Sockets.eventLoops(1, "watch-io");
    private @Nullable SnapshotFeed backlog;
    private @Nullable RevisionFeed watch;
    private boolean hasHungUp;
    private boolean requiresSnapshots;
    private final List<StoreFailure> brokenDownloads = new ArrayList<>();

    SourceHistory(
            Source source, SourceSnapshots snapshots, Duration silence, Path workDirectory, Consumer<String> log) {
        this.source = source;
        this.snapshots = snapshots;
        this.silence = silence;
        this.workDirectory = workDirectory;
        this.log = log;
    }

    void requireSnapshots() {
        requiresSnapshots = true;
    }

    boolean isOpen() {
        return watch != null;
    }

    /** Begins at a revision, for an etcd that is at the current one. That one may come twice. */
    void open(long first, long current) {
        if (current - first <= LONGEST_WATCHED || !openSnapshot(first, current)) {
            watchFrom(first);
        }
        brokenDownloads.clear();
    }

    /** Returns false if no snapshot is to be had, and fails if a later attempt may get one. */
    private boolean openSnapshot(long first, long current) {
        if (!brokenDownloads.isEmpty() && snapshots.isResting()) {
            throw brokenDownloads.getLast();
        }
        watchFrom(current);
        log.accept("reading a backlog of " + (current - first) + " revisions from a snapshot of etcd");
        try {
            backlog = new SnapshotFeed(snapshots.download(), first, current);
            return true;
        } catch (IOException | SnapshotException | StoreFailure e) {
            disconnect();
            if (e instanceof StoreFailure broken
                    && !broken.isPermanent()
                    && brokenDownloads.size() + 1 < DOWNLOAD_ATTEMPTS) {
                brokenDownloads.add(broken);
                throw broken;
            }
            if (requiresSnapshots) {
                throw SourceSnapshots.failure(e);
            }
            log.accept(
                    "warning: " + SourceSnapshots.failure(e).getMessage()
                            + ". Watching the backlog instead, which delays etcd's writes. --require-snapshots ends a follower instead");
            return false;
        }
    }

    /** Begins at a revision, whatever that costs etcd. */
    void watchFrom(long first) {
        watch = source.atCurrentMember(
                member -> new RevisionFeed(source, member, first, threads, silence, workDirectory));
        var _ = next(); // the confirmation
    }

    /** Ends a watch whose bytes have found no room, before etcd would serve it from its history. What has arrived stays. */
    void limitBacklog(long revisions) {
        if (watch == null || revisions <= LONGEST_WATCHED) {
            return;
        }
        if (watch.hangUpIfOverflowed()) {
            hasHungUp = true;
        } else if (requiresSnapshots) {
            try {
                WatchConnection.checkWorkDirectory(workDirectory);
            } catch (IOException e) {
                disconnect();
                throw SourceSnapshots.failure(e);
            }
        }
    }

    /** Returns whether etcd has begun to send something that {@link #next} has not returned. */
    boolean hasMore() {
        return backlog != null || (watch != null && watch.hasMore());
    }

    /** Waits for the next revision. Returns null for other news. It is not open after a failure, or the end of its watch. */
    @Nullable Revision next() {
        try {
            if (backlog == null) {
                return Objects.requireNonNull(watch).next();
            }
            Revision next = backlog.next();
            if (next == null) {
                backlog.close();
                backlog = null;
            }
            return next;
        } catch (RuntimeException failure) {
            boolean isExpected = hasHungUp && failure instanceof StoreFailure;
            disconnect();
            if (isExpected) {
                return null;
            }
            throw failure;
        }
    }

    void disconnect() {
        try (RevisionFeed _ = watch;
                SnapshotFeed _ = backlog) {
            watch = null;
            backlog = null;
            hasHungUp = false;
        }
    }

    @Override
    public void close() {
        disconnect();
        var _ = threads.shutdownGracefully(100, 1000, TimeUnit.MILLISECONDS);
    }
}
