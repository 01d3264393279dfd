package dev.paxoskv.node.tools.follow;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** The state of etcd and its clients in a {@link CutoverSimulation}. */
final class SimulatedEtcd {
    record Data(long revision, long leases) {}

    /** Where the owner of the lease is. */
    enum Client {
        STREAMS_FROM_ETCD,
        /** It renews with short calls, between which the metrics show nothing. */
        POLLS_ETCD,
        MOVED
    }

    final Set<Long> alarms = new TreeSet<>();
    final SimulatedLease lease = new SimulatedLease();
    Data data = new Data(1, 0);
    Client client = Client.STREAMS_FROM_ETCD;
    boolean runs = true;
    boolean addressLeadsToCluster;

    /** Whether somebody has disarmed etcd during a switch, and no command has told the cluster yet. */
    boolean hasUnreportedWrite;

    boolean acceptsWrites() {
        return runs && alarms.isEmpty();
    }

    void write(boolean isKey) {
        if (acceptsWrites()) {
            data = isKey ? new Data(data.revision() + 1, data.leases()) : new Data(data.revision(), data.leases() + 1);
        }
    }

    /** Disarms etcd for good, or for one write. */
    void meddle(boolean forGood) {
        if (forGood) {
            alarms.clear();
        } else {
            data = new Data(data.revision() + 1, data.leases());
        }
    }

    void stop() {
        runs = false;
    }

    /** A switch may miss the client or its address, but it undoes nothing. */
    void switchClients(SplittableRandom random) {
        addressLeadsToCluster |= random.nextInt(4) > 0;
        client = Collections.max(List.of(client, Client.values()[random.nextInt(3)]));
        if (random.nextInt(6) == 0) {
            stop();
        }
    }
}
