package dev.paxoskv.node.platform.scope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class PeriodicTasksTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(1);

    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void aFailingTaskRunsAgainAndIsCountedEachTimeButLoggedOnce() {
        RuntimeException defect = new IllegalStateException("planted");
        List<Throwable> logged = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(PeriodicTasks.class.getName());
        log.setFilter(line -> !logged.add(line.getThrown()));
        long before = PeriodicTasks.failures();
        try (PeriodicTasks tasks = new PeriodicTasks("test")) {
            tasks.every("failing", SHORT, () -> {
                if (runs.incrementAndGet() <= 3) {
                    throw defect;
                }
            });
            Await.until("the task has recovered", PATIENCE, () -> runs.get() > 3);
        } finally {
            log.setFilter(null);
        }

        assertThat(PeriodicTasks.failures()).isGreaterThanOrEqualTo(before + 3);
        assertThat(logged).containsOnlyOnce(defect);
    }

    @Test
    void aTaskOnAnEventLoopSurvivesAFailedAssertionUntilItIsCanceled() {
        EmbeddedChannel clock = new EmbeddedChannel();
        clock.freezeTime();
        Future<?> task = PeriodicTasks.repeatOn(clock.eventLoop(), "asserting", Duration.ofSeconds(1), () -> {
            throw new AssertionError("planted in run " + runs.incrementAndGet());
        });
        Runnable second = () -> {
            clock.advanceTimeBy(1, TimeUnit.SECONDS);
            clock.runPendingTasks();
        };

        second.run();
        second.run();
        task.cancel(false);
        second.run();

        assertThat(runs).hasValue(2);
    }

    @Test
    void closingWaitsForTheCurrentRunWithoutAnInterruptAndDropsTheRest() {
        PeriodicTasks tasks = new PeriodicTasks("test");
        CompletableFuture<Void> begun = new CompletableFuture<>();
        AtomicBoolean finished = new AtomicBoolean();
        tasks.after("distant", Duration.ofDays(1_000_000), runs::incrementAndGet);
        tasks.every("blocking", SHORT, () -> {
            begun.complete(null);
            Await.until("it is closed", PATIENCE, tasks::isClosed);
            finished.set(!Thread.currentThread().isInterrupted());
        });
        begun.join();

        tasks.closeAndWait();
        tasks.after("late", Duration.ZERO, runs::incrementAndGet);

        assertThat(finished).isTrue();
        assertThat(runs).hasValue(0);
    }
}
