package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.server.replica.core.CoreLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The time in which a member votes, but neither leads nor serves: it builds the index of its state after a start or a
 * snapshot, and then applies what was chosen meanwhile. These entries wait in the log, and not in memory.
 *
 * <p>The applier changes it, and any thread may read it.
 */
final class StateLoad {
    /** Clients can wait for what is chosen in this time. */
    private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final CoreLoop core;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private volatile boolean running;
    private volatile boolean readable;
    private long lastRoundNanos;

    /** @param loaded whether the storage was opened with its index */
    StateLoad(CoreLoop core, boolean loaded) {
        this.core = core;
        this.readable = loaded;
        if (loaded) {
            started.complete(null);
        } else {
            begin();
        }
    }

    void begin() {
        running = true;
        lastRoundNanos = Long.MAX_VALUE;
        core.report(new Input.Loading(true));
    }

    /** The applier has published a state with its keys. */
    void published() {
        readable = true;
    }

    /** The applier needed this time for all waiting entries. The load ends if few are left, or if it does not gain on them. */
    void applied(long roundNanos) {
        if (roundNanos < SHORT_NANOS || roundNanos >= lastRoundNanos) {
            end();
        }
        lastRoundNanos = roundNanos;
    }

    /** The state must be replaced. */
    void damaged() {
        readable = false;
        end();
    }

    private void end() {
        if (running) {
            core.report(new Input.Loading(false));
            started.complete(null); // first, so that the client port is open when the node is ready
            running = false;
        }
    }

    boolean isRunning() {
        return running;
    }

    /** Whether the published state has its keys. A replaced state has them while the next one loads. */
    boolean isReadable() {
        return readable;
    }

    /** Completes when the load of the start has ended, also with damage. */
    CompletableFuture<Void> started() {
        return started;
    }
}
