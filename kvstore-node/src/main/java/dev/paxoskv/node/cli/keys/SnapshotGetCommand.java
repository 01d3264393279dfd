package dev.paxoskv.node.cli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.node.cli.archive.ArchiveInput;
import dev.paxoskv.node.cli.client.DecodeOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.PointArguments;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.tools.backup.archive.PastKeys;
import java.time.Clock;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv snapshot get LOCATION KEY}: prints keys of a backup like {@code get}, {@code keys} or {@code export}. */
@Command(
        name = "get",
        description = "Print or export keys of a snapshot or an archive, without a cluster.",
        footer = """
                The output and its JSON fields are those of 'paxoskv get', 'paxoskv keys' or 'paxoskv export'. The \
                command exits with 3 if the key does not exist. It reads the same kinds of snapshot files as \
                'paxoskv snapshot status'.

                Examples:
                  paxoskv snapshot get backup.snapshot app/mode
                  paxoskv snapshot get backup.snapshot --prefix app/ --keys-only
                  paxoskv snapshot get backup.snapshot --prefix app/ --export | paxoskv import -
                  paxoskv snapshot get s3://backups/archive app/mode --at 10:42
                """)
@SuppressWarnings("unused") // picocli sets the fields
public final class SnapshotGetCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ArchiveInput input = new ArchiveInput();

    @Parameters(index = "1", paramLabel = "KEY", description = "The key, or with --prefix the start of the keys.")
    private String key = "";

    @Option(names = "--prefix", description = "Select all keys that start with KEY; '' for all.")
    private boolean prefix;

    @Option(
            names = "--at",
            paramLabel = "POINT",
            converter = PointArguments.Converter.class,
            description = "Read the keys as they were at " + PointArguments.FORMS + " (default: the newest point).")
    private @Nullable PointInTime at;

    @Option(names = "--keys-only", description = "Print the keys without values, like 'paxoskv keys'.")
    private boolean keysOnly;

    @Option(names = "--export", description = "Print JSON Lines for 'paxoskv import', like 'paxoskv export'.")
    private boolean export;

    @Option(names = "--skip-leased", description = "With --export: omit keys that have a lease, such as locks.")
    private boolean skipLeased;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private HashCheckOption hashCheck = new HashCheckOption();

    @Mixin
    private Output output = new Output();

    @Mixin
    private DecodeOptions decode = new DecodeOptions();

    public SnapshotGetCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (key.isEmpty() && !prefix) {
            throw new CommandFailure(ExitCode.USAGE, "the key must not be empty; use --prefix '' for all keys");
        }
        if (export ? keysOnly : skipLeased) {
            throw new CommandFailure(
                    ExitCode.USAGE, export ? "give either --export or --keys-only" : "--skip-leased needs --export");
        }
        if (decode.isOn(output) && (export || keysOnly)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--decode and --show-secrets do not apply to --export or --keys-only");
        }
        byte[] start = key.getBytes(UTF_8);
        KeyRange range = prefix ? KeyRange.ofPrefix(start) : new KeyRange(start, Keys.successor(start));
        return input.of(console).use(range, work, hashCheck, backup -> {
            try (PastKeys state = backup.keysAt(at, Clock.systemUTC(), work.path())) {
                String point = at == null ? "revision " + state.revision() : at.describe(state.revision());
                console.err().println("reading " + point + "; " + backup.end());
                print(state.in(range), state.revision());
            }
            return ExitCode.OK;
        });
    }

    private void print(Iterator<KeyValue> keys, long revision) {
        if (!prefix && !keys.hasNext()) {
            throw new CommandFailure(
                    ExitCode.NOT_FOUND, "the key \"" + OneLine.of(key) + "\" does not exist at revision " + revision);
        }
        if (export) {
            ExportWriter writer = new ExportWriter(console.out(), skipLeased);
            each(keys, writer::add);
            writer.finish(console);
        } else {
            each(keys, keysOnly ? this::printKey : entry -> printValue(entry, revision));
        }
    }

    private static void each(Iterator<KeyValue> keys, Predicate<Entry> wantsMore) {
        boolean wanted = true;
        while (wanted && keys.hasNext()) {
            KeyValue next = keys.next();
            wanted = wantsMore.test(new Entry(
                    Bytes.of(next.key()),
                    Bytes.of(next.value()),
                    next.createRevision(),
                    next.modRevision(),
                    next.version(),
                    next.lease() == 0 ? null : "%016x".formatted(next.lease())));
        }
    }

    private boolean printKey(Entry entry) {
        ObjectNode json = OutputJson.of(entry).remove(List.of("value", "value_base64"));
        return new KeyPages.Row(entry.key(), details(entry), json).print(console, output);
    }

    private boolean printValue(Entry entry, long revision) {
        String heading = OneLine.of(entry.key()) + details(entry);
        Supplier<ObjectNode> json =
                () -> prefix ? OutputJson.of(entry) : OutputJson.of(entry).put("revision", Long.toString(revision));
        if (decode.isOn(output)) {
            decode.print(console, output, prefix ? heading : "", entry.value().toByteArray(), json.get());
        } else if (!prefix && (output.isRaw() || (output.isText() && !output.isWide()))) {
            console.out().writeBytes(entry.value().toByteArray());
        } else if (output.isRaw()) {
            Output.printBytes(console, entry.value().toByteArray());
        } else {
            output.printWithValues(console, heading, List.of(entry.value().toByteArray()), json);
        }
        return !console.out().checkError();
    }

    private String details(Entry entry) {
        return output.isWide() ? OneLine.revisions(entry.modRevision(), entry.version(), entry.lease()) : "";
    }
}
