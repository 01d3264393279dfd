package dev.paxoskv.operator.archive;

import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.operator.api.v1alpha1.ArchiveStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of the archive of a cluster.
 *
 * @param text the message of the condition; it names no current time, because each change of it writes the status
 * @param window the last known window; null if none is known
 * @param verification null if none is scheduled
 */
public record ArchiveState(
        Reason reason,
        String text,
        @Nullable ArchiveStatus window,
        @Nullable Verification verification) {

    /** The type of the condition. */
    public static final String CONDITION = "Archived";

    /** The age up to which the latest restorable point counts as current. It covers a restart of the archiver. */
    static final Duration TOLERATED = Duration.ofMinutes(2);

    private static final int LONGEST_ERROR = 500;

    ArchiveState(Reason reason, String text, @Nullable ArchiveStatus window) {
        this(reason, text, window, null);
    }

    ArchiveState with(@Nullable Verification result) {
        return new ArchiveState(reason, text, window, result);
    }

    /** Adds a problem of the pods to what an archiver reports. */
    ArchiveState despite(String problem) {
        return new ArchiveState(
                reason.isArchived() ? Reason.UpToDateWithErrors : reason, text + "; " + problem, window);
    }

    /** The reasons of the condition. */
    public enum Reason {
        UpToDate,
        UpToDateWithGaps,
        UpToDateWithErrors,
        ArchiverStarting,
        Hibernating,
        ArchiveBehind,
        ArchiverDown,
        ArchiverRejected;

        /** Whether recent writes can be restored. */
        public boolean isArchived() {
            return this == UpToDate || this == UpToDateWithGaps || this == UpToDateWithErrors;
        }

        /** Whether the operator waits for no change. */
        public boolean isSettled() {
            return isArchived() || this == Hibernating;
        }

        /** Whether a user should look at it. */
        public boolean isProblem() {
            return this != UpToDate && this != ArchiverStarting && this != Hibernating;
        }
    }

    /**
     * Judges the report of an archiver.
     *
     * @param clusterId the current id of the cluster
     * @param known the last known window at this location
     */
    static ArchiveState of(
            ArchiverStatus report, String location, String clusterId, @Nullable ArchiveStatus known, Instant now) {
        String error = report.error() == null ? "" : ": " + cut(report.error());
        if (report.clusterId() == null || report.earliestTime() == null || report.latestTime() == null) {
            return error.isEmpty()
                    ? new ArchiveState(Reason.ArchiverStarting, "the archiver has no restorable point yet", known)
                    : new ArchiveState(Reason.ArchiveBehind, "the archiver fails" + error, known);
        }
        // the times are not rounded, so that users can copy them to a restore
        ArchiveStatus status = new ArchiveStatus(
                location,
                report.clusterId(),
                report.earliestTime().toString(),
                report.latestTime().toString(),
                report.gaps(),
                report.bytes());
        if (!report.clusterId().equals(clusterId)) {
            return new ArchiveState(
                    Reason.ArchiveBehind,
                    "the archiver still follows the earlier cluster " + report.clusterId() + error,
                    status);
        }
        if (report.latestTime().plus(TOLERATED).isBefore(now)) {
            return new ArchiveState(
                    Reason.ArchiveBehind,
                    "the latest restorable point is more than " + TOLERATED.toMinutes() + " minutes old" + error,
                    status);
        }
        String text = "the archive in " + location + " is up to date";
        if (!error.isEmpty()) {
            return new ArchiveState(Reason.UpToDateWithErrors, text + ", but the archiver fails" + error, status);
        }
        return report.gaps() == 0
                ? new ArchiveState(Reason.UpToDate, text, status)
                : new ArchiveState(
                        Reason.UpToDateWithGaps,
                        text + ", but cannot restore some earlier periods: paxoskv archive status lists them",
                        status);
    }

    /** The part of a window whose change is worth a write of the status. */
    public static ArchiveStatus withoutProgress(ArchiveStatus window) {
        return new ArchiveStatus(
                window.location(),
                window.clusterId(),
                window.earliestTime(),
                Instant.parse(window.latestTime())
                        .truncatedTo(ChronoUnit.MINUTES)
                        .toString(),
                window.gaps(),
                0);
    }

    private static String cut(String text) {
        return text.length() <= LONGEST_ERROR ? text : text.substring(0, LONGEST_ERROR) + "...";
    }
}
