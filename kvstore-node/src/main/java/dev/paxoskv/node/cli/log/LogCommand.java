package dev.paxoskv.node.cli.log;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv log}: the commands for the log of a node. */
@Command(
        name = "log",
        description = "Inspect the log of a stopped node.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  paxoskv log dump data"})
public final class LogCommand {
    private LogCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new LogCommand()).addSubcommand(new LogDumpCommand(console));
    }
}
