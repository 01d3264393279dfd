package dev.paxoskv.node.cli.undo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.DecodeOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.PointArguments;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.Goal.Baseline;
import dev.paxoskv.node.tools.undo.KeyGoal;
import dev.paxoskv.node.undo.Difference;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv diff}: lists the keys of a prefix that differ from an older state. */
@Command(
        name = "diff",
        customSynopsis = {
            "paxoskv diff [OPTION...] (KEY | --prefix=TEXT) (--from=POINT | --snapshot=FILE)",
            "       paxoskv diff [OPTION...] --undo=REVISIONS [KEY | --prefix=TEXT]",
            "       paxoskv diff [OPTION...] --author=USER --since=POINT [KEY | --prefix=TEXT]"
        },
        description = "Show which keys were created, changed or deleted since a point in time.",
        footer = """
                The command compares values and leases. Each line says 'created', 'changed' or 'deleted', and names \
                the key. --times and --authors add when and by whom it was changed last. With -o wide, the line also \
                has the old and the current value, or '\\erased'. The command exits with 4 if changes that it needs \
                are unknown, as in a gap of an archive.

                Examples:
                  paxoskv diff --prefix app/ --from 41
                  paxoskv diff --author deploy --since -12h
                  paxoskv diff --prefix app/ --from -2m -o wide
                  paxoskv diff --prefix /registry/deployments/ --from -2m --decode
                  paxoskv diff --prefix app/ --from 10:42 --archive s3://backups/archive
                """)
public final class DiffCommand extends ClientCommand {
    @Mixin
    private SelectionOptions keys = new SelectionOptions();

    @Option(
            names = {"--from", "--since"},
            paramLabel = "POINT",
            converter = PointArguments.Converter.class,
            description = "The state to compare with: " + PointArguments.FORMS + ".")
    private @Nullable PointInTime from;

    @Mixin
    private SourceOptions sources = new SourceOptions();

    @Mixin
    private OriginColumns origins = new OriginColumns();

    @Mixin
    private Output output = new Output();

    @Mixin
    private DecodeOptions decode = new DecodeOptions();

    private long lines;

    public DiffCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        KeyGoal goal = keys.goal("--from", from, sources);
        try (ClusterKeys client = new ClusterKeys(endpoints.connect(), console.err()::println)) {
            Baseline baseline;
            try (Console.Batch _ = console.batch()) {
                baseline = sources.plan(
                        console, client, goal, this::print, () -> origins.areShown(lines < RevertReport.SHOWN_LINES));
            }
            console.out().flush();
            console.err().println("compared with " + baseline.description());
            if (!baseline.isComplete()) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        "the list may be incomplete, because some changes since the point are unknown");
            }
        }
        return ExitCode.OK;
    }

    private void print(Difference difference) {
        String kind = difference.kind().name().toLowerCase(Locale.ROOT);
        ObjectNode json = OutputJson.object().put("change", kind);
        OutputJson.putBytes(json, "key", difference.key());
        describe(json, "before", difference.before());
        describe(json, "after", difference.after());
        OriginColumns.addTo(json, difference.origin());
        lines++;
        String line = kind + "\t" + OneLine.of(difference.key()) + origins.of(difference.origin());
        if (difference.isErased()) {
            output.print(
                    console,
                    line + (output.isWide() || decode.isOn(output) ? "\t\\erased" : ""),
                    line,
                    () -> json.put("erased", true));
        } else if (decode.isOn(output)) {
            decode.printChange(console, output, line, valueOf(difference.before()), valueOf(difference.after()), json);
        } else {
            List<byte[]> values = List.of(valueOrDash(difference.before()), valueOrDash(difference.after()));
            output.printWithValues(console, line, output.isWide() ? values : List.of(), () -> json);
        }
        console.requireOutput();
    }

    private static byte @Nullable [] valueOf(@Nullable KeyValue entry) {
        return entry == null ? null : entry.value();
    }

    private static byte[] valueOrDash(@Nullable KeyValue entry) {
        return entry == null ? new byte[] {'-'} : entry.value();
    }

    /** Adds one state of a key to the JSON. */
    private static void describe(ObjectNode json, String name, @Nullable KeyValue entry) {
        if (entry == null) {
            return;
        }
        ObjectNode state = json.putObject(name);
        OutputJson.putBytes(state, "value", entry.value());
        state.put("mod_revision", Long.toString(entry.modRevision()));
        if (entry.lease() != 0) {
            state.put("lease", "%016x".formatted(entry.lease()));
        }
    }
}
