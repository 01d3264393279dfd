package dev.paxoskv.node.cli.undo;

import dev.paxoskv.client.Keys;
import dev.paxoskv.client.model.ErasedHistory;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.PrefixOption;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv erase-history}: erases the old values of a key or a prefix on all members. */
@Command(
        name = "erase-history",
        description = "Erase the old values of a key or a prefix, such as a leaked secret.",
        footer = """
                First overwrite or delete the keys, because their current values stay. The command needs an \
                administrator and a majority of the members. A member that is down erases the values when it is back, \
                before it serves any of them. The times and the authors of the changes stay.

                The command also compacts the store at its current revision, so that no client can read the values at \
                an old revision. Watchers that lag behind must start again. Snapshots and archives keep the values.

                JSON fields: revision, pending_members.

                Examples:
                  paxoskv erase-history db/password
                  paxoskv erase-history --prefix secrets/ --yes
                """)
public final class EraseHistoryCommand extends ClientCommand {
    @Parameters(arity = "0..1", paramLabel = "KEY", description = "Erase the old values of this key.")
    private @Nullable String key;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Erase the old values of the keys with this prefix.")
    private @Nullable String prefix;

    @Option(names = "--all", description = "Erase the old values of all keys.")
    private boolean all;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Mixin
    private Output output = new Output();

    public EraseHistoryCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws IOException {
        String single = PrefixOption.key(key, prefix);
        String below = PrefixOption.prefix(key, prefix);
        List<String> given = Stream.of(single, below).filter(Objects::nonNull).toList();
        if (given.size() != (all ? 0 : 1) || given.contains("")) {
            throw new CommandFailure(ExitCode.USAGE, "give either a KEY or a --prefix that is not empty, or --all");
        }
        String name = all
                ? "all keys"
                : (single != null ? "the key " : "the keys with the prefix ") + OneLine.of(given.getFirst());
        if (!yes) {
            Confirmation.require(console, "Erase the old values of " + name + ", so that nothing can bring them back?");
        }
        Keys keys = single != null ? Keys.of(single) : Keys.prefix(Objects.requireNonNullElse(below, ""));
        Received<ErasedHistory> erased = Received.from(endpoints, client -> client.eraseHistory(keys));
        String revision = Long.toString(erased.value().revision());
        output.print(
                console, "erased the old values of " + name + " up to revision " + revision, revision, erased::json);
        for (String member : erased.value().pendingMembers()) {
            console.err()
                    .println("warning: " + OneLine.of(member)
                            + " has not confirmed that, and erases the values on its disk when it is back");
        }
        return ExitCode.OK;
    }
}
