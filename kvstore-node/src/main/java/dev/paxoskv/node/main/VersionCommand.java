package dev.paxoskv.node.main;

import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv version}. */
@Command(name = "version", description = "Show the version of this program.", footer = """
                JSON fields: version.

                Examples:
                  paxoskv version
                """)
final class VersionCommand implements Runnable {
    private final Console console;

    @Mixin
    private Output output = new Output();

    VersionCommand(Console console) {
        this.console = console;
    }

    @Override
    public void run() {
        output.print(
                console,
                "paxoskv " + PaxosKv.VERSION,
                PaxosKv.VERSION,
                () -> OutputJson.object().put("version", PaxosKv.VERSION));
    }
}
