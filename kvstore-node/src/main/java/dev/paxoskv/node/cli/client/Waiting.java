package dev.paxoskv.node.cli.client;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for the cluster, and prints a line on the error stream whenever the reason changes. Used by one thread. */
public final class Waiting {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Console console;
    private final long end;
    private String last = "";

    public Waiting(Console console, Duration patience) {
        this.console = console;
        this.end = System.nanoTime() + patience.toNanos();
    }

    public boolean isOver() {
        return System.nanoTime() - end >= 0;
    }

    /** Prints the reason once, and pauses briefly. */
    public void pause(String what) {
        say(what);
        try {
            TimeUnit.NANOSECONDS.sleep(Math.clamp(end - System.nanoTime(), 1, PAUSE.toNanos()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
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
