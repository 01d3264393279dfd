package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.time.Duration;

/** Waits for the cluster, and prints a line on the error stream whenever the reason changes. Used by one thread. */
public final class Waiting {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Console console;
    private final RetryPolicy retries;
    private String last = "";

    public Waiting(Console console, Duration patience) {
        this.console = console;
        this.retries = RetryPolicy.fixed(PAUSE).withTimeLimit(patience);
    }

    /** Prints the reason and pauses before a retry. Throws the failure instead if it is final, or the time is over. */
    public void pauseOrFail(boolean isRetryable, String what, RuntimeException failure) {
        if (!isRetryable || !retries.mayRetry()) {
            throw failure;
        }
        say(what);
        if (!retries.pause()) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, "interrupted while waiting: " + what);
        }
    }

    public void say(String what) {
        if (!what.equals(last)) {
            last = what;
            console.err().println(what);
        }
    }
}
