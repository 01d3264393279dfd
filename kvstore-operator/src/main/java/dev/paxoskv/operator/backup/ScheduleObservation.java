package dev.paxoskv.operator.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of one schedule, from which the planner decides.
 *
 * @param since the latest scheduled time that the operator has handled
 * @param patience how late a backup may start; null for no limit
 * @param keepCount how many successful backups to keep; null for all
 * @param keepAge how long to keep successful backups; null for no limit
 * @param keepFailed how many failed backups to keep
 * @param backups the backups that the schedule created
 */
public record ScheduleObservation(
        Instant now,
        Instant since,
        boolean suspended,
        CronTimes times,
        @Nullable Duration patience,
        @Nullable Integer keepCount,
        @Nullable Duration keepAge,
        int keepFailed,
        List<BackupView> backups) {

    public ScheduleObservation {
        backups = List.copyOf(backups);
    }

    /**
     * A backup of the schedule.
     *
     * @param due the scheduled time
     * @param clusterId the cluster whose data it has; null if that is unknown
     * @param terminating whether the backup is being deleted
     */
    public record BackupView(
            String name,
            String uid,
            Instant due,
            State state,
            @Nullable String clusterId,
            boolean terminating) {

        /** The state of a backup. */
        public enum State {
            ACTIVE,
            SAVED,
            FAILED
        }
    }
}
