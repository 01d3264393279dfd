package dev.paxoskv.node.cli.members;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv leader}: the commands for the leader of a cluster. */
@Command(
        name = "leader",
        description = "Transfer the leadership.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  paxoskv leader transfer n2"})
public final class LeaderCommand {
    private LeaderCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new LeaderCommand()).addSubcommand(new LeaderTransferCommand(console));
    }
}
