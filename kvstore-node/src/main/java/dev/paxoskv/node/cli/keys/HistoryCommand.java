package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.HistoryPage;
import dev.paxoskv.node.cli.client.AuthorColumn;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.DecodeOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv history KEY}: prints the versions of a key, the newest first. */
@Command(name = "history", description = "Print the versions of a key, the newest first.", footer = """
                Each line has the revision, a tab and the value. A deletion appears as '\\deleted'. Compaction \
                removes old versions, but 'paxoskv archive log' finds them in an archive.

                On a terminal, each line starts with the time of its revision, or with '-' if the time is unknown. \
                If any author is known, a terminal also shows the authors, before the revision. An author is a user, \
                '\\expired' if a lease expired, or '\\unknown'. A user whom you may not see also appears as \
                '\\unknown'. JSON and YAML have the fields 'time', 'user' and 'lease_expired'.

                Examples:
                  paxoskv history greeting
                  paxoskv history greeting --limit 1 -o json
                  paxoskv get greeting --revision 7    # the value at an old revision
                """)
public final class HistoryCommand extends ClientCommand {
    private static final int PAGE = 1000;

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(names = "--limit", paramLabel = "N", description = "Print at most N versions (default: all).")
    private long limit = Long.MAX_VALUE;

    @Mixin
    private TimeColumn time = new TimeColumn();

    @Mixin
    private AuthorColumn authors = new AuthorColumn();

    @Mixin
    private Output output = new Output();

    @Mixin
    private DecodeOptions decode = new DecodeOptions();

    private boolean showsAuthors;

    public HistoryCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (limit < 1) {
            throw new CommandFailure(ExitCode.USAGE, "invalid --limit " + limit + ": expected 1 or more");
        }
        try (RestClient client = endpoints.connect()) {
            printPages(client);
        }
        return ExitCode.OK;
    }

    private void printPages(RestClient client) {
        long left = limit;
        String cursor = null;
        do {
            Call call = KeyCalls.history(Bytes.of(key))
                    .with("limit", Math.min(left, PAGE))
                    .with("cursor", cursor);
            Received<HistoryPage> page = Received.of(client.send(call), HistoryPage.class);
            showsAuthors |= authors.isShown(
                    page.value().items().stream().anyMatch(each -> each.user() != null || each.leaseExpired()));
            for (Received<HistoryPage.Version> version : page.each(HistoryPage::items)) {
                print(version.value(), version.json());
                left--;
            }
            if (left == limit) {
                console.err().println(whyEmpty(page.value().compactRevision()));
            }
            cursor = Objects.requireNonNullElse(page.value().cursor(), "");
        } while (!cursor.isEmpty() && left > 0 && !console.out().checkError());
    }

    private static String whyEmpty(long compacted) {
        return compacted <= 1
                ? "the key was never written"
                : "the key has no versions since the compaction at revision " + compacted
                        + ". If you have an archive, 'paxoskv archive log LOCATION --prefix KEY' shows earlier ones";
    }

    private void print(HistoryPage.Version version, ObjectNode json) {
        boolean deleted = version.deleted();
        if (decode.isOn(output)) {
            byte[] value = deleted ? null : version.value().toByteArray();
            decode.print(console, output, heading(version) + (deleted ? "\t\\deleted" : ""), value, json);
        } else if (!output.isRaw() && deleted) {
            output.print(console, heading(version) + "\t\\deleted", "", () -> json);
        } else if (!output.isRaw()) {
            output.printWithValues(
                    console, heading(version), List.of(version.value().toByteArray()), () -> json);
        } else if (!deleted) {
            Output.printBytes(console, version.value().toByteArray());
        }
    }

    private String heading(HistoryPage.Version version) {
        String revisions = output.isWide()
                ? OneLine.revisions(version.modRevision(), version.version(), version.lease())
                        .substring(1)
                : Long.toString(version.modRevision());
        return time.of(version.time()) + (showsAuthors ? AuthorColumn.of(version) + "\t" : "") + revisions;
    }
}
