package dev.paxoskv.node.server.replica.lease;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import java.time.Duration;

/** A timer with a thread. */
final class TimerThread implements Timer {
    private final PeriodicTasks thread = new PeriodicTasks("paxos-leases");

    @Override
    public void after(long millis, Runnable task) {
        thread.after("leases", Duration.ofMillis(millis), task);
    }

    @Override
    public void close() {
        thread.close();
    }
}
