package dev.paxoskv.node.cli;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine.Command;

/** {@code paxoskv version}. */
@Command(
        name = "version",
        description = "Show the version of this program.",
        footer = {"", "Example:", "  paxoskv version"})
final class VersionCommand implements Runnable {
    private final Console console;

    VersionCommand(Console console) {
        this.console = console;
    }

    @Override
    public void run() {
        console.out().println("paxoskv " + PaxosKv.VERSION);
    }
}
