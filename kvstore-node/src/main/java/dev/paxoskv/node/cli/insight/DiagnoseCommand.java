package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.console.TextTable;
import dev.paxoskv.node.input.Times;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv diagnose}: prints the status that one node has collected from all members. */
@Command(
        name = "diagnose",
        description = "Show what is wrong with the cluster, and what to do. Exit code 5 if anything is.",
        footer = {
            "",
            "One node asks all members, so this works without a quorum, and without access to the other nodes.",
            "",
            "Examples:",
            "  paxoskv diagnose"
        })
public final class DiagnoseCommand extends ClientCommand {
    static final String STATUS = RestPaths.CLUSTER + "/status";

    private static final int EVENTS = 10;
    private static final int DELETIONS = 5;

    @Mixin
    private Output output = new Output();

    public DiagnoseCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (RestClient client = endpoints.connect()) {
            JsonNode status = Json.objectOf(client.read(STATUS));
            output.print(console, table(status), () -> status);
            if (output.isText()) {
                console.out().println();
                console.out().println(summary(status));
                space(status).ifPresent(console.out()::println);
                Stream.of("alarms", "notices")
                        .flatMap(list -> status.path(list).valueStream())
                        .forEach(alarm -> console.out().println(problem(alarm) + "\n  " + Cells.text(alarm, "action")));
                printEvents(client);
            }
            return status.path("alarms").isEmpty() ? ExitCode.OK : ExitCode.UNAVAILABLE;
        }
    }

    private void printEvents(RestClient client) {
        JsonNode events;
        try {
            events = Json.objectOf(client.read(RestPaths.CLUSTER + "/timeline?seconds=1"))
                    .path("events");
        } catch (CommandFailure olderNode) {
            return; // the status is complete without them
        }
        if (!events.isEmpty()) {
            console.out().println("\nRecent events:");
        }
        lines(events).forEach(console.out()::println);
    }

    /** Deletions have their own limit, because the events of one rolling restart would hide them. */
    static List<String> lines(JsonNode events) {
        List<String> lines = new ArrayList<>();
        int deletions = 0;
        int others = 0;
        for (JsonNode event : events) {
            if (event.has("deletion") && deletions++ < DELETIONS) {
                lines.add(event(event));
                lines.add("    To undo: paxoskv revert " + undo(event.path("deletion")));
            } else if (!event.has("deletion") && others++ < EVENTS) {
                lines.add(event(event));
            }
        }
        if (deletions > 0) {
            lines.add("After a compaction, revert also needs --archive LOCATION.");
        }
        return lines;
    }

    /** People paste this into a shell, so it names only a prefix that needs no quotes. */
    private static String undo(JsonNode deletion) {
        long first = deletion.path("first_revision").asLong();
        String prefix = deletion.path("prefix").asText();
        boolean isPlain = prefix.matches("[\\w/][\\w/.:-]*");
        return first == deletion.path("revision").asLong()
                ? (isPlain ? "--prefix " + prefix + " " : "") + "--undo " + first
                : "--prefix " + (isPlain ? prefix : "PREFIX") + " --to " + (first - 1) + " --only-deleted";
    }

    private static String event(JsonNode event) {
        JsonNode deletion = event.path("deletion");
        String keys = Cells.place(deletion);
        return "  " + Times.withAge(Cells.millis(event)) + "  "
                + (event.path("kind").asText().equals("resolved") ? "Resolved: " : "") + Cells.text(event, "text")
                + (keys.equals("-") ? "" : " Keys: " + keys)
                + (deletion.has("user") ? ", user: " + Cells.text(deletion, "user") : "");
    }

    /** What takes the space of the member that uses the most. */
    static Optional<String> space(JsonNode status) {
        return status.path("members")
                .valueStream()
                .map(member -> member.at("/status/space"))
                .filter(space -> space.has("shares"))
                .max(Comparator.comparingLong(space -> space.path("used_bytes").asLong()))
                .map(space -> "Space: %s current data, %s history, %s log"
                        .formatted(
                                Cells.bytes(space.at("/shares/data_bytes")),
                                Cells.bytes(space.at("/shares/history_bytes")),
                                Cells.bytes(space.at("/shares/log_bytes"))));
    }

    static String summary(JsonNode status) {
        return "Cluster %s: %s, %s of %s voters reachable, revision %s"
                .formatted(
                        Cells.text(status, "health"),
                        status.has("leader") ? "leader " + Cells.text(status.path("leader"), "name") : "no leader",
                        Cells.text(status, "reachable_voters"),
                        Cells.text(status, "voters"),
                        Cells.text(status, "revision"));
    }

    static String problem(JsonNode alarm) {
        return Cells.text(alarm, "severity") + ": " + Cells.text(alarm, "problem");
    }

    private static TextTable table(JsonNode all) {
        TextTable table = new TextTable(
                        "NODE", "MEMBER", "ROLE", "BALLOT", "LAG", "ROUND TRIP", "USED", "READY", "VERSION")
                .onlyWide("MEMBER");
        for (JsonNode member : all.path("members")) {
            JsonNode status = member.path("status");
            if (status.isMissingNode()) {
                table.add(Cells.text(member, "name"), Cells.text(member, "error"));
            } else {
                table.add(
                        Cells.text(member, "name"),
                        Cells.text(member, "member_id"),
                        Cells.text(member, "role").equals("learner") ? "learner" : Cells.text(status, "role"),
                        Cells.text(status.path("ballot"), "round"),
                        Cells.text(status, "lag"),
                        slowestRoundTrip(status),
                        Cells.bytes(status.at("/space/used_bytes")),
                        status.path("ready").asBoolean() ? "yes" : "no",
                        Cells.text(status, "version"));
            }
        }
        return table;
    }

    private static String slowestRoundTrip(JsonNode status) {
        return status.path("round_trips")
                .valueStream()
                .map(trip -> trip.path("millis"))
                .max(Comparator.comparingDouble(JsonNode::asDouble))
                .map(millis -> Cells.number(millis) + " ms")
                .orElse("-");
    }
}
