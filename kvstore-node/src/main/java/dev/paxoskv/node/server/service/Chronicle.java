package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.insight.ClusterStatus;
import dev.paxoskv.node.server.insight.Deletion;
import dev.paxoskv.node.server.insight.DeletionSeries;
import dev.paxoskv.node.server.insight.Timeline;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the {@link Timeline} of a node: collects the status of all members regularly, and soon after an election. Thread-safe. */
public final class Chronicle {
    private static final String TASK = "timeline";
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** For this long after its start, it is no event that a node does not reach its cluster. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ReplicatedStore node;
    private final Overview overview;
    private final long started = System.nanoTime();
    private final PeriodicTasks timer = new PeriodicTasks("timeline");
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final Queue<Applied> undated = new ArrayBlockingQueue<>(Timeline.MAX_EVENTS);
    private final Timeline timeline = new Timeline();
    private final DeletionSeries series = new DeletionSeries();
    private final AtomicLong deletedKeys = new AtomicLong();
    private volatile boolean hasBegun;

    /** A deletion, with the time at which this node applied it, unless it was catching up. */
    private record Applied(Deletion deletion, OptionalLong millis) {}

    Chronicle(ReplicatedStore node, Overview overview) {
        this.node = node;
        this.overview = overview;
    }

    /** Starts the regular collections. */
    public void start() {
        timer.every(TASK, INTERVAL, this::tick);
    }

    private void tick() {
        var _ = overview.sharedStatus();
        var _ = node.read(Consistency.STALE)
                .thenAccept(view -> timer.after(TASK, Duration.ZERO, () -> count(view, series.check(view))));
    }

    private synchronized void count(ReadView view, List<Deletion> grown) {
        date(view);
        grown.forEach(each ->
                timeline.deleted(view.times().timeOf(each.firstRevision()).orElseGet(System::currentTimeMillis), each));
        if (node.status().isReady()) {
            timeline.count(System.currentTimeMillis(), view.revision(), view.size(), deletedKeys.getAndSet(0));
        }
    }

    /** The leader or the members have changed. Does not block. */
    public void changed() {
        if (hasBegun && isDue.compareAndSet(false, true)) {
            timer.after(TASK, Duration.ofSeconds(1), () -> {
                isDue.set(false);
                var _ = overview.sharedStatus();
            });
        }
    }

    /** A command was applied. Does not block. */
    public void executed(Operation command, Reply reply) {
        Deletion deletion = Deletion.of(command, reply);
        if (deletion == null) {
            return;
        }
        deletedKeys.addAndGet(deletion.keys());
        if (deletion.isLarge()) {
            Applied applied = new Applied(
                    deletion,
                    node.status().isReady() ? OptionalLong.of(System.currentTimeMillis()) : OptionalLong.empty());
            while (!undated.offer(applied)) {
                undated.poll();
            }
        } else if (hasBegun || node.status().isReady()) {
            // a replay of the log would join deletions that were far apart
            series.add(deletion);
        }
    }

    /** Prefers the time of the revision, because the state at that time is before the deletion. */
    synchronized void date(ReadView view) {
        for (Applied next = undated.peek();
                next != null && next.deletion().revision() <= view.revision();
                next = undated.peek()) {
            Deletion deletion = next.deletion();
            OptionalLong written = view.times().timeOf(deletion.revision());
            (written.isPresent() ? written : next.millis()).ifPresent(millis -> timeline.deleted(millis, deletion));
            undated.remove(next);
        }
    }

    synchronized void observe(ClusterStatus status) {
        if (!hasBegun && !status.node().isReady() && System.nanoTime() - started < START_NANOS) {
            return;
        }
        timeline.observe(System.currentTimeMillis(), status);
        if (!hasBegun) {
            hasBegun = true;
            status.members().stream()
                    .filter(each -> each.status() != null
                            && !each.member().id().equals(status.node().member()))
                    .max(Comparator.comparingLong(
                            each -> each.status() == null ? 0 : each.status().uptimeMillis()))
                    .ifPresent(oldest -> {
                        Runnable ask = () -> overview.askForPast(oldest.member(), this::adopt);
                        ask.run();
                        // it notices a series of deletions only at its next collection
                        timer.after(TASK, INTERVAL.plusSeconds(1), ask);
                    });
        }
    }

    private synchronized void adopt(Timeline.Past past) {
        timeline.adopt(past);
    }

    synchronized Timeline.Past since(long millis) {
        return timeline.since(millis);
    }

    void close() {
        timer.close();
    }
}
