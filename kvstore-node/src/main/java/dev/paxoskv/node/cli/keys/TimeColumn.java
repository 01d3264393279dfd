package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.input.Times;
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

    /** Returns the start of a line for an object with the field {@code time}. {@code --at} accepts the text. */
    String of(JsonNode dated) {
        if (!(wanted == null ? isOnTerminal() : wanted)) {
            return "";
        }
        String time = dated.path("time").asText("");
        return time.isEmpty() ? "-\t" : Times.local(Instant.parse(time).toEpochMilli()) + "\t";
    }

    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal since Java 25
    private static boolean isOnTerminal() {
        java.io.Console terminal = System.console();
        return terminal != null && terminal.isTerminal();
    }
}
