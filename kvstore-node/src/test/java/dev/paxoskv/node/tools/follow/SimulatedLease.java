package dev.paxoskv.node.tools.follow;

import static dev.paxoskv.node.tools.follow.CutoverSimulation.require;

/** One lease in both stores, and its owner, who relies on each confirmed renewal for a whole TTL. */
final class SimulatedLease {
    private static final int TTL = 8;

    private int now;
    private int ownedUntil = TTL;
    private int endInEtcd = TTL;
    private int endInCluster = TTL;

    void renewAtEtcd() {
        if (now <= endInEtcd) {
            endInEtcd = now + TTL;
            ownedUntil = endInEtcd;
        }
    }

    void renewAtCluster() {
        if (now <= endInCluster) {
            endInCluster = now + TTL;
            ownedUntil = endInCluster;
        }
    }

    /** etcd's new leader extends the lease, even if it is overdue. */
    void extendInEtcd() {
        endInEtcd = now + TTL;
    }

    /** Lets time pass. The arguments tell whether a store gives the lock to another client when the lease ends. */
    void tick(boolean etcdExpires, boolean clusterExpires) {
        if (!clusterExpires) {
            endInCluster = now + TTL;
        }
        now++;
        if (etcdExpires && now > endInEtcd) {
            require(now > ownedUntil, "etcd breaks a confirmed renewal");
            extendInEtcd(); // the lease of the next owner
        }
        require(now <= endInCluster || now > ownedUntil, "a lock has two owners");
    }
}
