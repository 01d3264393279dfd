package dev.paxoskv.node.feature;

/**
 * The feature levels of a cluster. Each includes those before it. A member supports the levels up to its protocol version, so
 * a new level also raises that version. The numbers are stored and sent, and a released level never changes.
 */
public enum FeatureLevel {
    /** Keys, transactions and compaction. */
    BASE(1),
    /** Changes of the members. */
    MEMBERSHIP(2),
    /** A limit on the keys that a command examines. */
    EXAMINED_KEYS(3),
    /** Leases. */
    LEASES(4),
    /** Users and roles. */
    AUTH(5),
    /** Quotas. */
    QUOTA(6),
    /** Smaller stored replies of a session. */
    SMALL_REPLIES(7),
    /** Limits on the older revisions that a command reads, and on the values that it copies. */
    COMMAND_COST(8),
    /** Lease times that a former leader measured are ignored. */
    LEASE_TIME(9),
    /** A limit on the stored values that a command examines, and snapshots in the order of revisions. */
    EXAMINED_BYTES(10),
    /** Times of revisions. */
    STAMPS(11),
    /** Classes of requests. */
    CLASSES(12),
    /** Members that are added before they start, and advertised client URLs. */
    RESERVATIONS(13),
    /** Large requests, and messages in parts. */
    LARGE_REQUESTS(14),
    /** Following an etcd, and the demotion of voters. */
    FOLLOW(15),
    /** Copied users and roles, the record of what a cut-over saw, and the fence of a PaxosKV cluster. */
    MIGRATION(16),
    /** Client sessions, in which a retried write takes effect once. */
    CLIENT_SESSIONS(17);

    private final int number;

    FeatureLevel(int number) {
        this.number = number;
    }

    /** Returns the highest level that this build supports. */
    public static FeatureLevel newest() {
        FeatureLevel[] all = values();
        return all[all.length - 1];
    }

    /** Whether a cluster at this level has the feature. */
    public boolean isIn(int clusterLevel) {
        return clusterLevel >= number;
    }

    public int number() {
        return number;
    }
}
