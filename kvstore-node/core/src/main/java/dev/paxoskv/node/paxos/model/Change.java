package dev.paxoskv.node.paxos.model;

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
     * Promotes a learner that has caught up to a voter.
     *
     * @param member the learner
     */
    record Promote(MemberId member) implements Change {}

    /**
     * Removes a member permanently: its id is never used again.
     *
     * @param member the member
     */
    record Remove(MemberId member) implements Change {}

    /**
     * Changes the name or the addresses of a member.
     *
     * @param member the member with the new details; its role does not change
     */
    record Update(Member member) implements Change {}

    /**
     * Raises the cluster's feature level, once all members support it.
     *
     * @param level the new level
     */
    record RaiseFeatures(int level) implements Change {}
}
