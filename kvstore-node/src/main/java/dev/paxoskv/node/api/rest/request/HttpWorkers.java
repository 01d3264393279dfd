package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.api.limits.ReadThreads;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;

/** Runs reads of many keys on {@link ReadThreads}, and rejects those that do not fit in the queue. */
@Singleton
public final class HttpWorkers {

    private final ThreadPoolExecutor threads;

    /** The threads that requests share. */
    public HttpWorkers() {
        this("http-read-", 2);
    }

    /**
     * Creates other threads.
     *
     * @param name the beginning of their names
     * @param count how many reads run at the same time
     */
    public HttpWorkers(String name, int count) {
        threads = ReadThreads.create(name, count);
    }

    /**
     * Runs a part of a request, which handles its own failures.
     *
     * @throws ProblemException if the queue is full
     */
    public void run(Runnable part) {
        try {
            execute(part);
        } catch (RejectedExecutionException _) {
            throw new ProblemException(Problem.overloaded(
                    "this node has too many pending reads of many keys; try again later, or at another node"));
        }
    }

    /**
     * Runs a task.
     *
     * @throws RejectedExecutionException if the queue is full
     */
    public void execute(Runnable part) {
        threads.execute(part);
    }

    @PreDestroy
    public void stop() {
        threads.shutdown();
    }
}
