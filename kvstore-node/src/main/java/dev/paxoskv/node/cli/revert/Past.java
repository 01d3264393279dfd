package dev.paxoskv.node.cli.revert;

import dev.paxoskv.node.archive.Backup;
import dev.paxoskv.node.archive.location.ArchiveLocation;
import dev.paxoskv.node.cli.archive.BackupInput;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.revert.Selection;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.BackupSource;
import dev.paxoskv.node.undo.ClusterKeys;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where {@code diff} and {@code revert} find an old state: in the cluster, an archive or a snapshot. */
@SuppressWarnings("unused") // picocli sets the fields
final class Past {
    @Option(
            names = {"--archive", "--snapshot"},
            paramLabel = "LOCATION",
            description = "Also look for POINT in this archive or snapshot: a directory, a file, s3://BUCKET/NAME,"
                    + " or - for standard input. For a snapshot, POINT defaults to the state that the snapshot saved.")
    private @Nullable ArchiveLocation location;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Option(
            names = "--from-cluster",
            paramLabel = "ID",
            description =
                    "Read POINT from the archive or snapshot of another cluster, such as the one that this one was"
                            + " restored from. For a snapshot of etcd, ID is etcd.")
    private @Nullable String otherCluster;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private HashCheckOption hashCheck = new HashCheckOption();

    /** The place for large temporary files. */
    Path workDirectory() {
        return work.path();
    }

    /** Whether an archive or a snapshot was named. */
    boolean isGiven() {
        return location != null || otherCluster != null;
    }

    /** Returns the point that the user gave, or else that of a snapshot, unless one revision is selected. */
    @Nullable PointInTime orOfSnapshot(@Nullable PointInTime given, Selection selection) {
        if (given != null || selection.oneRevision() || location == null) {
            return given;
        }
        if (location.snapshot().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "found no snapshot at " + location + ": check its name and your access. If that is an archive,"
                            + " also give a POINT or --undo");
        }
        return Backup.END;
    }

    BackupSource source(Console console) {
        return new BackupSource(
                isGiven(), otherCluster != null, work.path(), (client, keys, use) -> open(console, client, keys, use));
    }

    private void open(Console console, ClusterKeys client, KeyRange keys, BackupSource.Use use) {
        if (location == null) {
            throw new CommandFailure(ExitCode.USAGE, "--from-cluster needs --archive or --snapshot");
        }
        new BackupInput(console, location, encryption.keys(), otherCluster == null ? client.clusterId() : otherCluster)
                .use(keys, work, hashCheck, use::of);
    }
}
