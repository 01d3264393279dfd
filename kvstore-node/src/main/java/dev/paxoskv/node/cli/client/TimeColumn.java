package dev.paxoskv.node.cli.client;

import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.Times;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time of a revision in a table. It is only there on request or on a terminal, because scripts count the columns. */
public final class TimeColumn {

    @Option(
            names = "--times",
            negatable = true,
            description = "Show the time of each revision in the table (default: on a terminal).")
    private @Nullable Boolean wanted;

    /** Whether to show the column, given whether it is useful on a terminal. */
    public boolean isShown(boolean isUseful) {
        return wanted == null ? isUseful && Output.isOnTerminal() : wanted;
    }

    /** Returns the start of a line. */
    public String of(@Nullable Instant time) {
        return isShown(true) ? text(time) + "\t" : "";
    }

    /** {@code --at} accepts the text. */
    public static String text(@Nullable Instant time) {
        return time == null ? "-" : Times.local(time.toEpochMilli());
    }
}
