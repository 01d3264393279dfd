package dev.paxoskv.node.platform.scope;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.Times;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/** Repeats the tasks of a command that runs for long, each in its own thread, and remembers their failures. */
public class RepeatedTasks implements AutoCloseable {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(5);

    private final PrintStream log;
    private final List<Thread> threads = new ArrayList<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Map<String, String> errors = new ConcurrentSkipListMap<>();
    private final AtomicLong failures = new AtomicLong();

    /** One round of a task. */
    public interface Task {
        /**
         * Returns whether the next round should begin at once.
         *
         * @throws IOException the same instance as before if the task has made no new attempt
         */
        boolean run() throws IOException;
    }

    public RepeatedTasks(PrintStream log) {
        this.log = log;
    }

    /**
     * Starts a task.
     *
     * @param what what it does, after "cannot"
     * @param interval the time from the start of a round to that of the next
     * @param longestPause the time between attempts doubles up to this
     */
    public void repeat(String what, Duration interval, Duration longestPause, Task task) {
        threads.add(Thread.ofPlatform().name(what).daemon().start(() -> {
            try {
                loop(what, interval, longestPause, task);
            } catch (InterruptedException _) {
                // closed
            } catch (RuntimeException | Error fatal) {
                ended.completeExceptionally(fatal);
            }
        }));
    }

    private void loop(String what, Duration interval, Duration longestPause, Task task) throws InterruptedException {
        RetryPolicy retries = RetryPolicy.exponential(interval, longestPause);
        IOException last = null;
        while (!ended.isDone()) {
            long start = System.nanoTime();
            try {
                boolean more = task.run();
                if (errors.remove(what) != null) {
                    info("can " + what + " again");
                }
                retries.reset();
                Thread.sleep(more ? Duration.ZERO : interval.minusNanos(System.nanoTime() - start));
            } catch (IOException e) {
                if (e.equals(last)) {
                    retries.reset(); // the task paces itself, and may get urgent work meanwhile
                } else {
                    failed(what, "cannot " + what + ": " + Causes.of(e));
                }
                last = e;
                Thread.sleep(retries.nextPause());
            }
        }
    }

    private void failed(String what, String message) {
        failures.incrementAndGet();
        if (!message.equals(errors.put(what, message)) && !ended.isDone()) {
            info(message + "; trying again");
        }
    }

    public void info(String message) {
        log.println(Times.local(Instant.now().truncatedTo(ChronoUnit.SECONDS).toEpochMilli()) + " " + message);
    }

    /** Records a failure that ends no round. */
    public void countAndLog(String message) {
        failures.incrementAndGet();
        info(message);
    }

    /** The number of failed rounds and other failures so far. */
    public long failures() {
        return failures.get();
    }

    /** Why tasks fail at present; empty if none does. */
    public String error() {
        return String.join("; ", errors.values());
    }

    /** The same, but of several tasks that fail for one cause only the first. */
    public List<String> distinctErrors() {
        Map<String, String> byCause = new LinkedHashMap<>();
        errors.forEach((what, message) -> byCause.putIfAbsent(message.replace("cannot " + what, ""), message));
        return List.copyOf(byCause.values());
    }

    /** Waits until a task fails for good, and throws its exception. Returns if this thread is interrupted. */
    public void await() {
        try {
            ended.get();
        } catch (InterruptedException _) {
            // asked to stop
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException fatal ? fatal : new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Lets {@link #await} return. A task may call it. */
    public void finish() {
        ended.complete(null);
    }

    /** Ends all tasks, and waits a while for them. */
    public void stop() {
        finish();
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                boolean _ = thread.join(STOP_LIMIT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
