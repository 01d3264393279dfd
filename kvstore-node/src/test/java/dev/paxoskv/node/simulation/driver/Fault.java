package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.data.storage.mvstore.SimulatedVolume.Request;
import dev.paxoskv.node.simulation.SeededRandom;

/** The faults of a host, and how each one ends. */
enum Fault {
    /** The process dies. Its writes stay in the page cache. */
    KILL {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.kill();
        }
    },
    /** The machine loses its power and all data that was not synced. */
    POWER_LOSS {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.disk().duringNextSync(host::losePower);
        }
    },
    /** All machines lose their power at once. */
    POWER_LOSS_OF_ALL {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.disk().duringNextSync(() -> cluster.hosts().forEach(Host::losePower));
        }

        @Override
        void end(Cluster cluster, Host host) {
            host.heal();
            cluster.hosts().forEach(Host::start);
        }
    },
    /** The node shuts down normally. */
    STOP {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.stop();
        }
    },
    /** The process gets no CPU time. */
    PAUSE {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.pause();
        }
    },
    /** No request to the disk returns. */
    DISK_HANGS {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.disk().hang();
        }
    },
    /** Syncs are slow. */
    DISK_IS_SLOW {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.disk().slow(dice.skewed(10_000_000L, 2_000_000_000L));
        }
    },
    /** The volume is almost full. */
    DISK_IS_FULL {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.fill(dice.between(0L, 100_000L));
        }
    },
    /** Reads from the disk fail. */
    READS_FAIL {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.disk().fail(Request.READ);
        }
    },
    /** Writes to the disk fail. */
    WRITES_FAIL {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.disk().fail(Request.WRITE);
        }
    },
    /** Syncs fail, and the page cache treats the unwritten data as clean. */
    SYNCS_FAIL {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            host.disk().fail(Request.SYNC);
        }
    },
    /** Some links of the host are cut, each direction separately. */
    LINKS_CUT {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            for (Link link : cluster.linksOf(host)) {
                if (dice.chance(0.5)) {
                    link.cut();
                }
            }
        }
    },
    /** All links of the host are cut. */
    PARTITION {
        @Override
        void begin(Cluster cluster, Host host, SeededRandom dice) {
            cluster.linksOf(host).forEach(Link::cut);
        }
    };

    abstract void begin(Cluster cluster, Host host, SeededRandom dice);

    /** Ends all faults of this host. */
    void end(Cluster cluster, Host host) {
        host.heal();
    }
}
