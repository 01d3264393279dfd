package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.backup.BackupAction.Conclude;
import dev.paxoskv.operator.backup.BackupAction.Fail;
import dev.paxoskv.operator.backup.BackupAction.Idle;
import dev.paxoskv.operator.backup.BackupAction.Release;
import dev.paxoskv.operator.backup.BackupAction.StartDelete;
import dev.paxoskv.operator.backup.BackupAction.StartSave;
import dev.paxoskv.operator.backup.BackupAction.StopSave;
import dev.paxoskv.operator.backup.BackupAction.Stuck;
import dev.paxoskv.operator.backup.BackupAction.Wait;
import dev.paxoskv.operator.backup.BackupObservation.ClaimState;
import dev.paxoskv.operator.backup.BackupObservation.Ended;
import dev.paxoskv.operator.backup.BackupObservation.JobView;
import java.time.Duration;

/**
 * Decides on the next action for a backup. As for clusters, the operator keeps no record of running operations. The names of
 * the jobs and of the file depend only on the resource, and all commands are idempotent.
 *
 * <p>A backup ends once. Until then, the operator waits for missing dependencies, but not longer than the timeout of the
 * backup. It deletes a file only together with its resource, if the resource requests this. Before, the job that writes the
 * file must have stopped.
 */
public final class BackupPlanner {

    private static final String FULL = "No space left on device";

    private BackupPlanner() {}

    /** Decides on the next action. */
    public static BackupAction decide(BackupObservation seen) {
        if (seen.terminating()) {
            return leave(seen);
        }
        if (seen.ended() != Ended.NOT_YET) {
            return new Idle();
        }
        return seen.save() == null ? begin(seen) : follow(seen, seen.save());
    }

    /**
     * Decides for a resource that was restored. It runs no job: a new snapshot would be of another time, and the original may
     * still need the file, even if it has the same namespace in another Kubernetes cluster.
     */
    static BackupAction decideRestored(BackupObservation seen) {
        if (seen.terminating()) {
            return new Release("kept the file: this resource is a restored copy of the one that wrote it");
        }
        return seen.ended() == Ended.NOT_YET ? new BackupAction.Adopt() : new Idle();
    }

    private static BackupAction begin(BackupObservation seen) {
        return switch (seen.cluster()) {
            case MISSING -> blocked(seen, "ClusterMissing", "the PaxosKVCluster in clusterName does not exist");
            case UNREADABLE ->
                blocked(seen, "ClusterUnreadable", "the operator cannot read the PaxosKVCluster: see its events");
            case NOT_AVAILABLE ->
                blocked(seen, "ClusterNotAvailable", "the cluster is not available: see its condition Available");
            case AVAILABLE ->
                switch (seen.claim()) {
                    case MISSING ->
                        blocked(seen, "ClaimMissing", "the claim of the destination does not exist: create it");
                    case DELETING ->
                        blocked(
                                seen,
                                "ClaimMissing",
                                "the claim of the destination is being deleted: create another one");
                    case PRESENT -> start(seen);
                };
        };
    }

    /** Waits for a user or another controller until the deadline. */
    private static BackupAction blocked(BackupObservation seen, String reason, String text) {
        return secondsLeft(seen) > 0 ? new Wait(reason, text) : new Fail(reason, text + "; the timeout has passed");
    }

    private static BackupAction start(BackupObservation seen) {
        long seconds = secondsLeft(seen);
        return seconds > 0
                ? new StartSave(seconds)
                : new Fail("TimedOut", "the backup did not start in time: increase spec.timeout");
    }

    private static long secondsLeft(BackupObservation seen) {
        return Duration.between(seen.now(), seen.deadline()).toSeconds();
    }

    private static BackupAction follow(BackupObservation seen, JobView save) {
        if (!save.ours()) {
            return blocked(seen, "JobExists", "the name of the job is in use: delete the other job");
        }
        return switch (save.stage()) {
            case DONE -> new Conclude(save.saved());
            case FAILED -> fail(save.text());
            case RUNNING -> new Wait("Running", save.text().isEmpty() ? "writing the snapshot" : save.text());
        };
    }

    private static BackupAction fail(String text) {
        if (text.contains(FULL)) {
            return new Fail("DiskFull", "the volume is full: enlarge it or delete old backups; " + text);
        }
        return text.startsWith("DeadlineExceeded")
                ? new Fail("TimedOut", "the backup did not end in time: increase spec.timeout; " + text)
                : new Fail("SaveFailed", text);
    }

    private static BackupAction leave(BackupObservation seen) {
        JobView save = seen.save();
        if (save != null && save.ours() && save.stage() == JobView.Stage.RUNNING) {
            return save.terminating()
                    ? new Wait("Stopping", "waiting until the job that writes the file has stopped")
                    : new StopSave();
        }
        if (!seen.deletesFile()) {
            return new Release("kept the file: deletionPolicy is Retain");
        }
        boolean nothingWritten = !seen.hasSave() && !seen.started();
        if (nothingWritten || seen.claim() != ClaimState.PRESENT) {
            return new Release("there is no file");
        }
        return seen.delete() == null ? new StartDelete() : followDeletion(seen.delete());
    }

    private static BackupAction followDeletion(JobView delete) {
        if (!delete.ours()) {
            return new Stuck("JobExists", "the name of the job is in use: delete the other job");
        }
        return switch (delete.stage()) {
            case DONE -> new Release("deleted the file");
            case RUNNING -> new Wait("DeletingFile", delete.text().isEmpty() ? "deleting the file" : delete.text());
            case FAILED ->
                new Stuck(
                        "DeletionFailed",
                        "cannot delete the file: " + delete.text() + "; delete the job to try again, or set"
                                + " deletionPolicy to Retain to keep the file");
        };
    }
}
