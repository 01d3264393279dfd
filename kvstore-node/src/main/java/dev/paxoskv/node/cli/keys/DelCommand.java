package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.Keys;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.DeleteResult;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv del KEY}: deletes one key, or all keys of a prefix. */
@Command(name = "del", description = "Delete a key, or all keys with a prefix.", footer = """
                The command exits with 3 if the key does not exist.

                Examples:
                  paxoskv del greeting
                  paxoskv del greeting --if-revision 5   # only if unchanged since revision 5
                  paxoskv del --prefix app/              # every key that starts with app/
                  paxoskv del --prefix app/ --dry-run    # only list these keys
                """)
public final class DelCommand extends ClientCommand {

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(
            names = "--if-revision",
            paramLabel = "N",
            description = "Delete only if the key was last written in revision N, else exit with code 4.")
    private @Nullable Long revision;

    @Option(names = "--prefix", description = "Delete all keys that start with KEY, in one revision.")
    private boolean prefix;

    @Option(names = "--dry-run", description = "With --prefix: list the keys, and delete nothing.")
    private boolean dryRun;

    private long listed;

    @Mixin
    private Output output = new Output();

    @Mixin
    private ExactlyOnceOption once = new ExactlyOnceOption();

    public DelCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (prefix) {
            return deletePrefix();
        }
        if (dryRun) {
            throw new CommandFailure(ExitCode.USAGE, "--dry-run needs --prefix; 'paxoskv get' shows a single key");
        }
        try (RestClient client = once.connect(endpoints)) {
            Answer answer =
                    client.send(RevisionCondition.addTo(KeyArgument.calls(key).delete(), revision));
            print(answer.header("X-KV-Revision"));
        }
        return ExitCode.OK;
    }

    private int deletePrefix() {
        if (revision != null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--if-revision works only for a single key: omit it, or omit --prefix");
        }
        if (key.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the prefix must not be empty");
        }
        if (dryRun) {
            return listPrefix();
        }
        Received<DeleteResult> result =
                Received.from(once.connect(endpoints), client -> client.deleteAll(Keys.prefix(key)));
        String deletedAt = Long.toString(result.value().revision());
        String text = "deleted " + result.value().deleted() + " keys at revision " + deletedAt;
        output.print(console, text, deletedAt, result::json);
        return ExitCode.OK;
    }

    private int listPrefix() {
        try (RestClient client = endpoints.connect()) {
            KeyPages.read(console, client, KeyCalls.LIST, key, true, Long.MAX_VALUE, item -> {
                listed++;
                return new KeyPages.Row(item.value().key(), "", item.json()).print(console, output);
            });
        }
        if (output.isText()) {
            console.out().println("would delete " + listed + " keys");
        }
        return ExitCode.OK;
    }

    private void print(String deletedAt) {
        output.print(
                console,
                "deleted at revision " + deletedAt,
                deletedAt,
                () -> OutputJson.object().put("key", key).put("revision", deletedAt));
    }
}
