package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.EventStream;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.WatchMonitor;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.RevisionInfo;
import dev.paxoskv.client.model.WatchEvent;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.client.TimeColumn;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.PrefixOption;
import dev.paxoskv.node.tools.rest.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv watch KEY}, {@code paxoskv watch --prefix TEXT}: prints changes as they happen. */
@Command(
        name = "watch",
        customSynopsis = "paxoskv watch [OPTION...] (KEY | --prefix=TEXT)",
        description = "Print the changes of a key, or of all keys with a prefix, until Ctrl-C.",
        footer = """
                Each line has the revision, 'put' or 'delete', the key and the value, separated by tabs. If a node \
                stops, hangs or is cut off from the other members, the command continues at the next endpoint and \
                misses no change.

                On a terminal, each line starts with the time of its revision, or with '-' if the time is unknown. \
                JSON and YAML have the field 'time'.

                Examples:
                  paxoskv watch greeting
                  paxoskv watch --prefix app/ -o json
                  paxoskv watch --prefix '' --from-revision 100   # all keys, from revision 100
                """)
public final class WatchCommand extends ClientCommand {
    private static final Duration FOR_EVER = Duration.ofDays(10_000);

    @Parameters(paramLabel = "KEY", arity = "0..1", description = "The key to watch.")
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
        Call call = KeyCalls.changes(KeyCalls.select(KeyCalls.WATCH, single, start, null, null), fromRevision, false);
        try (RestClient client = endpoints.connect()) {
            WatchMonitor monitor =
                    WatchMonitor.of(client, Bytes.of(Objects.requireNonNull(single != null ? single : start)));
            EventStream events =
                    new EventStream(client, call, monitor, new Waiting(console.err()::println, FOR_EVER)::say);
            events.requireStart();
            events.read(this::print);
        }
        return ExitCode.OK;
    }

    /** Prints the changes of a revision. Returns whether to continue. */
    private boolean print(Answer data) {
        Received<WatchEvent> event = Received.of(data, WatchEvent.class);
        for (Received<WatchEvent.Change> change : event.each(WatchEvent::changes)) {
            print(event.value(), change.value(), change.json());
            limit--;
            if (limit == 0) {
                return false;
            }
        }
        return !console.out().checkError(); // flushes too
    }

    private void print(WatchEvent event, WatchEvent.Change change, ObjectNode json) {
        if (!output.isRaw()) {
            String line = time.of(event.time()) + line(event.revision(), change);
            List<byte[]> values =
                    change.deleted() ? List.of() : List.of(change.value().toByteArray());
            output.printWithValues(console, line, values, () -> withRevision(event, json));
        } else if (!change.deleted()) {
            Output.printBytes(console, change.value().toByteArray());
        }
    }

    private static String line(long revision, WatchEvent.Change change) {
        return revision + "\t" + change.type() + "\t" + OneLine.of(change.key());
    }

    private static ObjectNode withRevision(WatchEvent event, ObjectNode change) {
        return OutputJson.of(new RevisionInfo(event.revision(), event.time(), null, null))
                .setAll(change);
    }
}
