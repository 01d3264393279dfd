package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.api.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Records requests of resources by their outcome. */
public final class Recorded {

    private Recorded() {}

    /** Starts the work of a request; a problem that it throws fails the request. */
    public static <T> CompletableFuture<T> by(Recorder recorder, Supplier<CompletableFuture<T>> work) {
        long started = System.nanoTime();
        Awaited awaited = Awaited.current();
        CompletableFuture<T> result;
        try {
            result = work.get();
        } catch (RuntimeException rejected) {
            result = CompletableFuture.failedFuture(rejected);
        }
        return result.whenComplete((_, failure) -> recorder.record(
                failure == null ? Outcome.OK : Problem.of(failure).outcome(), started, awaited::stages));
    }
}
