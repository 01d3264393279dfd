package dev.paxoskv.node.cli.common;

import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import picocli.CommandLine.Option;

/** The option of the commands that download snapshots. */
public final class FormatOption {
    @Option(
            names = "--max-format",
            paramLabel = "N",
            description = "The newest format of snapshots to write: 2, which release 0.5 can read, or 3. Default: 3.")
    private int newest = SnapshotFormat.NEWEST.number();

    /** Returns the format to request. An invalid one ends the command. */
    public SnapshotFormat format() {
        SnapshotFormat format = SnapshotFormat.forReader(newest);
        if (format.number() != newest) {
            throw new CommandFailure(ExitCode.USAGE, "--max-format must be 2 or 3");
        }
        return format;
    }
}
