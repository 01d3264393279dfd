package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv follow}: the commands for a move from a running etcd. */
@Command(
        name = "follow",
        description = "Replicate a running etcd into this cluster, and take over its clients.",
        synopsisSubcommandLabel = "COMMAND",
        footer = """
                Create the cluster with 'paxoskv follow restore' or 'paxoskv snapshot restore --follow'. The \
                commands need the role 'root' in both stores.

                The exit code is 4 if a cut-over is refused, if the copy is unusable, or if the command does not \
                apply to the cluster's current state. It is 1 if --source is older than etcd 3.5, or does not match \
                the restored snapshot. After a signal, the exit code is 128 plus the number of the signal. This \
                includes 'run', because its work is complete only after the cut-over.

                The JSON of 'run', 'cutover', 'abort', 'promote' and 'complete' has the fields 'state', 'attempt' \
                and 'final_revision'.

                Examples:
                  paxoskv follow run --source etcd1:2379,etcd2:2379
                  paxoskv follow cutover --source etcd1:2379,etcd2:2379 --switch ./move-clients.sh
                """)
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
