package dev.paxoskv.operator.backup;

import org.jspecify.annotations.Nullable;

/** The action of one reconciliation of a backup. */
public sealed interface BackupAction {

    /** Does nothing, because the backup has ended. */
    record Idle() implements BackupAction {}

    /** Waits for another controller, for a user, or for a running job. */
    record Wait(String reason, String text) implements BackupAction {}

    /** Starts the job that writes the file, with a time limit. */
    record StartSave(long seconds) implements BackupAction {}

    /** Records that the file is complete. Its properties are null if the pod of the job is gone. */
    record Conclude(@Nullable SavedFile saved) implements BackupAction {}

    /** Takes the result of an earlier resource from the annotations. */
    record Adopt() implements BackupAction {}

    /** Records that the backup has failed. */
    record Fail(String reason, String text) implements BackupAction {}

    /** Stops the job that writes the file, because the user deleted the resource. */
    record StopSave() implements BackupAction {}

    /** Starts the job that deletes the file. */
    record StartDelete() implements BackupAction {}

    /** Reports that the operator cannot delete the file. The text says what to do. */
    record Stuck(String reason, String text) implements BackupAction {}

    /** Removes the finalizer, so that Kubernetes can delete the resource. */
    record Release(String text) implements BackupAction {}
}
