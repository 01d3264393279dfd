package dev.paxoskv.node.server.api.etcd;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The event loops on which the services run: those of the client gRPC port, and adopted ones of the HTTP port. */
public final class EventLoops {
    private static final ThreadLocal<EventLoop> ADOPTED = new ThreadLocal<>();

    private final List<EventLoop> loops = new ArrayList<>();

    EventLoops(EventLoopGroup group) {
        group.forEach(loop -> loops.add(new EventLoop(loop)));
    }

    /** Lets the services run on the current thread, which belongs to this event loop. */
    public static void adopt(EventExecutor loop) {
        ADOPTED.set(new EventLoop(loop));
    }

    /**
     * Returns the event loop of the current thread.
     *
     * @throws IllegalStateException if the current thread is neither in the group nor adopted
     */
    EventLoop current() {
        for (EventLoop loop : loops) {
            if (loop.executor.inEventLoop()) {
                return loop;
            }
        }
        EventLoop adopted = ADOPTED.get();
        if (adopted == null) {
            throw new IllegalStateException(Thread.currentThread().getName() + " is not an event loop");
        }
        return adopted;
    }

    /**
     * An event loop that batches work: it passes requests that arrived together to the node together, and sends responses
     * that are ready together. So one wake-up serves many clients in both directions.
     */
    static final class EventLoop implements Executor {
        private final EventExecutor executor;

        private EventLoop(EventExecutor executor) {
            this.executor = executor;
        }

        /** Runs a task on the event loop; immediately if this is the current thread. */
        @Override
        public void execute(Runnable task) {
            if (executor.inEventLoop()) {
                task.run();
            } else {
                executor.execute(task);
            }
        }

        ScheduledExecutorService timer() {
            return executor;
        }

        /** Runs a task on the event loop after it has read all data that has arrived. */
        void afterReading(Runnable task) {
            executor.execute(task);
        }

        /** Runs a task after the event loop has polled its sockets. Only a timer that the loop itself sets waits for that. */
        void afterPolling(Runnable task) {
            execute(() -> {
                var _ = executor.schedule(task, 0, TimeUnit.NANOSECONDS);
            });
        }
    }
}
