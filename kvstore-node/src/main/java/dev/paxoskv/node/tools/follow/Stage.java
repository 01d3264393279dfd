package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.etcd.SetFollowStateRequest;

/**
 * How far a cluster is on its way from following to live. No stage occurs twice, so a late request that expects an earlier
 * one changes nothing.
 *
 * @param attempt the number of cut-overs that have begun
 * @param finalRevision the last revision of the fenced etcd once the cluster has all of it, and 0 before
 * @param disarmed whether a command has seen that the fence of this attempt was broken
 * @param holdsLeases whether the cluster is live, and waits for the proof that etcd has stopped
 */
public record Stage(FollowPhase phase, long attempt, long finalRevision, boolean disarmed, boolean holdsLeases) {
    Stage(FollowPhase phase, long attempt, long finalRevision) {
        this(phase, attempt, finalRevision, false, false);
    }

    public static Stage of(FollowStatus status) {
        return new Stage(
                status.getPhase(),
                status.getAttempt(),
                status.getFinalRevision(),
                status.getDisarmed(),
                status.getHoldsLeases());
    }

    Stage sealed() {
        return new Stage(FollowPhase.SEALED, attempt + 1, 0);
    }

    Stage copiedUpTo(long revision) {
        return new Stage(FollowPhase.SEALED, attempt, revision);
    }

    Stage live() {
        return new Stage(FollowPhase.LIVE, attempt, finalRevision);
    }

    /** Returns the stage after the abort of this attempt. */
    public Stage aborted() {
        return new Stage(FollowPhase.FOLLOWING, attempt, 0);
    }

    SetFollowStateRequest requestFor(Stage next) {
        return SetFollowStateRequest.newBuilder()
                .setExpectedPhase(phase)
                .setExpectedAttempt(attempt)
                .setPhase(next.phase)
                .setFinalRevision(isCopied() ? finalRevision : next.finalRevision)
                .build();
    }

    public boolean isFollowing() {
        return phase == FollowPhase.FOLLOWING;
    }

    public boolean isLive() {
        return phase == FollowPhase.LIVE;
    }

    public boolean isCopied() {
        return finalRevision != 0;
    }

    /** Returns whether an attempt can never go live. That stays true, however old this stage is. */
    boolean hasAborted(long other) {
        return other < attempt || (other == attempt && isFollowing());
    }
}
