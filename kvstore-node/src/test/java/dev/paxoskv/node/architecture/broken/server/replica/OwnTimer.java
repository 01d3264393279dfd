package dev.paxoskv.node.architecture.broken.server.replica;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** May set a deadline, but not repeat a task. */
public final class OwnTimer {
    public Future<?> repeat(ScheduledExecutorService timer, Runnable task) {
        return timer.scheduleWithFixedDelay(task, 1, 1, TimeUnit.SECONDS);
    }

    public Future<?> once(ScheduledExecutorService timer, Runnable task) {
        return timer.schedule(task, 1, TimeUnit.SECONDS);
    }
}
