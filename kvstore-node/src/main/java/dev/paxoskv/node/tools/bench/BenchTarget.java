package dev.paxoskv.node.tools.bench;

/**
 * The servers under load. {@link #send} returns at once and completes on a thread of the target. A success never completes
 * inside the call, so a client may send its next request from the completion. Thread-safe.
 */
interface BenchTarget extends AutoCloseable {
    /** Sends one request of client {@code client}. A client always uses the same endpoint. */
    void send(int client, BenchOperation operation, Completion completion);

    /** Returns what the watchers have received so far. */
    default WatchTraffic watched() {
        return WatchTraffic.NONE;
    }

    @Override
    void close();
}
