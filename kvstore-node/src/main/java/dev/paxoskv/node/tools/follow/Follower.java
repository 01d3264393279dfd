package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.node.platform.scope.RepeatedTasks;
import dev.paxoskv.node.tools.etcd.StoreFailure;
import io.grpc.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The tasks of {@code paxoskv follow run}, each with its own thread. They only read etcd, and rest while the cluster is sealed,
 * because the cut-over then copies by itself.
 */
public final class Follower {
    private static final Duration ROUND = Duration.ofMillis(100);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration REPORTS = Duration.ofSeconds(5);
    /** A poll of the leases is followed by a rest of this many times its duration, up to a minute. */
    private static final int LEASE_REST = 4;

    /** A member that is down must not delay the copy for long. */
    private static final Duration V2_TIMEOUT = Duration.ofSeconds(3);

    private final Obstacles obstacles;
    private final Source source;
    private final Target target;
    private final RepeatedTasks tasks;
    private final LeaseCopy leases;
    private final Comparisons comparisons;
    private final Duration compareInterval;
    private final AtomicLong unreportedComparison = new AtomicLong();

    /** The cluster has all that etcd had at this time. Before the first round ends, it is the start. */
    private volatile long currentAt = System.nanoTime();

    /** Contains the running requests of all tasks. */
    private volatile Context.CancellableContext requests = Context.ROOT.withCancellation();

    private volatile boolean hasCaughtUp;
    private volatile long sourceRevision;
    private volatile long sourceCompactRevision;
    private volatile List<String> found = List.of("the follower has not checked the stores yet");
    private long nextPoll = currentAt;
    private long nextComparison = currentAt;
    private long nextReport = currentAt;
    private List<String> reported = List.of();
    private boolean hurries;

    public Follower(Obstacles obstacles, RepeatedTasks tasks, Duration compareInterval) {
        this.obstacles = obstacles;
        this.tasks = tasks;
        this.compareInterval = compareInterval;
        source = obstacles.source();
        target = obstacles.target();
        leases = new LeaseCopy(source, target);
        comparisons = new Comparisons(source, target, tasks::info);
    }

    /** Returns when the cluster is live. Fails if trying again cannot help. */
    public void run(RevisionCopy revisions) {
        warnAtStart();
        repeat("copy revisions", ROUND, SECOND.multipliedBy(2), () -> copyOrRest(revisions));
        repeat("read the phase", ROUND, SECOND, this::cancelUnlessFollowing);
        repeat("copy leases", SECOND, REPORTS, () -> whileFollowing(this::copyLeases));
        repeat("compare", SECOND, Duration.ofMinutes(1), () -> whileFollowing(_ -> compare()));
        repeat("check the stores", REPORTS, REPORTS, () -> whileFollowing(this::check));
        repeat("report", SECOND, SECOND, this::report);
        try {
            tasks.await();
        } catch (FollowException fatal) {
            tasks.stop();
            reportExit(fatal);
            throw fatal;
        } finally {
            tasks.stop();
        }
    }

    private void warnAtStart() {
        try {
            whileFollowing(_ -> {
                V2Api.at(source.store().members(), V2_TIMEOUT).warning().ifPresent(tasks::info);
                source.requireRoot();
            });
        } catch (StoreFailure failure) {
            if (failure.isPermanent()) {
                tasks.info(
                        "warning: a backlog may delay etcd's writes, and a change of its users will end this command: "
                                + failure.getMessage());
            }
        }
    }

    private void repeat(String what, Duration interval, Duration longestPause, Runnable task) {
        tasks.repeat(what, interval, longestPause, () -> {
            try {
                task.run();
                return false;
            } catch (StoreFailure | PaxosKvException failure) {
                throw new IOException(failure.getMessage(), failure);
            }
        });
    }

    /** A cut-over takes each request and each stream in etcd for a client that was left behind. */
    private void cancelUnlessFollowing() {
        if (!target.stage().isFollowing()) {
            Context.CancellableContext running = requests;
            requests = Context.ROOT.withCancellation();
            running.close();
        }
    }

    /** Returns false if a cut-over has prevented or ended the task. */
    private boolean whileFollowing(Consumer<Stage> task) {
        Context cancelable = requests;
        Stage stage = target.stage();
        try {
            if (stage.isFollowing()) {
                cancelable.run(() -> task.accept(stage));
                return true;
            }
            if (stage.isLive()) {
                tasks.finish();
            }
        } catch (FollowException | StoreFailure failure) {
            // a cut-over rejects the requests of this process, and may take etcd away
            if (target.stage().equals(stage)) {
                throw failure;
            }
        }
        return false;
    }

    private void copyOrRest(RevisionCopy revisions) {
        try {
            if (!whileFollowing(stage -> copy(revisions, stage))) {
                revisions.disconnect();
            }
        } catch (StoreFailure failure) {
            throw failure.isPermanent() ? FollowException.of(failure) : failure;
        }
    }

    private void copy(RevisionCopy revisions, Stage stage) {
        long start = System.nanoTime();
        sourceRevision = revisions.catchUp(stage);
        currentAt = start;
        if (!hasCaughtUp) {
            hasCaughtUp = true;
            tasks.info("caught up with etcd at revision " + sourceRevision);
        }
    }

    private void copyLeases(Stage stage) {
        long start = System.nanoTime();
        if (start - nextPoll >= 0) {
            leases.poll(stage);
            long end = System.nanoTime();
            nextPoll = end + Math.min(LEASE_REST * (end - start), TimeUnit.MINUTES.toNanos(1));
        }
    }

    private void compare() {
        if (!hasCaughtUp || System.nanoTime() - nextComparison < 0) {
            return;
        }
        try {
            unreportedComparison.set(comparisons.next(hurries ? KeyComparison.Pace.NONE : KeyComparison.Pace.HALF));
            nextComparison = System.nanoTime() + compareInterval.toNanos();
            hurries = false;
        } catch (StoreFailure failure) {
            hurries = failure.isCompacted();
            throw failure;
        }
    }

    private void check(Stage stage) {
        long revision = source.revision();
        sourceRevision = revision;
        sourceCompactRevision = source.compactRevision(sourceCompactRevision, revision);
        List<String> now = new ArrayList<>(obstacles.all());
        if (source.fences().stream().anyMatch(stage::hasAborted)) {
            now.addFirst(
                    "etcd rejects writes, because an aborted cut-over has left its alarm. Run 'paxoskv follow abort'");
        }
        // the copy of the users logs its own progress, and may have ended by now
        now.stream()
                .filter(obstacle -> !found.contains(obstacle) && !obstacle.equals(Obstacles.USERS_DIFFER))
                .forEach(tasks::info);
        found = now;
    }

    /** Reports go through the log, so only news are sent at once. */
    private void report() {
        long compared = unreportedComparison.get();
        List<String> all = new ArrayList<>(found);
        all.add(hasCaughtUp ? "" : "the follower has not caught up yet");
        all.addAll(tasks.distinctErrors());
        all.removeIf(String::isEmpty);
        if (compared != 0 || !all.equals(reported) || System.nanoTime() - nextReport >= 0) {
            target.report(progress().addAllObstacles(all).setComparedRevision(compared));
            unreportedComparison.compareAndSet(compared, 0);
            reported = all;
            nextReport = System.nanoTime() + REPORTS.toNanos();
        }
    }

    private FollowReport.Builder progress() {
        return FollowReport.newBuilder()
                .setSourceRevision(sourceRevision)
                .setSourceCompactRevision(sourceCompactRevision)
                .setLagMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - currentAt));
    }

    private void reportExit(FollowException fatal) {
        String reason = String.valueOf(fatal.getMessage()).split("\n", 2)[0]; // further lines may name keys
        try {
            boolean isKnown = !target.status().getReport().getFailure().isEmpty();
            target.report(progress().addObstacles("the follower has stopped" + (isKnown ? "" : ": " + reason)));
        } catch (StoreFailure failure) {
            tasks.info("cannot report the stop: " + failure.getMessage());
        }
    }
}
