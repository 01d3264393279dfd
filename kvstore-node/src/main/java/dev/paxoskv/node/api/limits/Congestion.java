package dev.paxoskv.node.api.limits;

import dev.paxoskv.node.scope.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells lists to wait while a connection has many unread answers. Otherwise a client that reads more slowly than the node would
 * reach the limit of {@link UnreadAnswers}, and be rejected. A client that does not read is left to that limit. Thread-safe.
 */
public final class Congestion implements BiPredicate<Long, Runnable> {
    private static final long MOST_BYTES = 2 << 20;
    private static final long PATIENCE_SECONDS = 2;

    /** Null while lists need not wait. The calls of the connection limit it. */
    private @Nullable List<Waiting> waiting;

    private @Nullable Future<?> deadline;
    private long bytes;

    private record Waiting(long since, Runnable resume) {}

    /** Counts an answer until its scope ends. */
    public void add(Scope answer, long size, ScheduledExecutorService timer) {
        synchronized (this) {
            if (waiting == null && bytes <= MOST_BYTES && bytes + size > MOST_BYTES) {
                deadline = timer.schedule(() -> resume(takeWaiting()), PATIENCE_SECONDS, TimeUnit.SECONDS);
                waiting = new ArrayList<>();
            }
            bytes += size;
        }
        answer.onEnd(() -> remove(size));
    }

    /** Returns whether a list has to wait. If so, runs the task when it can continue. */
    @Override
    public synchronized boolean test(Long since, Runnable resume) {
        return waiting != null && waiting.add(new Waiting(since, resume));
    }

    private void remove(long size) {
        List<Waiting> resumed;
        synchronized (this) {
            bytes -= size;
            resumed = bytes > MOST_BYTES ? List.of() : takeWaiting();
        }
        if (!resumed.isEmpty()) {
            resume(resumed);
        }
    }

    /** The oldest go first, because most of them have to wait again. */
    private static void resume(List<Waiting> lists) {
        lists.stream().sorted(Comparator.comparingLong(Waiting::since)).forEach(list -> list.resume.run());
    }

    private synchronized List<Waiting> takeWaiting() {
        List<Waiting> taken = waiting == null ? List.of() : waiting;
        waiting = null;
        if (deadline != null) {
            deadline.cancel(false);
        }
        return taken;
    }
}
