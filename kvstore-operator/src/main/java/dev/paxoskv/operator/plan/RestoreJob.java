package dev.paxoskv.operator.plan;

/**
 * The job that writes a backup to the first member's volume.
 *
 * @param version the resource version; the job only starts if it is still the current one
 * @param text what delays the job, why it failed, or what it restored; empty if nothing is known
 */
public record RestoreJob(Stage stage, String version, String text) {

    /** The stages of the job. */
    public enum Stage {
        /** The job exists, but is suspended. */
        PREPARED,
        RUNNING,
        FAILED,
        DONE
    }
}
