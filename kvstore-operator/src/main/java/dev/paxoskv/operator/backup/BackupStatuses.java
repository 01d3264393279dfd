package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.api.v1alpha1.BackupPodsStatus;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import dev.paxoskv.operator.api.v1alpha1.Unset;
import dev.paxoskv.operator.backup.BackupObservation.Ended;
import dev.paxoskv.operator.job.Runner;
import dev.paxoskv.operator.status.ConditionList;
import dev.paxoskv.operator.status.Kubectl;
import dev.paxoskv.operator.status.Unreadable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Computes the status of a backup after a reconciliation. */
final class BackupStatuses {

    private static final PaxosKVBackupStatus NONE = Unset.of(PaxosKVBackupStatus.class);

    private final PaxosKVBackup backup;
    private final PaxosKVBackupStatus old;
    private final ConditionList conditions;
    private final String now;

    BackupStatuses(PaxosKVBackup backup, Instant now) {
        this.backup = backup;
        this.old = backup.problem().isEmpty()
                        && BackupRecord.isRestored(backup)
                        && BackupObserver.ended(backup.getStatus()) == Ended.NOT_YET
                ? BackupRecord.read(backup)
                : Objects.requireNonNullElse(backup.getStatus(), NONE);
        this.conditions =
                new ConditionList(old.conditions(), backup.getMetadata().getGeneration(), now);
        this.now = now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /**
     * The status after an action.
     *
     * @param runner the settings of the job's pod
     * @param rejected why the action failed; null if it succeeded
     */
    PaxosKVBackupStatus after(BackupLook look, BackupAction action, Runner runner, @Nullable String rejected) {
        conditions.remove("SpecAccepted");
        if (rejected != null && !(action instanceof BackupAction.Adopt)) {
            return waiting("ActionRejected", rejected);
        }
        return switch (action) {
            case BackupAction.Idle _ -> unchanged();
            case BackupAction.Adopt _ -> adopted();
            case BackupAction.Wait wait ->
                look.observation().hasSave()
                        ? started(runner, wait.reason(), wait.text())
                        : waiting(wait.reason(), wait.text());
            case BackupAction.StartSave _ -> started(runner, "Running", "writing the snapshot");
            case BackupAction.Fail fail -> failed(fail, look.observation().hasSave(), runner);
            case BackupAction.Conclude end -> saved(runner, end.saved());
            case BackupAction.StopSave _ -> deleting("Stopping", "stopping the job that writes the file");
            case BackupAction.StartDelete _ -> deleting("DeletingFile", "deleting the file");
            case BackupAction.Stuck stuck -> deleting(stuck.reason(), stuck.text());
            case BackupAction.Release _ -> old;
        };
    }

    /** The status of a backup with an unreadable spec. One that has ended keeps its result. */
    PaxosKVBackupStatus unreadable(String text) {
        conditions.set("SpecAccepted", false, Unreadable.REASON, text);
        if (BackupObserver.ended(old) == Ended.NOT_YET) {
            conditions.set("Complete", false, Unreadable.REASON, text);
            conditions.set("Stalled", true, Unreadable.REASON, new Kubectl(backup).edit(text));
            conditions.remove("Reconciling");
        }
        return unchanged();
    }

    /** Sets the conditions for users, and {@code Reconciling} and {@code Stalled}, which Flux and Helm wait for. */
    private void report(Ended ended, String reason, String text) {
        boolean failed = ended == Ended.FAILED;
        conditions.set("Complete", ended == Ended.SAVED, reason, text);
        conditions.set("Failed", failed, failed ? reason : "NotFailed", failed ? text : "the backup has not failed");
        conditions.setOnlyIf(ended == Ended.NOT_YET, "Reconciling", reason, text);
        conditions.setOnlyIf(failed, "Stalled", reason, text);
    }

    private PaxosKVBackupStatus adopted() {
        if (BackupObserver.ended(old) == Ended.NOT_YET) {
            report(
                    Ended.FAILED,
                    "Interrupted",
                    "this resource was restored without a result: check the file with 'paxoskv snapshot status'");
        }
        return unchanged();
    }

    private PaxosKVBackupStatus waiting(String reason, String text) {
        report(Ended.NOT_YET, reason, text);
        return unchanged();
    }

    private PaxosKVBackupStatus started(Runner runner, String reason, String text) {
        report(Ended.NOT_YET, reason, text);
        return withJob(runner);
    }

    /** The old status with the new conditions, the job, and what the deletion of its file needs. */
    private PaxosKVBackupStatus withJob(Runner runner) {
        BackupJobs jobs = new BackupJobs(backup);
        return copy(
                jobs.file(),
                Objects.requireNonNullElse(old.image(), runner.image()),
                Objects.requireNonNullElseGet(old.pods(), () -> NotedRunner.note(runner)),
                Objects.requireNonNullElse(old.startedAt(), now),
                jobs.saveName());
    }

    private PaxosKVBackupStatus failed(BackupAction.Fail fail, boolean hasJob, Runner runner) {
        report(Ended.FAILED, fail.reason(), fail.text());
        return hasJob ? withJob(runner) : unchanged();
    }

    private PaxosKVBackupStatus deleting(String reason, String text) {
        conditions.set("Deleting", true, reason, text);
        return unchanged();
    }

    /** The old status with the new conditions. */
    private PaxosKVBackupStatus unchanged() {
        return copy(old.file(), old.image(), old.pods(), old.startedAt(), old.job());
    }

    private PaxosKVBackupStatus copy(
            @Nullable String file,
            @Nullable String image,
            @Nullable BackupPodsStatus pods,
            @Nullable String startedAt,
            @Nullable String job) {
        return new PaxosKVBackupStatus(
                backup.getMetadata().getGeneration(),
                file,
                old.sizeBytes(),
                old.sha256(),
                old.revision(),
                old.keys(),
                old.clusterId(),
                image,
                pods,
                startedAt,
                old.completedAt(),
                job,
                conditions.list());
    }

    private PaxosKVBackupStatus saved(Runner runner, @Nullable SavedFile saved) {
        if (saved == null) {
            report(
                    Ended.SAVED,
                    "SavedWithoutDetails",
                    "the job succeeded, but its pod was deleted: check the file with 'paxoskv snapshot status'");
            return ended(runner, null, null, null, null, null);
        }
        report(Ended.SAVED, "Saved", "the file is complete and was verified");
        return ended(runner, saved.sizeBytes(), saved.sha256(), saved.revision(), saved.keys(), saved.clusterId());
    }

    private PaxosKVBackupStatus ended(
            Runner runner,
            @Nullable Long size,
            @Nullable String sha256,
            @Nullable String revision,
            @Nullable String keys,
            @Nullable String clusterId) {
        BackupJobs jobs = new BackupJobs(backup);
        return new PaxosKVBackupStatus(
                backup.getMetadata().getGeneration(),
                jobs.file(),
                size,
                sha256,
                revision,
                keys,
                clusterId,
                Objects.requireNonNullElse(old.image(), runner.image()),
                Objects.requireNonNullElseGet(old.pods(), () -> NotedRunner.note(runner)),
                Objects.requireNonNullElse(old.startedAt(), now),
                now,
                jobs.saveName(),
                conditions.list());
    }
}
