package dev.paxoskv.node.undo;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.node.archive.Archive;
import dev.paxoskv.node.archive.ArchiveException;
import dev.paxoskv.node.archive.Backup;
import dev.paxoskv.node.archive.UnreachablePointException;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.restclient.OperationFailure;
import dev.paxoskv.node.restclient.OperationFailure.Kind;
import dev.paxoskv.node.undo.ClusterKeys.NoHistoryException;
import java.io.IOException;
import java.util.function.Consumer;

/** Chooses between the history of the cluster and a backup for one comparison, and says what to do if neither has its point. */
public record SourceChoice(
        Consumer<String> progress, ClusterKeys client, BackupSource backups, Differences differences) {
    private static final String OLDER_SNAPSHOT = "give --snapshot FILE without a point, to go back to that snapshot";

    /** Runs the comparison with the source that has its point. */
    public void compare() {
        try {
            if (!backups.isGiven()) {
                differences.fromCluster();
            } else {
                // The backup is opened even if it is not needed, so that a wrong one is noticed before it matters.
                backups.opener().open(client, differences.range(), this::compareWith);
            }
        } catch (NoHistoryException missing) {
            throw explained(missing);
        } catch (PaxosKvException denied) {
            if (!denied.code().equals("permission_denied") || !differences.readsAllKeys()) {
                throw denied;
            }
            throw new OperationFailure(
                    Kind.FAILED,
                    denied.getMessage() + ". This command reads all keys; give a KEY or a --prefix that you may read");
        }
    }

    /**
     * A replay takes long, so the cluster comes first, except for a time: the archive knows it to the millisecond, and the
     * cluster only to the second. A snapshot is loaded already.
     */
    private void compareWith(Backup backup) throws IOException {
        boolean isArchive = backup instanceof Archive;
        boolean clusterFirst = isArchive && !(differences.point() instanceof PointInTime.Time);
        if (clusterFirst && isDoneByCluster()) {
            return;
        }
        try {
            if (isArchive) {
                progress.accept(backup.end());
            }
            differences.fromArchive(backup, !backups.isOfOtherCluster(), backups.workDirectory());
        } catch (ArchiveException missing) {
            if (clusterFirst || differences.hasBegun() || !isDoneByCluster()) {
                throw missing instanceof UnreachablePointException
                        ? new OperationFailure(Kind.FAILED, missing.getMessage() + otherWays(backup))
                        : missing;
            }
            progress.accept(
                    "used the cluster's history instead of the " + backup.kind() + ", because " + missing.getMessage());
        }
    }

    /** Lists what can reach a point that a backup lacks, or come close to it. */
    private String otherWays(Backup backup) {
        String nearest = backup instanceof Archive
                ? "choose a point that 'paxoskv archive status' lists as restorable"
                : "give the keys without a point or --undo, to use the snapshot's own point;"
                        + " --only-deleted then selects only the missing keys";
        return "\nInstead, you can:\n  " + nearest
                + "\n  give --archive an archive that covers the point, or a snapshot from shortly after it"
                + (backup instanceof Archive ? "\n  " + OLDER_SNAPSHOT : "")
                + (backups.isOfOtherCluster()
                        ? ""
                        : "\n  choose a point in the cluster, which reaches back to " + differences.reach());
    }

    private boolean isDoneByCluster() {
        if (backups.isOfOtherCluster()) {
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

    private OperationFailure explained(NoHistoryException missing) {
        if (!missing.problem().code().equals("compacted")) {
            return OperationFailure.of(missing.problem().asException(false));
        }
        if (backups.isGiven()) {
            return new OperationFailure(
                    Kind.FAILED, "the cluster compacted its history during the comparison; run the command again");
        }
        long revision = differences.revision();
        if (revision == 0 && differences.isHistoryComplete()) {
            return new OperationFailure(
                    Kind.FAILED,
                    missing.getMessage() + ". Choose a later time, or a revision; revision 1 is the empty store");
        }
        String reason = revision == 0
                ? differences.point().text() + " is before the history"
                : "revision " + revision + " is compacted";
        return new OperationFailure(
                Kind.FAILED,
                reason + ": the cluster reaches back to " + differences.reach()
                        + ". Add --archive LOCATION to read it from the archive that 'paxoskv archive run' writes, or "
                        + OLDER_SNAPSHOT + ", or choose a later point."
                        + " To keep more history from now on, raise compaction.retention and"
                        + " compaction.max-revisions on all members");
    }
}
