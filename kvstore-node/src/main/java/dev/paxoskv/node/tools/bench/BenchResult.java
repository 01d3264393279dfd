package dev.paxoskv.node.tools.bench;

import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run.
 *
 * @param seconds the measured time, without warm-up
 * @param latencies of the successful operations that ended in the measured time, in microseconds
 * @param errors by kind, of the whole run including loading and warm-up
 * @param watched in the measured time
 * @param servers null if the server processes were not measured
 */
public record BenchResult(
        BenchPlan plan,
        double seconds,
        Histogram latencies,
        Map<String, Long> errors,
        WatchTraffic watched,
        @Nullable ServerUse servers) {

    public long operations() {
        return latencies.getTotalCount();
    }

    public double operationsPerSecond() {
        return operations() / seconds;
    }

    public long errorCount() {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns {@code cpuSeconds} per 10,000 operations; 0 if there were no operations. */
    public double per10kOperations(double cpuSeconds) {
        return operations() == 0 ? 0 : cpuSeconds * 10_000 / operations();
    }

    /** CPU seconds used by all servers and by this client in the measured time, and the memory of the servers at its end. */
    public record ServerUse(double serverCpuSeconds, double clientCpuSeconds, List<ServerProcesses.Memory> memory) {}
}
