package dev.paxoskv.operator.archive;

import dev.paxoskv.operator.job.JobProgress;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.function.Function;

/** The result of the scheduled verification of an archive. */
public record Verification(Reason reason, String text) {

    /** The type of the condition. */
    public static final String CONDITION = "ArchiveVerified";

    /** The reasons of the condition. */
    public enum Reason {
        Verified,
        NotVerifiedYet,
        VerificationFailed,
        VerificationRejected
    }

    /** The status of the condition. */
    public String status() {
        return switch (reason) {
            case Verified -> "True";
            case NotVerifiedYet -> "Unknown";
            case VerificationFailed, VerificationRejected -> "False";
        };
    }

    /** The result of the latest job that has ended, and why a later one does not start. */
    static Verification of(List<Job> latestFirst, Function<Job, JobProgress> read) {
        String waiting = "";
        for (Job job : latestFirst) {
            JobProgress progress = read.apply(job);
            String name = "the job " + job.getMetadata().getName() + " of "
                    + job.getMetadata().getCreationTimestamp();
            if (progress.end() == JobProgress.End.DONE) {
                return new Verification(Reason.Verified, name + " replayed the archive and found no damage" + waiting);
            }
            if (progress.end() == JobProgress.End.FAILED) {
                return new Verification(
                        Reason.VerificationFailed,
                        name + " failed: " + progress.text().strip() + waiting);
            }
            if (!progress.text().isEmpty()) {
                waiting = "; " + name + " does not start: " + progress.text();
            }
        }
        return new Verification(Reason.NotVerifiedYet, "no verification of this archive has ended" + waiting);
    }
}
