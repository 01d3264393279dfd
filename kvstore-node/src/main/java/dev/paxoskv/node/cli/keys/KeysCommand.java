package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.FolderPage;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.keys.KeyPages.Row;
import dev.paxoskv.node.cli.keys.KeyPages.Rows;
import dev.paxoskv.node.cli.usage.PrefixOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code paxoskv keys}: prints the keys in byte order, all at one revision. Prints page by page, so that memory use does not
 * grow with the store.
 */
@Command(name = "keys", description = "List keys in byte order, all at one revision.", footer = """
                The table has one key per line. It escapes control characters, formatting characters and backslashes \
                ('\\n', '\\u0000', '\\\\'), and shows a key that is not UTF-8 as '\\base64:...'. JSON has one object \
                per line, with the field 'key' or 'key_base64'.

                With --delimiter, the command omits the keys that you may not read, and reads each page at the \
                newest revision.

                Examples:
                  paxoskv keys app/ --limit 10
                  paxoskv keys app/ --delimiter /         # keys and folders
                  paxoskv keys -o wide                    # with revision, version and lease
                """)
public final class KeysCommand extends ClientCommand {
    @Mixin
    private ReadFlags read = new ReadFlags();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            arity = "0..1",
            fallbackValue = PrefixOption.OF_KEY,
            description = "Another way to give PREFIX.")
    private @Nullable String option;

    @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "List only keys that start with this text.")
    private @Nullable String argument;

    @Option(
            names = "--delimiter",
            paramLabel = "TEXT",
            description = "List only what is directly below the prefix: keys, and folders with their number of keys."
                    + " This text ends the name of a folder.")
    private @Nullable String delimiter;

    @Option(names = "--limit", paramLabel = "N", description = "List at most N keys (default: all).")
    private long limit = Long.MAX_VALUE;

    @Mixin
    private Output output = new Output();

    public KeysCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (limit < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--limit must be 1 or more, got " + limit);
        }
        if (option != null && PrefixOption.key(argument, option) != null) {
            throw new CommandFailure(ExitCode.USAGE, "give the prefix as an argument or with --prefix, not both");
        }
        if (delimiter != null && (delimiter.isEmpty() || read.isOfPast())) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--delimiter needs a text, and does not work with --revision or --at");
        }
        String prefix = option == null ? argument : PrefixOption.prefix(argument, option);
        try (RestClient client = endpoints.connect()) {
            Call call = read.call(KeyCalls.LIST, client, console);
            if (delimiter == null) {
                KeyPages.read(console, client, call, prefix, true, limit, this::print);
            } else {
                Call folder = KeyCalls.below(call, prefix, delimiter);
                KeyPages.browse(client, folder, limit, this::rows, row -> row.print(console, output));
            }
        }
        return ExitCode.OK;
    }

    private boolean print(Received<Entry> item) {
        Entry entry = item.value();
        String details = revisions(entry.modRevision(), entry.version(), entry.lease());
        return new Row(entry.key(), details, item.json()).print(console, output);
    }

    /** Returns folders and keys in one order. */
    private Rows rows(Answer answer) {
        Received<FolderPage> page = Received.of(answer, FolderPage.class);
        List<Row> rows = new ArrayList<>();
        for (Received<FolderPage.Child> each : page.each(FolderPage::folders)) {
            rows.add(new Row(each.value().prefix(), "\t" + each.value().count(), each.json()));
        }
        for (Received<FolderPage.Item> each : page.each(FolderPage::items)) {
            FolderPage.Item item = each.value();
            rows.add(new Row(item.key(), revisions(item.modRevision(), item.version(), item.lease()), each.json()));
        }
        rows.sort(Comparator.comparing(Row::name));
        return new Rows(rows, page.value().cursor());
    }

    private String revisions(long modRevision, long version, @Nullable String lease) {
        return output.isWide() ? OneLine.revisions(modRevision, version, lease) : "";
    }
}
