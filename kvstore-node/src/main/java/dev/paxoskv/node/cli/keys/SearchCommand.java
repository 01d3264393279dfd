package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv search}: prints the keys that contain a text, or whose values do, page by page. */
@Command(
        name = "search",
        description = "Find a text in keys or values. Exit code 3 if nothing is found.",
        footer = {
            "",
            "It reads all keys with the prefix, in parts, each at the newest revision.",
            "",
            "Examples:",
            "  paxoskv search color",
            "  paxoskv search -i red --in values --prefix app/"
        })
public final class SearchCommand extends ClientCommand {
    enum In {
        KEYS,
        VALUES,
        BOTH
    }

    @Parameters(paramLabel = "TEXT", description = "The text to find.")
    private String text = "";

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Search only the keys that start with this text.")
    private @Nullable String prefix;

    @Option(names = "--in", paramLabel = "WHERE", description = "keys, values or both (default: keys).")
    private In in = In.KEYS;

    @Option(
            names = {"-i", "--ignore-case"},
            description = "Ignore the case of ASCII letters.")
    private boolean ignoreCase;

    @Option(names = "--limit", paramLabel = "N", description = "Print at most N keys (default: all).")
    private long limit = Long.MAX_VALUE;

    @Mixin
    private Output output = new Output();

    public SearchCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (limit < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--limit must be 1 or more, got " + limit);
        }
        if (text.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the text must not be empty");
        }
        RestPaths.Query query = new RestPaths.Query()
                .with("q", text)
                .with("prefix", prefix)
                .with("in", in.name().toLowerCase(Locale.ROOT))
                .with("ignore_case", ignoreCase);
        try (RestClient client = endpoints.connect()) {
            return KeyPages.browse(client, "/api/v1/search" + query, limit, this::print) > 0
                    ? ExitCode.OK
                    : ExitCode.NOT_FOUND;
        }
    }

    private boolean print(JsonNode item) {
        if (output.isRaw()) {
            Output.printBytes(console, Json.bytesOf(item, "key"));
        } else {
            String revisions = output.isWide() ? OneLine.revisions(item) : "";
            String excerpt = item.has("excerpt") ? "\t" + OneLine.of(item, "excerpt") : "";
            output.print(console, OneLine.of(item, "key") + revisions + excerpt, "", () -> item);
        }
        return !console.out().checkError();
    }
}
