package dev.paxoskv.operator.backup;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of one backup, from which the planner decides.
 *
 * @param deadline when an incomplete backup counts as failed
 * @param ended the result in the status; it takes precedence over the state of the jobs
 * @param terminating whether the resource is being deleted
 * @param deletesFile whether to delete the file together with the resource
 * @param started whether a job was ever started, so that a file may exist
 * @param save the job that writes the file; null if there is none
 * @param delete the job that deletes the file; null if there is none
 */
public record BackupObservation(
        Instant now,
        Instant deadline,
        Ended ended,
        boolean terminating,
        boolean deletesFile,
        boolean started,
        ClusterState cluster,
        ClaimState claim,
        @Nullable JobView save,
        @Nullable JobView delete) {

    /** Whether the job that writes the file exists. Another application may have a job with its name. */
    boolean hasSave() {
        return save != null && save.ours();
    }

    /** The result of a backup. */
    public enum Ended {
        NOT_YET,
        SAVED,
        FAILED
    }

    /** The state of the cluster. */
    public enum ClusterState {
        MISSING,
        /** The resource cannot be read, so the image and the settings of a job are unknown. */
        UNREADABLE,
        /** The cluster has no quorum. */
        NOT_AVAILABLE,
        AVAILABLE
    }

    /** The state of the volume claim. */
    public enum ClaimState {
        MISSING,
        DELETING,
        PRESENT
    }

    /**
     * A job of this backup.
     *
     * @param ours whether the job belongs to this resource, not to an earlier one with the same name
     * @param terminating whether the job is being deleted; Kubernetes deletes its pods first
     * @param text why the job does not progress, or why it failed
     * @param saved the file that the job wrote; null if unknown
     */
    public record JobView(
            Stage stage,
            boolean ours,
            boolean terminating,
            String text,
            @Nullable SavedFile saved) {

        /** The stage of a job. */
        public enum Stage {
            RUNNING,
            DONE,
            FAILED
        }
    }
}
