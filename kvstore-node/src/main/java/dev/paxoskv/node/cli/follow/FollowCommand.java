package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv follow}: the commands for a move from a running etcd. */
@Command(
        name = "follow",
        description = "Keep this cluster equal to a running etcd, and take over its clients.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Create the cluster with 'paxoskv snapshot restore --follow'. The commands need the role root in both stores.",
            "",
            "Examples:",
            "  paxoskv follow run --source etcd1:2379,etcd2:2379",
            "  paxoskv follow cutover --source etcd1:2379,etcd2:2379 --switch ./move-clients.sh"
        })
public final class FollowCommand {
    private FollowCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new FollowCommand())
                .addSubcommand(new FollowRestoreCommand(console))
                .addSubcommand(new FollowRunCommand(console))
                .addSubcommand(new FollowStatusCommand(console))
                .addSubcommand(new FollowCutoverCommand(console))
                .addSubcommand(new FollowAbortCommand(console))
                .addSubcommand(new FollowPromoteCommand(console))
                .addSubcommand(new FollowCompleteCommand(console));
    }
}
