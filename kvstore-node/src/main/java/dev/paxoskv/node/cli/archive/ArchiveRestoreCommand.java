package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.recovery.RestoreOptions;
import dev.paxoskv.node.cli.snapshot.SnapshotProgress;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.Replay;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv archive restore LOCATION}: restores a point of an archive as the first member of a new cluster. */
@Command(
        name = "restore",
        description = "Restore a point in time into an empty data directory, as a new cluster of one node.",
        footer = """
                The new cluster has a new id, and the keys, leases, users and quotas of that point. Start a node \
                with the directory, and then add members with 'paxoskv member add'.

                If the command is interrupted, run it again. With --cluster-id, this is safe even after it has \
                completed. The check for --replaces and the JSON fields are those of 'paxoskv snapshot restore'.

                Examples:
                  paxoskv archive restore s3://backups/archive --to 10:41 --data-dir data \\
                      --name n1 --peer node-1:3000 --http node-1:4000 --grpc node-1:5000
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
final class ArchiveRestoreCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ArchiveInput input = new ArchiveInput();

    @Option(
            names = "--to",
            paramLabel = "POINT",
            description = "The point to restore: " + ArchiveInput.POINT + " (default: the newest).")
    private @Nullable String to;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private RestoreOptions restore = new RestoreOptions();

    ArchiveRestoreCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Optional<PointInTime> point = ArchiveInput.point("--to", to);
        if (work.path()
                .toAbsolutePath()
                .normalize()
                .startsWith(restore.directory().toAbsolutePath().normalize())) {
            throw new CommandFailure(ExitCode.USAGE, "--work-dir must be outside of --data-dir");
        }
        String instead = "To restore a snapshot, run 'paxoskv snapshot restore'";
        restore.run(console, reader -> input.useArchive(console, instead, archive -> replay(archive, point, reader)));
        return ExitCode.OK;
    }

    /** Returns the restored revision. */
    private long replay(Archive archive, Optional<PointInTime> point, RestoreOptions.Reader reader) throws IOException {
        if (restore.wantedCluster().equals(Optional.of(archive.cluster()))) {
            throw new CommandFailure(ExitCode.USAGE, "--cluster-id must be a new id, not that of the archived cluster");
        }
        Clock now = ArchiveInput.now();
        console.err().println(archive.end());
        try (Replay state =
                point.isPresent() ? archive.stateAt(point.get(), now, work.path()) : archive.latest(work.path())) {
            long revision = state.view().revision();
            String time = point.map(given -> given instanceof PointInTime.Revision
                            ? Times.withAge(state.millis())
                            : ArchiveInput.describe(given, now))
                    .orElse(Times.withAge(archive.catalog().endMillis()));
            console.err()
                    .println("restoring revision " + revision + " of cluster " + archive.cluster() + ", as of " + time);
            reader.read(sink -> state.copyTo(new SnapshotProgress(console, sink)));
            return revision;
        }
    }
}
