package dev.paxoskv.node.platform.executable;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.graalvm.nativeimage.RuntimeOptions;

/** Starts the full collections of a native node as its {@link GarbageLimit} says, and reports their metrics. */
public final class NativeCollector {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private final GarbageLimit limit = new GarbageLimit(
            RuntimeOptions.<Long>get(LaunchOptions.HEAP),
            RuntimeOptions.<Long>get(LaunchOptions.YOUNG),
            RuntimeOptions.<Long>get(LaunchOptions.UNCOLLECTED));
    private final ReferenceQueue<Object> cleared = new ReferenceQueue<>();
    private long endOfFull = System.nanoTime();
    private volatile long liveBytes;

    private NativeCollector() {}

    /** Runs until the thread is interrupted. */
    public static void run() {
        // the runtime itself then starts a full collection only if the heap is nearly full
        RuntimeOptions.set("PercentTimeInIncrementalCollection", 100);
        NativeCollector collector = new NativeCollector();
        collector.registerMetrics();
        try {
            while (true) {
                collector.check();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** The runtime does not announce its collections, but each one clears a weak reference to a new object. */
    private void check() throws InterruptedException {
        WeakReference<Object> sentinel = new WeakReference<>(new Object(), cleared);
        boolean collected = cleared.remove(CHECK_INTERVAL.toMillis()) != null;
        sentinel.clear();
        if (collected && limit.isExceeded(used(), System.nanoTime() - endOfFull)) {
            collect(false);
        } else if (!collected && limit.canRelease(used())) {
            // keeps what it would take back within seconds, with a fault for each page
            RuntimeOptions.set("MaxHeapFree", GarbageLimit.IDLE_GARBAGE);
            collect(true);
            RuntimeOptions.set("MaxHeapFree", 0L); // automatic
            CLibrary.mallocTrim(0);
        }
        liveBytes = limit.live();
    }

    private void collect(boolean releases) {
        long start = System.nanoTime();
        System.gc();
        endOfFull = System.nanoTime();
        limit.collected(used(), endOfFull - start, releases);
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** With the names that Micrometer uses on a JVM. */
    private void registerMetrics() {
        Gauge.builder("jvm.gc.live.data.size", () -> liveBytes)
                .description("The size of the heap after the last full collection")
                .baseUnit("bytes")
                .register(Metrics.globalRegistry);
        for (GarbageCollectorMXBean kind : ManagementFactory.getGarbageCollectorMXBeans()) {
            FunctionTimer.builder(
                            "jvm.gc.pause",
                            kind,
                            GarbageCollectorMXBean::getCollectionCount,
                            each -> (double) each.getCollectionTime(),
                            TimeUnit.MILLISECONDS)
                    .description("The pauses of the garbage collector")
                    .tag("gc", kind.getName())
                    .register(Metrics.globalRegistry);
        }
    }
}
