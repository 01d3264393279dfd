package dev.paxoskv.node.cli.revert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.revert.Difference;
import dev.paxoskv.node.statemachine.command.KeyValue;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv diff}: lists the keys of a prefix that differ from an older state. */
@Command(
        name = "diff",
        description = "Show which keys were created, changed or deleted since a revision.",
        footer = {
            "",
            "Examples:",
            "  paxoskv diff --prefix app/ --from 41",
            "  paxoskv diff --prefix app/ --from 41 -o wide   # with the old and the new value"
        })
public final class DiffCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private EndpointOptions endpoints = new EndpointOptions();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Compare only keys with this prefix.")
    private String prefix = "";

    @Option(names = "--from", required = true, paramLabel = "POINT", description = "The revision to compare with.")
    private long from;

    @Mixin
    private Output output = new Output();

    public DiffCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        try (RevertClient client = new RevertClient(endpoints, console)) {
            client.compare(prefix, from, this::print);
        }
        return ExitCode.OK;
    }

    private void print(Difference difference) {
        String kind = difference.kind().name().toLowerCase(Locale.ROOT);
        ObjectNode json = Json.object().put("change", kind);
        Json.putBytes(json, "key", difference.key());
        String before = describe(json, "before", difference.before());
        String after = describe(json, "after", difference.after());
        String line = kind + "\t" + OneLine.of(json, "key");
        output.print(console, output.isWide() ? line + "\t" + before + "\t" + after : line, line, () -> json);
    }

    /** Adds one state of a key to the JSON, and returns its value on one line. */
    private static String describe(ObjectNode json, String name, @Nullable KeyValue entry) {
        if (entry == null) {
            return "-";
        }
        ObjectNode state = json.putObject(name);
        Json.putBytes(state, "value", entry.value());
        state.put("mod_revision", Long.toString(entry.modRevision()));
        if (entry.lease() != 0) {
            state.put("lease", "%016x".formatted(entry.lease()));
        }
        return OneLine.of(state, "value");
    }
}
