package dev.paxoskv.node.follow;

import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.etcd.SetFollowStateRequest;

/**
 * How far a cluster is on its way from following to live. No stage occurs twice, so a late request that expects an earlier
 * one changes nothing.
 *
 * @param attempt the number of cut-overs that have begun
 * @param finalRevision the last revision of the fenced etcd once the cluster has all of it, and 0 before
 */
public record Stage(FollowPhase phase, long attempt, long finalRevision) {
    public static Stage of(FollowStatus status) {
        return new Stage(status.getPhase(), status.getAttempt(), status.getFinalRevision());
    }

    Stage sealed() {
        return new Stage(FollowPhase.SEALED, attempt + 1, 0);
    }

    Stage completeAt(long revision) {
        return new Stage(FollowPhase.SEALED, attempt, revision);
    }

    Stage live() {
        return new Stage(FollowPhase.LIVE, attempt, finalRevision);
    }

    Stage aborted() {
        return new Stage(FollowPhase.FOLLOWING, attempt, 0);
    }

    SetFollowStateRequest requestFor(Stage next) {
        return SetFollowStateRequest.newBuilder()
                .setExpectedPhase(phase)
                .setExpectedAttempt(attempt)
                .setPhase(next.phase)
                .setFinalRevision(isComplete() ? finalRevision : next.finalRevision)
                .build();
    }

    public boolean isFollowing() {
        return phase == FollowPhase.FOLLOWING;
    }

    public boolean isLive() {
        return phase == FollowPhase.LIVE;
    }

    public boolean isComplete() {
        return finalRevision != 0;
    }

    /** Returns whether an attempt can never go live. That stays true, however old this stage is. */
    boolean hasAborted(long other) {
        return other < attempt || (other == attempt && isFollowing());
    }
}
