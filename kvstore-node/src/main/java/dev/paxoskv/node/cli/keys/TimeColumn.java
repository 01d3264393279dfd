package dev.paxoskv.node.cli.keys;

import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.Times;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time of a revision in a table. It is only there on request or on a terminal, because scripts count the columns. */
final class TimeColumn {

    @Option(
            names = "--times",
            negatable = true,
            description = "Start each line of the table with the time of its revision (default: on a terminal).")
    private @Nullable Boolean wanted;

    /** Returns the start of a line. {@code --at} accepts the text. */
    String of(@Nullable Instant time) {
        if (!(wanted == null ? Output.isOnTerminal() : wanted)) {
            return "";
        }
        return time == null ? "-\t" : Times.local(time.toEpochMilli()) + "\t";
    }
}
