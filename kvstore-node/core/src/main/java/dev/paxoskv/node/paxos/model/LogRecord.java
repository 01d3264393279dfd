package dev.paxoskv.node.paxos.model;

/**
 * A durable change of a member's Paxos state. Records become durable in the order in which the core creates them; later
 * records replace earlier ones.
 */
public sealed interface LogRecord {

    /**
     * The member promised to reject all ballots below this one.
     *
     * @param ballot the ballot; never below an earlier promise
     */
    record Promised(Ballot ballot) implements LogRecord {}

    /**
     * The member accepted an entry at a slot. Replaces the previous one.
     *
     * @param accepted the slot, the ballot and the value
     */
    record Accepted(AcceptedEntry accepted) implements LogRecord {}

    /**
     * The member learned from another one that this entry is chosen at this slot, and that all lower slots are chosen too.
     * Replaces the previous entry. The ballot is the one under which the other member has it.
     *
     * @param chosen the slot, the ballot and the value
     */
    record Learned(AcceptedEntry chosen) implements LogRecord {}

    /**
     * All slots up to this one are chosen, and the log has their values. Written together with other records, because losing
     * the latest one only costs the time to learn it again.
     *
     * @param slot the last slot of the chosen prefix
     */
    record ChosenUpTo(long slot) implements LogRecord {}
}
