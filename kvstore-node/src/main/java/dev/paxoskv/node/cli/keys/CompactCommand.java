package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code paxoskv compact REVISION}: deletes the history below a revision. */
@Command(
        name = "compact",
        description = "Delete the old versions of all keys from the store, up to a revision.",
        footer = """
                Afterwards, revisions below REVISION cannot be read. The current value of every key stays, and the \
                nodes free the space in the background. Nodes also compact automatically: see the settings \
                'compaction.retention' and 'compaction.max-revisions'. The undo history keeps the old values, unless \
                you erase them with 'paxoskv erase-history'.

                JSON fields: compact_revision.

                Examples:
                  paxoskv status          # shows the current revision
                  paxoskv compact 12000
                """)
public final class CompactCommand extends ClientCommand {
    @Parameters(paramLabel = "REVISION", description = "The oldest revision to keep.")
    private long revision;

    @Mixin
    private Output output = new Output();

    public CompactCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (revision < 1) {
            throw new CommandFailure(ExitCode.USAGE, "invalid REVISION " + revision + ": expected 1 or more");
        }
        try (PaxosKvClient client = endpoints.client()) {
            client.admin().compact(revision);
            String oldest = Long.toString(revision);
            output.print(
                    console,
                    "compacted at revision " + oldest,
                    oldest,
                    () -> OutputJson.object().put("compact_revision", oldest));
        }
        return ExitCode.OK;
    }
}
