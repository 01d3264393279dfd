package dev.paxoskv.node.tools.backup.s3;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Gives a request a deadline, and retries it with exponential backoff.
 *
 * <p>A socket has no timeout for writes. Each attempt therefore runs in a virtual thread, where an interrupt closes the socket.
 *
 * @param deadline the time for a request without a body; it doubles after each timeout, for slow networks
 * @param pause the pause after the second attempt; later ones double
 */
record Attempts(Duration deadline, Duration pause) {
    static final Attempts USUAL = new Attempts(Duration.ofSeconds(15), Duration.ofSeconds(1));
    static final int MOST = 6;

    private static final int MOST_TIMEOUTS = 3;

    /** Gives a part of an upload almost a minute, which is as long as a node waits for the reader of a snapshot. */
    private static final long BYTES_PER_DEADLINE = 6 << 20;

    /** Returns the result of the first attempt that succeeds, or throws the last failure. */
    <T> T run(long bytes, Callable<T> request, Predicate<Throwable> isTransient) throws IOException {
        long millis = deadline.toMillis() + deadline.toMillis() * bytes / BYTES_PER_DEADLINE;
        int timeouts = 0;
        RetryPolicy retries = RetryPolicy.exponential(pause, pause.multipliedBy(8))
                .withImmediateFirstRetry()
                .withMaxAttempts(MOST);
        for (; !Thread.currentThread().isInterrupted(); retries.pause()) {
            FutureTask<T> task = new FutureTask<>(request);
            try {
                Thread.ofVirtual().name("s3-request").start(task);
                return task.get(millis << timeouts, TimeUnit.MILLISECONDS);
            } catch (TimeoutException late) {
                if (++timeouts == MOST_TIMEOUTS || !retries.mayRetry()) {
                    throw new IOException("S3 request timed out after " + retries.attempt() + " attempts", late);
                }
            } catch (ExecutionException failed) {
                if (!retries.mayRetry() || failed.getCause() == null || !isTransient.test(failed.getCause())) {
                    throw unwrap(failed);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                task.cancel(true);
            }
        }
        throw new InterruptedIOException("S3 request was interrupted");
    }

    private static IOException unwrap(ExecutionException failed) {
        return switch (failed.getCause()) {
            case IOException checked -> checked;
            case RuntimeException unchecked -> throw unchecked;
            case Error error -> throw error;
            case null, default -> new IOException(failed);
        };
    }
}
