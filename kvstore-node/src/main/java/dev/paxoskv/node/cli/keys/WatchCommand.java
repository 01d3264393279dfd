package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.EventStream;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.client.Waiting;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.usage.PrefixOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv watch KEY}, {@code paxoskv watch --prefix TEXT}: prints changes as they happen. */
@Command(
        name = "watch",
        description = "Print the changes of a key, or of all keys with a prefix, until Ctrl-C.",
        footer = {
            "",
            "If a node stops, the command continues at the next endpoint and misses no change.",
            "",
            "Examples:",
            "  paxoskv watch greeting",
            "  paxoskv watch --prefix app/ -o json",
            "  paxoskv watch --prefix \"\" --from-revision 100    all keys, from revision 100 on"
        })
public final class WatchCommand extends ClientCommand {
    private static final Duration FOR_EVER = Duration.ofDays(10_000);

    @Parameters(paramLabel = "KEY", arity = "0..1")
    private @Nullable String key;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            arity = "0..1",
            fallbackValue = PrefixOption.OF_KEY,
            description = "Watch all keys with this prefix. Without TEXT, KEY is the prefix.")
    private @Nullable String prefix;

    @Option(
            names = "--from-revision",
            paramLabel = "N",
            description = "Start with the changes of this revision (default: the next one).")
    private @Nullable Long fromRevision;

    @Option(names = "--limit", paramLabel = "N", description = "Exit after N changes.")
    private long limit = Long.MAX_VALUE;

    @Mixin
    private TimeColumn time = new TimeColumn();

    @Mixin
    private Output output = new Output();

    public WatchCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        String single = PrefixOption.key(key, prefix);
        String start = PrefixOption.prefix(key, prefix);
        if ((single == null) == (start == null)) {
            throw new CommandFailure(ExitCode.USAGE, "give either a KEY or --prefix");
        }
        if (limit < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--limit must be 1 or more (got " + limit + ")");
        }
        String path = RestPaths.WATCH
                + new RestPaths.Query()
                        .with("key", single)
                        .with("prefix", start)
                        .with("from_revision", fromRevision);
        try (EventStream events = new EventStream(endpoints, new Waiting(console, FOR_EVER))) {
            events.read(path, this::print);
        }
        return ExitCode.OK;
    }

    /** Prints the changes of a revision. Returns whether to continue. */
    private boolean print(String data) {
        JsonNode revision = Json.parse(data);
        for (JsonNode change : revision.path("changes")) {
            print(revision, change);
            limit--;
            if (limit == 0) {
                return false;
            }
        }
        return !console.out().checkError(); // flushes too
    }

    private void print(JsonNode revision, JsonNode change) {
        if (!output.isRaw()) {
            output.print(
                    console,
                    time.of(revision) + line(revision.path("revision").asText(), change),
                    "",
                    () -> withRevision(revision, change));
        } else if (hasValue(change)) {
            Output.printBytes(console, Json.bytesOf(change, "value"));
        }
    }

    private static boolean hasValue(JsonNode change) {
        return change.has("value") || change.has("value_base64");
    }

    private static String line(String revision, JsonNode change) {
        String line = revision + "\t" + change.path("type").asText() + "\t" + OneLine.of(change, "key");
        return hasValue(change) ? line + "\t" + OneLine.of(change, "value") : line;
    }

    private static ObjectNode withRevision(JsonNode revision, JsonNode change) {
        ObjectNode line = Json.object();
        line.set("revision", revision.path("revision"));
        if (revision.has("time")) {
            line.set("time", revision.path("time"));
        }
        change.properties().forEach(field -> line.set(field.getKey(), field.getValue()));
        return line;
    }
}
