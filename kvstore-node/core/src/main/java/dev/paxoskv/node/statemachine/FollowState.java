package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Evidence;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import dev.paxoskv.node.statemachine.command.FollowOperation.SetFollowState;
import dev.paxoskv.node.statemachine.command.ReplayRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a cluster stands in taking over from an etcd. Immutable.
 *
 * @param attempt the number of seals so far
 * @param finalRevision the last revision of the fenced etcd; 0 until this attempt has recorded it
 * @param source the cluster id of etcd; 0 until the first revisions arrive
 * @param authRevision the revision of etcd's users in the restored snapshot
 * @param report the reports so far, merged
 * @param comparedMillis when the last comparison was reported; 0 for never
 */
public record FollowState(
        Phase phase,
        long attempt,
        long finalRevision,
        long source,
        long authRevision,
        Report report,
        long comparedMillis,
        CutoverState cutover) {
    private static final Report NO_REPORT = new Report(0, 0, 0, List.of(), 0, "", 0);

    /** The state of a cluster that has never followed. */
    public static final FollowState NEVER = new FollowState(Phase.LIVE, 0, 0, 0, 0, NO_REPORT, 0, CutoverState.NONE);

    /** Returns the state after the restore of a snapshot of etcd. */
    public static FollowState following(long authRevision) {
        return new FollowState(Phase.FOLLOWING, 0, 0, 0, authRevision, NO_REPORT, 0, CutoverState.NONE);
    }

    public boolean isLive() {
        return phase == Phase.LIVE;
    }

    /** Whether etcd may have writes that this cluster lacks. */
    public boolean isCopying() {
        return !isLive() && finalRevision == 0;
    }

    /** Returns why the writes and renewals of clients are not served; null if they are. */
    public @Nullable ErrorCode rejection() {
        return switch (phase) {
            case LIVE -> null;
            case FOLLOWING -> ErrorCode.FOLLOWING;
            case SEALED -> ErrorCode.SEALED;
        };
    }

    public boolean hasFailed() {
        return !report.failure().isEmpty();
    }

    /** Returns the state after a step at a revision of the store; null if the step is not possible. */
    public @Nullable FollowState after(SetFollowState step, long revision, int featureLevel) {
        FollowState next = after(step, revision);
        return next != null && next.phase != phase && ReplayRules.remembersCutover(featureLevel)
                ? next.with(cutover.entering(next.phase))
                : next;
    }

    private @Nullable FollowState after(SetFollowState step, long revision) {
        if (isLive() || step.expected() != phase || step.attempt() != attempt) {
            return null;
        }
        if (phase == Phase.FOLLOWING) {
            return step.next() == Phase.SEALED && !hasFailed() ? in(Phase.SEALED, attempt + 1, 0) : null;
        }
        boolean knowsRecord = step.finalRevision() == finalRevision;
        return switch (step.next()) {
            case SEALED -> step.finalRevision() == revision && !hasFailed() ? in(phase, attempt, revision) : null;
            case LIVE ->
                knowsRecord && finalRevision != 0 && !cutover.disarmed()
                        ? in(Phase.LIVE, attempt, finalRevision)
                        : null;
            case FOLLOWING -> knowsRecord ? in(Phase.FOLLOWING, attempt, 0) : null;
        };
    }

    /** The same for revisions, whatever they contain. */
    @Nullable FollowState after(ApplyRevisions copy, long revision, int featureLevel) {
        boolean isExpected = copy.expected() == phase
                && copy.attempt() == attempt
                && (copy.revisions().isEmpty() || copy.expectedRevision() == revision);
        return isExpected && isCopying() && (source == 0 || source == copy.source())
                ? new FollowState(
                        phase,
                        attempt,
                        finalRevision,
                        copy.source(),
                        authRevision,
                        report,
                        comparedMillis,
                        ReplayRules.remembersCutover(featureLevel) ? cutover.with(copy) : cutover)
                : null;
    }

    /** The same for evidence, which counts only in its own attempt. */
    public @Nullable FollowState after(Evidence seen) {
        boolean isPossible = (!seen.disarmed() || phase != Phase.FOLLOWING) && (!seen.stopped() || isLive());
        return seen.attempt() == attempt && isPossible ? with(cutover.with(seen)) : null;
    }

    private FollowState with(CutoverState next) {
        return new FollowState(phase, attempt, finalRevision, source, authRevision, report, comparedMillis, next);
    }

    /** Merges a report. A follower that starts again must not make the cluster forget anything. */
    public FollowState with(Report next) {
        boolean compared = next.comparedRevision() != 0;
        Report merged = new Report(
                next.millis(),
                next.sourceRevision(),
                next.lagMillis(),
                next.obstacles(),
                compared ? next.comparedRevision() : report.comparedRevision(),
                hasFailed() ? report.failure() : next.failure(),
                Math.max(report.sourceCompacted(), next.sourceCompacted()));
        return new FollowState(
                phase,
                attempt,
                finalRevision,
                source,
                authRevision,
                merged,
                compared ? next.millis() : comparedMillis,
                cutover);
    }

    /** Returns the state of a store whose revision was raised, so that it no longer continues that of etcd. */
    public FollowState withOwnRevision() {
        return isLive()
                ? this
                : with(new Report(report.millis(), 0, 0, List.of(), 0, "a recovery has raised the revision", 0));
    }

    private FollowState in(Phase next, long nextAttempt, long recorded) {
        return new FollowState(next, nextAttempt, recorded, source, authRevision, report, comparedMillis, cutover);
    }
}
