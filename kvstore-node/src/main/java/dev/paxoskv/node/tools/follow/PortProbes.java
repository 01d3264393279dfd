package dev.paxoskv.node.tools.follow;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Tries each port once. A probe can start before its result is needed, so that timeouts do not add up. Thread-safe. */
final class PortProbes {
    private final Map<URI, CompletableFuture<Port>> probes = new ConcurrentHashMap<>();
    private final Duration timeout;

    PortProbes(Duration timeout) {
        this.timeout = timeout;
    }

    void start(URI address) {
        var _ = probe(address);
    }

    Port at(URI address) {
        return probe(address).join();
    }

    private CompletableFuture<Port> probe(URI address) {
        return probes.computeIfAbsent(
                address,
                _ -> CompletableFuture.supplyAsync(() -> Port.at(address, timeout), Thread::startVirtualThread));
    }
}
