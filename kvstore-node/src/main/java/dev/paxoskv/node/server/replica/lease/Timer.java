package dev.paxoskv.node.server.replica.lease;

/** Runs tasks later, one at a time. */
public interface Timer extends AutoCloseable {

    /** Runs a task after a pause, unless the timer is closed before. */
    void after(long millis, Runnable task);

    @Override
    void close();
}
