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
import dev.paxoskv.node.cli.client.TimeColumn;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.PrefixOption;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv history}: prints the versions of a key, or the changes in a period. */
@Command(
        name = "history",
        customSynopsis = {
            "paxoskv history [OPTION...] KEY",
            "       paxoskv history [OPTION...] [KEY | --prefix=TEXT] [--since=POINT] [--until=POINT] [--author=USER] [--by-author]"
        },
        description = "Print the versions of a key, or who changed which keys in a period.",
        footer = """
                With only a KEY, the command prints its versions, the newest first. Each line has the revision, a tab \
                and the value, which is '\\deleted' for a deletion, and '\\erased' after 'paxoskv erase-history'.

                On a terminal, each line starts with the time of its revision, or with '-' if the time is unknown. \
                If any author is known, a terminal also shows the authors, before the revision. An author is a user, \
                '\\expired' if a lease expired, '\\hidden' for a user whom you may not see, or '\\unknown'. \
                JSON and YAML have the fields 'time', 'user', 'user_hidden' and 'lease_expired'.

                With --prefix, a point or an author, the command lists changes, the oldest first. Each line has the \
                time, the author, the revision, 'put' or 'delete', and the key. It fails if a part of the period is \
                unknown. Both forms reach as far back as an undo, and 'paxoskv archive log' reads an archive.

                Examples:
                  paxoskv history greeting
                  paxoskv history greeting --limit 1 -o json
                  paxoskv history --prefix app/ --since -12h --by-author
                  paxoskv history --author deploy --since '2026-03-01 02:00' --until '2026-03-01 03:00'
                """)
public final class HistoryCommand extends ClientCommand {
    private static final int PAGE = 1000;

    @Parameters(arity = "0..1", paramLabel = "KEY", description = "The key.")
    private @Nullable String key;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "List the changes of the keys with this prefix.")
    private @Nullable String prefix;

    @Mixin
    private ChangeListOptions changes = new ChangeListOptions();

    @Option(names = "--limit", paramLabel = "N", description = "Print at most N versions or changes (default: all).")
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
        if (changes.isByAuthor() && limit != Long.MAX_VALUE) {
            throw new CommandFailure(ExitCode.USAGE, "--by-author counts all changes of the period: omit --limit");
        }
        if (limit < 1) {
            throw new CommandFailure(ExitCode.USAGE, "invalid --limit " + limit + ": expected 1 or more");
        }
        String single = PrefixOption.key(key, prefix);
        String below = PrefixOption.prefix(key, prefix);
        if (single == null ? below == null && !changes.isGiven() : below != null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "give either a KEY or --prefix; --since alone lists the changes of all keys");
        }
        try (RestClient client = endpoints.connect()) {
            if (single != null && !changes.isGiven()) {
                printVersions(client, single);
            } else {
                changes.print(console, output, client, single, below, limit);
            }
        }
        return ExitCode.OK;
    }

    private void printVersions(RestClient client, String name) {
        long left = limit;
        String cursor = null;
        do {
            Call call = KeyCalls.history(Bytes.of(name))
                    .with("limit", Math.min(left, PAGE))
                    .with("cursor", cursor);
            Received<HistoryPage> page = Received.of(client.send(call), HistoryPage.class);
            showsAuthors |= authors.isShown(page.value().items().stream()
                    .anyMatch(each -> each.user() != null || each.leaseExpired() || each.userHidden()));
            for (Received<HistoryPage.Version> version : page.each(HistoryPage::items)) {
                print(version.value(), version.json());
                left--;
            }
            if (left == limit) {
                console.err()
                        .println(whyEmpty(
                                page.value().oldestRevision() != 0
                                        ? page.value().oldestRevision()
                                        : page.value().compactRevision()));
            }
            cursor = Objects.requireNonNullElse(page.value().cursor(), "");
        } while (!cursor.isEmpty() && left > 0 && !console.out().checkError());
    }

    private static String whyEmpty(long oldest) {
        return oldest <= 1
                ? "the key was never written"
                : "the key has no versions since revision " + oldest + ", where the history begins"
                        + ". If you have an archive, 'paxoskv archive log LOCATION --prefix KEY' shows earlier ones";
    }

    private void print(HistoryPage.Version version, ObjectNode json) {
        boolean deleted = version.deleted();
        if (version.erased()) {
            if (!output.isRaw()) {
                output.print(console, heading(version) + "\t\\erased", "", () -> json);
            }
        } else if (decode.isOn(output)) {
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
        return time.of(version.time())
                + (showsAuthors
                        ? AuthorColumn.of(version.user(), version.leaseExpired(), version.userHidden()) + "\t"
                        : "")
                + revisions;
    }
}
