package dev.paxoskv.node.tools.rest;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import java.time.Duration;
import java.util.function.Consumer;

/** Waits for the cluster, and reports the reason whenever it changes. Used by one thread. */
public final class Waiting {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Consumer<String> progress;
    private final RetryPolicy retries;
    private String last = "";

    public Waiting(Consumer<String> progress, Duration patience) {
        this.progress = progress;
        this.retries = RetryPolicy.fixed(PAUSE).withTimeLimit(patience);
    }

    /** Reports the reason and pauses before a retry. Throws the failure instead if it is final, or the time is over. */
    public void pauseOrFail(boolean isRetryable, String what, RuntimeException failure) {
        if (!isRetryable || !retries.mayRetry()) {
            throw failure;
        }
        say(what);
        if (!retries.pause()) {
            throw new OperationFailure(Kind.UNAVAILABLE, "interrupted while waiting: " + what);
        }
    }

    public void say(String what) {
        if (!what.equals(last)) {
            last = what;
            progress.accept(what);
        }
    }
}
