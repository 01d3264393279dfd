package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.CreateClaim;
import dev.paxoskv.operator.plan.Action.FinishRestore;
import dev.paxoskv.operator.plan.Action.PrepareRestore;
import dev.paxoskv.operator.plan.Action.RecordRestore;
import dev.paxoskv.operator.plan.Action.StartRestore;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.Trouble;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.ClaimView.Restoration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup into a new cluster, before any pod exists:
 * <ol>
 * <li>Creates the claim of ordinal 0.
 * <li>Records the claim and the id of the new cluster.
 * <li>Writes the backup to the claim with a job.
 * <li>Marks the claim as restored. Then the pod starts as a cluster with one member.
 * </ol>
 *
 * <p>A backup is only restored to a claim that was created for it, and only with the recorded id. It is never restored again
 * after the claim is marked or a member has run.
 *
 * <p>The job is created suspended, and started in a separate step. So a job that a paused operator creates too late never
 * starts, because no later reconciliation needs it.
 */
final class Restoring {

    private static final String CHOICES =
            ", which may have newer data than the backup. To continue with that data, create"
                    + " this resource again without spec.bootstrap. To restore the backup, use another name";

    private Restoring() {}

    /** Whether the restore has no claim yet. Existing claims may then be those of another cluster. */
    static boolean hasNotBegun(ClusterState now) {
        return now.intent().restores()
                && now.formingRecord() == null
                && now.memory().clusterId() == null;
    }

    static Optional<Action> restore(ClusterState now) {
        boolean ranBefore = now.memory().clusterId() != null || now.memory().recovery() != null;
        if (!now.intent().restores() || ranBefore) {
            return Optional.empty();
        }
        return switch (now.formingRecord()) {
            case null -> Optional.of(begin(now));
            case BootstrapRecord _ -> Optional.empty();
            case RestoreRecord recorded ->
                now.set() == null && !now.isFormed() ? proceed(now, recorded) : Optional.empty();
        };
    }

    private static Action begin(ClusterState now) {
        Optional<Action> rejection = rejection(now);
        if (rejection.isPresent()) {
            return rejection.get();
        }
        return now.claim(0)
                .<Action>map(claim -> claim.deleting()
                        ? new Wait(Why.RESTORING, "waiting until the claim of an earlier attempt is deleted")
                        : new RecordRestore(claim.uid()))
                .orElseGet(() -> new CreateClaim(0));
    }

    /** Rejects a restore that might overwrite data. */
    private static Optional<Action> rejection(ClusterState now) {
        if (now.intent().frozen()) {
            return Lifecycle.frozen(now);
        }
        if (now.set() != null || !now.pods().isEmpty() || now.isFormed()) {
            return Optional.of(new Stop(
                    Trouble.RESTORE_REJECTED, "there are pods of an earlier cluster with this name" + CHOICES));
        }
        return now.claims().stream()
                .filter(claim -> claim.ordinal() != 0 || claim.restoration() != Restoration.PREPARED)
                .findFirst()
                .map(claim -> new Stop(
                        Trouble.RESTORE_REJECTED,
                        "the volume of " + now.name(claim.ordinal()) + " belongs to an earlier cluster with this name"
                                + CHOICES));
    }

    /** Other claims are created only after the first member has started. So if there are any, the restore was completed. */
    private static Optional<Action> proceed(ClusterState now, RestoreRecord recorded) {
        if (now.topClaim() > 0) {
            return Optional.empty();
        }
        ClaimView claim = now.claim(0)
                .filter(found -> found.uid().equals(recorded.claimUid()))
                .orElse(null);
        if (claim != null && claim.restoration() == Restoration.RESTORED) {
            return Optional.empty();
        }
        if (claim == null || claim.deleting()) {
            return Optional.of(new Stop(
                    Trouble.DISK_LOST,
                    "the claim for the backup was deleted during the restore: delete this resource,"
                            + " and create it again"));
        }
        if (waitsForPreviousClass(now, claim)) {
            return Optional.of(new Stop(
                    Trouble.STORAGE_CLASS,
                    "the claim of the restore still waits for a volume of the previous storage class: delete this resource,"
                            + " which has no data yet, and create it again"));
        }
        return now.pods().isEmpty()
                ? Optional.of(
                        work(now.restoreJob(), claim, recorded, now.intent().deleteClaims()))
                : ClusterState.waitFor(Why.RESTORING, "waiting until the pods with this name have stopped");
    }

    /** The recorded claim cannot be replaced. Some classes provide its volume only after the job has started. */
    private static boolean waitsForPreviousClass(ClusterState now, ClaimView claim) {
        RestoreJob job = now.restoreJob();
        return job != null
                && job.stage() == RestoreJob.Stage.RUNNING
                && claim.size().blank()
                && claim.storageClass().isSuperseded(now.intent().storageClass());
    }

    private static Action work(@Nullable RestoreJob job, ClaimView claim, RestoreRecord recorded, boolean owned) {
        if (job == null) {
            return new PrepareRestore(recorded.clusterId());
        }
        return switch (job.stage()) {
            case PREPARED -> new StartRestore(job.version());
            case RUNNING ->
                new Wait(Why.RESTORING, "restoring the backup" + (job.text().isEmpty() ? "" : ": ") + job.text());
            case FAILED ->
                new Stop(
                        Trouble.RESTORE_FAILED,
                        "cannot restore the backup: " + job.text()
                                + "; delete the job of the restore to try again;"
                                + " if the location of the backup is wrong, delete this resource and create it again");
            case DONE ->
                new FinishRestore(
                        claim.ordinal(), claim.uid(), claim.version(), recorded.clusterId(), owned, job.text());
        };
    }
}
