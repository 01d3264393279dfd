package dev.paxoskv.node.cli.common;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** A progress bar on the error stream, if that is a terminal. Otherwise it prints nothing. Used by one thread. */
public final class ProgressBar implements AutoCloseable {
    /** The launcher script sets this property, because Java cannot find out whether the error stream is a terminal. */
    private static final String TERMINAL = "cli.terminal";

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int WIDTH = 30;
    private static final int PERCENT = 100;

    private final Console console;
    private final String unit;
    private final long total;
    private final boolean enabled;
    private long shownAt = System.nanoTime() - INTERVAL_NANOS;

    /** Creates the bar of an operation on {@code total} units, such as "keys". There is none if the total is unknown: 0. */
    public ProgressBar(Console console, String unit, long total) {
        this(console, unit, total, Boolean.getBoolean(TERMINAL));
    }

    ProgressBar(Console console, String unit, long total, boolean enabled) {
        this.console = console;
        this.unit = unit;
        this.total = total;
        this.enabled = enabled && total > 0;
    }

    /** Shows how many units are done. It draws the bar at most ten times per second. */
    public void show(long done) {
        if (!enabled || System.nanoTime() - shownAt < INTERVAL_NANOS) {
            return;
        }
        shownAt = System.nanoTime();
        int percent = Math.clamp(done * PERCENT / total, 0, PERCENT);
        int full = percent * WIDTH / PERCENT;
        TerminalStream.unescaped(console.err())
                .print(String.format(
                        Locale.ROOT,
                        "\r[%s%s] %3d %%  %,d of %,d %s",
                        "#".repeat(full),
                        " ".repeat(WIDTH - full),
                        percent,
                        done,
                        total,
                        unit));
        console.err().flush();
    }

    /** Erases the bar. */
    @Override
    public void close() {
        if (enabled) {
            TerminalStream.unescaped(console.err()).print("\r\u001b[K");
            console.err().flush();
        }
    }
}
