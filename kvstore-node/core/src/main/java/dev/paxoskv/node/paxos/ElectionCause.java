package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;

/**
 * Why a ballot replaced the previous one, as one node saw it.
 *
 * @param ballot the new ballot
 * @param former the owner of the previous ballot
 * @param reason what happened
 * @param ticks how long the former leader had been silent, unless the reason names another time. Includes dropped ticks
 */
public record ElectionCause(Ballot ballot, MemberId former, Reason reason, long ticks) {
    /** The cause before the first ballot. */
    public static final ElectionCause NONE = new ElectionCause(Ballot.ZERO, MemberId.NONE, Reason.START, 0);

    /** What ended the previous ballot. */
    public enum Reason {
        /** This node has followed no ballot since its start. */
        START,
        /** The leader did not respond in time. */
        SILENCE,
        /** The leader's host refused connections. */
        PROCESS_ENDED,
        /** The leader or candidate reported that it does not serve. */
        STEPPED_DOWN,
        /** The leader told its successor to start. */
        TRANSFER,
        /** Another member started a ballot, although this node saw no fault. */
        UNSEEN,
        /** This node did not run for the given time. */
        OWN_PAUSE,
        /** This node had no quorum for the given time. */
        OWN_QUORUM_LOST,
        /** This node gave up its ballot because its disk was slow or hung. */
        OWN_DISK,
        /** This node gave up its ballot because another voter reached a majority much faster. */
        OWN_LINKS,
        /** A member had promised a ballot above the one of this node. */
        PREEMPTED,
        /** Phase 1 of this node did not complete in time. */
        PHASE_ONE_TIMEOUT
    }
}
