package dev.paxoskv.node.data.recovery;

/** How a new cluster continues the state from which it is created. */
public enum Continuation {
    /** It accepts writes. */
    LIVE,
    /** It accepts writes, and begins without leases and their keys. */
    LIVE_WITHOUT_LEASES,
    /** A state of etcd starts to follow it, and one of PaxosKV keeps its phase and its fence. */
    FOLLOWING
}
