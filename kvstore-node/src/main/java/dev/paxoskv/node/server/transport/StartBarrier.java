package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.MemberId;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the messages of a new process in their queues until it has tried each peer once. Otherwise old members could elect a
 * leader and acknowledge writes while they are still asking the node that has replaced their cluster. Thread-safe.
 */
final class StartBarrier {
    /** How long silent peers have after another one has answered. A cold process is slow with all its first connections. */
    static final Duration GRACE = Duration.ofMillis(200);

    private final Set<MemberId> silent = ConcurrentHashMap.newKeySet();
    private final AtomicInteger undecided;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    StartBarrier(Collection<MemberId> peers) {
        silent.addAll(peers);
        undecided = new AtomicInteger(silent.size());
        if (silent.isEmpty()) {
            opened.complete(null);
        }
    }

    /** Completes when messages may be sent. */
    CompletableFuture<Void> opened() {
        return opened;
    }

    /** A handshake has succeeded or failed. */
    void tried(MemberId peer) {
        if (silent.remove(peer)) {
            decided();
        }
    }

    /** A handshake has found another cluster. If it was the first, the barrier waits for the inquiry, which has a deadline. */
    void inquires(MemberId peer, CompletableFuture<?> inquiry) {
        if (silent.remove(peer)) {
            var _ = inquiry.whenComplete((_, _) -> decided());
        }
    }

    /** The {@link #GRACE} is over. */
    void skipSilentPeers() {
        silent.forEach(this::tried);
    }

    private void decided() {
        if (undecided.decrementAndGet() == 0) {
            opened.complete(null);
        }
    }
}
