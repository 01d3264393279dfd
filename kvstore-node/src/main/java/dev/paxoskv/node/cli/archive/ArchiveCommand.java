package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv archive}: the commands for the continuous archive. */
@Command(
        name = "archive",
        description = "Archive every write, see who changed what, and restore any point in time.",
        synopsisSubcommandLabel = "COMMAND",
        footer = """
                Only 'run' and 'retire' need a running cluster. If LOCATION is a snapshot, 'status', 'verify' and \
                'restore' exit with 1, and name the 'paxoskv snapshot' command to use instead.

                Examples:
                  paxoskv archive run s3://backups/archive
                  paxoskv archive log s3://backups/archive --prefix config/ --from -1h
                """)
public final class ArchiveCommand {
    private ArchiveCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new ArchiveCommand())
                .addSubcommand(new ArchiveRunCommand(console))
                .addSubcommand(new ArchiveStatusCommand(console))
                .addSubcommand(new ArchiveVerifyCommand(console))
                .addSubcommand(new ArchiveLogCommand(console))
                .addSubcommand(new ArchiveRestoreCommand(console))
                .addSubcommand(new ArchiveRetireCommand(console));
    }
}
