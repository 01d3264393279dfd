package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.SearchPage;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.keys.KeyPages.Row;
import dev.paxoskv.node.cli.keys.KeyPages.Rows;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv search}: prints the keys that contain a text, or whose values do, page by page. */
@Command(name = "search", description = "Find a text in keys or values.", footer = """
                The command prints a match in a value with the text around it, and exits with 3 if it finds nothing. \
                It reads all keys with the prefix page by page, each page at the newest revision, and omits the keys \
                that you may not read.

                Examples:
                  paxoskv search color
                  paxoskv search -i red --in values --prefix app/
                """)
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

    @Option(names = "--in", paramLabel = "WHERE", description = "Search in 'keys', 'values' or 'both' (default: keys).")
    private In in = In.KEYS;

    @Option(
            names = {"-i", "--ignore-case"},
            description = "Ignore the case of letters.")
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
        Call call = KeyCalls.search(text, prefix, in.name().toLowerCase(Locale.ROOT), ignoreCase);
        try (RestClient client = endpoints.connect()) {
            return KeyPages.browse(client, call, limit, this::rows, row -> row.print(console, output)) > 0
                    ? ExitCode.OK
                    : ExitCode.NOT_FOUND;
        }
    }

    private Rows rows(Answer answer) {
        Received<SearchPage> page = Received.of(answer, SearchPage.class);
        List<Row> rows = page.each(SearchPage::items).stream().map(this::row).toList();
        return new Rows(rows, page.value().cursor());
    }

    private Row row(Received<SearchPage.Match> item) {
        SearchPage.Match match = item.value();
        String revisions =
                output.isWide() ? OneLine.revisions(match.modRevision(), match.version(), match.lease()) : "";
        String excerpt = match.excerpt() == null ? "" : "\t" + OneLine.of(match.excerpt());
        return new Row(match.key(), revisions + excerpt, item.json());
    }
}
