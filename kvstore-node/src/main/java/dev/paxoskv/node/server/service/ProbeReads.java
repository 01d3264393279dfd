package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The reads of probes. They need no login and take no turn, so probes that overlap share one read. Thread-safe. */
final class ProbeReads {
    private final ReplicatedStore node;
    private final Duration timeout;
    private final Map<Consistency, CompletableFuture<Boolean>> last = new EnumMap<>(Consistency.class);

    ProbeReads(ReplicatedStore node, Duration timeout) {
        this.node = node;
        this.timeout = timeout;
    }

    /** Completes with whether a read has succeeded in time. */
    synchronized CompletableFuture<Boolean> read(Consistency consistency) {
        CompletableFuture<Boolean> read = last.get(consistency);
        if (read == null || read.isDone()) {
            read = node.read(consistency)
                    .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                    .handle((_, failure) -> failure == null);
            last.put(consistency, read);
        }
        return read.copy();
    }
}
