package dev.paxoskv.node.cli.members;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv member}: the commands for the members of a cluster. */
@Command(
        name = "member",
        description = "List, add, change and remove members of the cluster.",
        synopsisSubcommandLabel = "COMMAND",
        footer = """
                Each change is made at most once, so it is safe to repeat a command. If another administrator \
                changes the members at the same time, a command can exit with 4.

                The JSON of a change has the fields 'member_id', 'name', 'role' and 'config_epoch'.

                Examples:
                  paxoskv member list
                  paxoskv member add http://node-4:4000 --voter
                  paxoskv member remove n4
                """)
public final class MemberCommand {
    private MemberCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new MemberCommand())
                .addSubcommand(new MemberListCommand(console))
                .addSubcommand(new MemberAddCommand(console))
                .addSubcommand(new MemberPromoteCommand(console))
                .addSubcommand(new MemberDemoteCommand(console))
                .addSubcommand(new MemberSwitchoverCommand(console))
                .addSubcommand(new MemberUpdateCommand(console))
                .addSubcommand(new MemberPlaceCommand(console))
                .addSubcommand(new MemberRemoveCommand(console));
    }
}
