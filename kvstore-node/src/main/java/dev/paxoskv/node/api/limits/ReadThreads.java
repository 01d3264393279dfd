package dev.paxoskv.node.api.limits;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the threads for reads of many keys: few threads with a short queue, which end when they are not used. */
public final class ReadThreads {

    /** The number of long reads that may wait for a thread. */
    public static final int QUEUED = 256;

    private ReadThreads() {}

    /**
     * Creates the threads. They reject a task if the queue is full.
     *
     * @param name the beginning of their names
     * @param count how many reads run at the same time
     */
    public static ThreadPoolExecutor create(String name, int count) {
        return create(name, count, QUEUED);
    }

    /** The same with another length of the queue. */
    public static ThreadPoolExecutor create(String name, int count, int queued) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(queued),
                Thread.ofPlatform().daemon().name(name, 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }
}
