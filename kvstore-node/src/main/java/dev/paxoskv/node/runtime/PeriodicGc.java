package dev.paxoskv.node.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Starts a concurrent cycle of the G1 collector at a fixed interval. Such a cycle removes garbage from the old generation,
 * and returns free memory to the system.
 *
 * <p>Under a steady load, G1 grows the heap to its limit before it starts a cycle. The option {@code G1PeriodicGCInterval}
 * does not prevent this, because each young collection resets its timer.
 */
final class PeriodicGc implements AutoCloseable {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("periodic-gc").daemon(true).factory());

    /** Starts a cycle after each interval. */
    void start(Duration interval) {
        long millis = interval.toMillis();
        var _ = timer.scheduleWithFixedDelay(this::collect, millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Without both options, the JVM may stop all threads for a full collection, and the leader would miss its heartbeats. */
    private void collect() {
        if (isOn("UseG1GC") && isOn("ExplicitGCInvokesConcurrent")) {
            System.gc();
        } else {
            close();
        }
    }

    private static boolean isOn(String option) {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Boolean.parseBoolean(jvm.getVMOption(option).getValue());
    }

    /** Whether no more cycles follow. */
    boolean isStopped() {
        return timer.isShutdown();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
