package dev.paxoskv.node.server.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.paxoskv.node.platform.executable.NativeCollector;
import dev.paxoskv.node.platform.memory.Build;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Starts a concurrent cycle of the G1 collector at a fixed interval, and soon after the size of the data has changed much.
 * Such a cycle removes garbage from the old generation, and returns free memory to the system.
 *
 * <p>Under a steady load, G1 grows the heap to its limit before it starts a cycle. The option {@code G1PeriodicGCInterval}
 * does not prevent this, because each young collection resets its timer.
 *
 * <p>The native executable has no G1, and runs its {@link NativeCollector} instead.
 */
final class PeriodicGc implements AutoCloseable {
    private static final int CHECKS_PER_INTERVAL = 30;

    /** The data has changed much if it has changed by this fraction, and by a few regions of the heap. */
    private static final int CHANGED_SHARE = 4;

    private static final long LEAST_CHANGE_BYTES = 16 << 20;

    private final PeriodicTasks timer = new PeriodicTasks("periodic-gc");

    private int checks;
    private long dataAtCycle;

    /** Starts a cycle after each interval at the latest. */
    void start(Duration interval, LongSupplier dataBytes) {
        if (Build.current() == Build.NATIVE) {
            timer.after("garbage collection", Duration.ZERO, NativeCollector::run);
            return;
        }
        Runnable check = () -> {
            if (isDue(dataBytes.getAsLong())) {
                collect();
            }
        };
        timer.every("garbage collection", interval.dividedBy(CHECKS_PER_INTERVAL), check);
    }

    /** Counts a check, and returns whether a cycle must follow it. */
    boolean isDue(long dataBytes) {
        long much = Math.max(LEAST_CHANGE_BYTES, dataAtCycle / CHANGED_SHARE);
        if (++checks < CHECKS_PER_INTERVAL && Math.abs(dataBytes - dataAtCycle) < much) {
            return false;
        }
        checks = 0;
        dataAtCycle = dataBytes;
        return true;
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
        return timer.isClosed();
    }

    @Override
    public void close() {
        timer.close();
    }
}
