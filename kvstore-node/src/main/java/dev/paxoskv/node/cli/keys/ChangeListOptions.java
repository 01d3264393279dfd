package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.ChangePage;
import dev.paxoskv.client.model.ChangePage.Tally;
import dev.paxoskv.client.model.RevisionInfo;
import dev.paxoskv.node.cli.client.AuthorColumn;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.PointArguments;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.client.TimeColumn;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.platform.input.PointInTime;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code history} lists the changes in a period, and that list. */
@SuppressWarnings("unused") // picocli sets the fields
final class ChangeListOptions {
    private static final int PAGE = 10_000;

    @Option(
            names = "--since",
            paramLabel = "POINT",
            converter = PointArguments.Converter.class,
            description = "List the changes after this point: " + PointArguments.FORMS + " (default: the oldest).")
    private @Nullable PointInTime since;

    @Option(
            names = "--until",
            paramLabel = "POINT",
            converter = PointArguments.Converter.class,
            description = "List the changes up to this point (default: now).")
    private @Nullable PointInTime until;

    @Option(names = "--author", paramLabel = "USER", description = "List only the changes of this user.")
    private @Nullable String author;

    @Option(names = "--by-author", description = "Count the changes by author, instead of listing them.")
    private boolean byAuthor;

    boolean isByAuthor() {
        return byAuthor;
    }

    boolean isGiven() {
        return since != null || until != null || author != null || byAuthor;
    }

    /** Prints the changes of a key, of a prefix, or of all keys. */
    void print(
            Console console,
            Output output,
            RestClient client,
            @Nullable String key,
            @Nullable String prefix,
            long limit) {
        Call list = KeyCalls.select(
                KeyCalls.changeList(since == null ? null : since.text(), until == null ? null : until.text(), author),
                key,
                prefix,
                null,
                null);
        Map<String, Tally> tallies = new HashMap<>();
        ChangePage first = null;
        long left = limit;
        String cursor = null;
        do {
            Call call = byAuthor ? KeyCalls.byAuthor(list) : list.with("limit", Math.min(left, PAGE));
            Received<ChangePage> page = Received.of(client.send(call.with("cursor", cursor)), ChangePage.class);
            first = Objects.requireNonNullElse(first, page.value());
            page.value().authors().forEach(each -> tallies.merge(authorOf(each.first()), each, ChangeListOptions::sum));
            try (Console.Batch _ = console.batch()) {
                for (Received<ChangePage.Item> change : page.each(ChangePage::items)) {
                    String line = line(change.value());
                    output.print(console, line, line, change::json);
                    left--;
                }
            }
            cursor = page.value().cursor();
        } while (cursor != null && left > 0 && !console.out().checkError());
        if (byAuthor) {
            printTallies(console, output, tallies.values());
        }
        console.out().flush();
        if (cursor == null) {
            console.err()
                    .println(
                            first.fromRevision() == first.revision()
                                    ? "the period has no revisions"
                                    : "searched revisions " + (first.fromRevision() + 1) + " to " + first.revision());
        }
    }

    private static String line(ChangePage.Item change) {
        RevisionInfo origin = change.origin();
        return String.join(
                "\t",
                TimeColumn.text(origin.time()),
                authorOf(origin),
                Long.toString(origin.revision()),
                change.type(),
                OneLine.of(change.key()));
    }

    private static String authorOf(RevisionInfo origin) {
        return AuthorColumn.of(origin.user(), origin.leaseExpired(), origin.userHidden());
    }

    private static Tally sum(Tally earlier, Tally later) {
        return new Tally(
                earlier.puts() + later.puts(), earlier.deletes() + later.deletes(), earlier.first(), later.last());
    }

    private static void printTallies(Console console, Output output, Collection<Tally> tallies) {
        TextTable table = new TextTable("AUTHOR", "PUTS", "DELETES", "FIRST", "LAST", "REVISIONS");
        ArrayNode json = OutputJson.object().arrayNode();
        tallies.stream()
                .sorted(Comparator.<Tally>comparingLong(each -> -each.puts() - each.deletes())
                        .thenComparingLong(each -> each.first().revision()))
                .forEach(each -> {
                    table.add(
                            authorOf(each.first()),
                            Long.toString(each.puts()),
                            Long.toString(each.deletes()),
                            TimeColumn.text(each.first().time()),
                            TimeColumn.text(each.last().time()),
                            each.first().revision() + ".." + each.last().revision());
                    json.add(Wire.tree(Wire.write(each)));
                });
        output.print(console, table, () -> json);
    }
}
