package dev.paxoskv.node.cli.revert;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.node.archive.Archive;
import dev.paxoskv.node.archive.ArchiveException;
import dev.paxoskv.node.archive.Backup;
import dev.paxoskv.node.archive.UnreachablePointException;
import dev.paxoskv.node.archive.location.ArchiveLocation;
import dev.paxoskv.node.cli.archive.BackupInput;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.Locations;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.revert.ClusterKeys.NoHistoryException;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.restclient.OperationFailure;
import dev.paxoskv.node.revert.Selection;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where {@code diff} and {@code revert} find an old state: in the cluster, an archive or a snapshot. */
@SuppressWarnings("unused") // picocli sets the fields
final class Past {
    private static final String OLDER_SNAPSHOT = "give --snapshot FILE without a point, to go back to that snapshot";

    @Option(
            names = {"--archive", "--snapshot"},
            paramLabel = "LOCATION",
            converter = Locations.OfArchive.class,
            description = "Also look for POINT in this archive or snapshot: a directory, a file, or s3://BUCKET/NAME."
                    + " For a snapshot, POINT defaults to the state that the snapshot saved.")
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
    @Nullable
    PointInTime orOfSnapshot(@Nullable PointInTime given, Selection selection) {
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

    /** Whether the history of this cluster does not continue the backup. */
    boolean isOfOtherCluster() {
        return otherCluster != null;
    }

    /** Opens the backup that {@link #isGiven()}, to read some keys. */
    void open(Console console, ClusterKeys client, KeyRange keys, BackupInput.Use<Backup> use) {
        if (location == null) {
            throw new CommandFailure(ExitCode.USAGE, "--from-cluster needs --archive or --snapshot");
        }
        new BackupInput(console, location, encryption.keys(), otherCluster == null ? client.clusterId() : otherCluster)
                .use(keys, work, hashCheck, use);
    }

    /** Runs a comparison with the source that has its point. */
    void compare(Console console, ClusterKeys client, Differences differences) {
        try {
            if (!isGiven()) {
                differences.fromCluster();
            } else {
                // The backup is opened even if it is not needed, so that a wrong one is noticed before it matters.
                open(console, client, differences.range(), backup -> compare(console, backup, differences));
            }
        } catch (NoHistoryException missing) {
            throw explained(missing, differences);
        } catch (PaxosKvException denied) {
            if (!denied.code().equals("permission_denied") || !differences.readsAllKeys()) {
                throw denied;
            }
            throw new CommandFailure(
                    ExitCode.ERROR,
                    denied.getMessage() + ". This command reads all keys; give a KEY or a --prefix that you may read");
        }
    }

    /**
     * A replay takes long, so the cluster comes first, except for a time: the archive knows it to the millisecond, and the
     * cluster only to the second. A snapshot is loaded already.
     */
    private void compare(Console console, Backup backup, Differences differences) throws IOException {
        boolean isArchive = backup instanceof Archive;
        boolean clusterFirst = isArchive && !(differences.point() instanceof PointInTime.Time);
        if (clusterFirst && isDoneByCluster(differences)) {
            return;
        }
        try {
            if (isArchive) {
                console.err().println(backup.end());
            }
            differences.fromArchive(backup, otherCluster == null, work.path());
        } catch (ArchiveException missing) {
            if (clusterFirst || differences.hasBegun() || !isDoneByCluster(differences)) {
                throw missing instanceof UnreachablePointException
                        ? new CommandFailure(ExitCode.ERROR, missing.getMessage() + otherWays(backup, differences))
                        : missing;
            }
            String used = isArchive
                    ? "the cluster's times, which are exact to a second. In the archive, "
                    : "the cluster's history instead of the snapshot, because ";
            console.err().println("warning: used " + used + missing.getMessage());
        }
    }

    /** Lists what can reach a point that a backup lacks, or come close to it. */
    private String otherWays(Backup backup, Differences differences) {
        String nearest = backup instanceof Archive
                ? "choose a point that 'paxoskv archive status' lists as restorable"
                : "give the keys without a point or --undo, to use the snapshot's own point;"
                        + " --only-deleted then selects only the missing keys";
        return "\nInstead, you can:\n  " + nearest
                + "\n  give --archive an archive that covers the point, or a snapshot from shortly after it"
                + (backup instanceof Archive ? "\n  " + OLDER_SNAPSHOT : "")
                + (otherCluster == null
                        ? "\n  choose a point in the cluster, which reaches back to " + differences.reach()
                        : "");
    }

    private boolean isDoneByCluster(Differences differences) {
        if (otherCluster != null) {
            return false;
        }
        try {
            differences.fromCluster();
            return true;
        } catch (NoHistoryException missing) {
            if (differences.hasBegun()) {
                throw missing;
            }
            return false;
        }
    }

    private OperationFailure explained(NoHistoryException missing, Differences differences) {
        if (!missing.problem().code().equals("compacted")) {
            return OperationFailure.of(missing.problem().asException(false));
        }
        if (location != null) {
            return new CommandFailure(
                    ExitCode.ERROR, "the cluster compacted its history during the comparison; run the command again");
        }
        long revision = differences.revision();
        if (revision == 0 && differences.isHistoryComplete()) {
            return new CommandFailure(
                    ExitCode.ERROR,
                    missing.getMessage() + ". Choose a later time, or a revision; revision 1 is the empty store");
        }
        String reason = revision == 0
                ? differences.point().text() + " is before the history"
                : "revision " + revision + " is compacted";
        return new CommandFailure(
                ExitCode.ERROR,
                reason + ": the cluster reaches back to " + differences.reach()
                        + ". Add --archive LOCATION to read it from the archive that 'paxoskv archive run' writes, or "
                        + OLDER_SNAPSHOT + ", or choose a later point."
                        + " To keep more history from now on, raise compaction.retention and"
                        + " compaction.max-revisions on all members");
    }
}
