package dev.paxoskv.node.paxos.model;

import java.util.List;

/**
 * A change of a cluster's configuration, as an administrator requests it. The leader turns it into the next
 * {@link Configuration}, or rejects it with a {@link ChangeOutcome}.
 */
public sealed interface Change {

    /**
     * Adds a member that receives the log but does not vote yet.
     *
     * @param member the member; it becomes a learner, regardless of its role
     */
    record AddLearner(Member member) implements Change {}

    /**
     * Adds a learner that has no data directory yet.
     *
     * @param id a new random id
     * @param peerAddress where its node will answer
     * @param asVoter whether it asks for its promotion by itself
     */
    record Reserve(MemberId id, String peerAddress, boolean asVoter) implements Change {
        /** The member that this adds. */
        public Member member() {
            Member.Reservation open = new Member.Reservation(MemberId.NONE, asVoter);
            return new Member(id, id.toString(), Member.Role.LEARNER, peerAddress, "", "", List.of(), open);
        }
    }

    /**
     * Gives a reserved member to an empty data directory, once and for good.
     *
     * @param member the reserved id and peer address, with the name and the client addresses of the node
     * @param directory the random id of the directory
     */
    record Claim(Member member, MemberId directory) implements Change {}

    /**
     * Promotes a learner that has caught up to a voter.
     *
     * @param member the learner
     */
    record Promote(MemberId member) implements Change {}

    /**
     * Makes a voter a learner.
     *
     * @param member the voter
     */
    record Demote(MemberId member) implements Change {}

    /**
     * Removes a member permanently: its id is never used again.
     *
     * @param member the member
     */
    record Remove(MemberId member) implements Change {}

    /**
     * Changes the name or the addresses of a member.
     *
     * @param member the member with the new details; its role and its directory do not change
     */
    record Update(Member member) implements Change {}

    /**
     * Raises the cluster's feature level, once all members support it.
     *
     * @param level the new level
     */
    record RaiseFeatures(int level) implements Change {}
}
