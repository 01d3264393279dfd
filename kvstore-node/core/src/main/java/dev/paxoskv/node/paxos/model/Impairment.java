package dev.paxoskv.node.paxos.model;

/** A lasting fault of a running member. Clients may not notice it, because they are sent elsewhere, so an operator must. */
public enum Impairment {
    /** It has a lasting obstacle with the cause {@link Obstacle.Cause#CUT_OFF}. */
    CUT_OFF,
    /** Its disk does not respond. It may still serve from memory. */
    HUNG_DISK,
    /** It has a lasting obstacle with the cause {@link Obstacle.Cause#STANDSTILL}. */
    STANDSTILL,
    /** Its link to the leader is down, so another member relays its requests. */
    RELAYED,
    /** It has had an obstacle with the cause {@link Obstacle.Cause#BAD_LINKS} for some time. */
    BAD_LINKS
}
