package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.cli.common.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv snapshot}: the commands for snapshots of the whole store. */
@Command(
        name = "snapshot",
        description = "Save, check, read, restore, export and delete snapshots of the whole store.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  paxoskv snapshot save backup.snapshot --verify",
            "  paxoskv snapshot status backup.snapshot",
            "  paxoskv snapshot get backup.snapshot app/mode"
        })
public final class SnapshotCommand {
    private SnapshotCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine commandLine(Console console) {
        return new CommandLine(new SnapshotCommand())
                .addSubcommand(new SnapshotSaveCommand(console))
                .addSubcommand(new SnapshotStatusCommand(console))
                .addSubcommand(new SnapshotRestoreCommand(console))
                .addSubcommand(new SnapshotExportCommand(console))
                .addSubcommand(new SnapshotDeleteCommand(console))
                .addSubcommand(new SnapshotKeygenCommand());
    }
}
