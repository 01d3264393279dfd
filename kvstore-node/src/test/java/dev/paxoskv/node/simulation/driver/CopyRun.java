package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.clients.Operations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/**
 * Simulates copied data directories. First, the faults of {@link DriverRun} must keep no member out. Then a copy of a member
 * starts at another address (even seeds), or the member is rolled back (odd seeds). The other two members take turns, so
 * that a write is lost if the copy votes.
 */
public final class CopyRun implements BiFunction<Long, Boolean, Outcome> {
    static final String LOST = "acknowledged write lost";

    private static final String KEY = "after the copy";
    private static final long PATIENCE = 60 * SECOND;

    /** The time that a copy gets to form a quorum. */
    private static final long CHANCE = 5 * SECOND;

    /** All histories are saved within this time. */
    private static final long SAVE = 2 * SECOND;

    /** Creates a run. */
    public CopyRun() {}

    @Override
    public Outcome apply(Long seed, Boolean traced) {
        List<String> notes = new ArrayList<>();
        SeededRandom dice = new SeededRandom(seed);
        Plan plan = Plan.of(dice.split());
        Scheduler scheduler = new Scheduler(new SplittableRandom(dice.any()), plan.preemption());
        Cluster cluster = new Cluster(scheduler, dice.split(), plan, 0, traced ? notes : null);
        Run run = new Run(cluster, dice);
        String oracle = "";
        String seen = "";
        try {
            run.ordinaryFaults();
            if (seed % 2 == 0) {
                run.copy();
            } else {
                run.rollback();
            }
        } catch (Violation violation) {
            oracle = violation.oracle();
            seen = DriverRun.text(violation);
        }
        return new Outcome(
                seed,
                oracle,
                seen,
                scheduler.hash(),
                scheduler.steps(),
                run.clients.history().calls().size(),
                0,
                cluster.statistics().installs,
                plan.faults(),
                0,
                Map.of(),
                notes);
    }

    private static final class Run {
        private final Cluster cluster;
        private final SeededRandom dice;
        private final Timeline timeline;
        private final Clients clients;
        private final IdentityGate gate;
        private final Host witness;
        private final Host absent;
        private final Host copied;
        private boolean acknowledged;

        Run(Cluster cluster, SeededRandom dice) {
            this.cluster = cluster;
            this.dice = dice;
            timeline = new Timeline(cluster);
            clients = new Clients(cluster, dice.split());
            gate = new IdentityGate(cluster, dice.split());
            List<Host> roles = dice.shuffled(cluster.hosts());
            witness = roles.get(0);
            absent = roles.get(1);
            copied = roles.get(2);
        }

        void ordinaryFaults() {
            cluster.observers().add(gate);
            for (Host host : cluster.hosts()) {
                cluster.linksOf(host).forEach(link -> link.guard(gate));
                host.start();
            }
            clients.start();
            timeline.runWithFaults(dice);
            clients.stop();
            cluster.hosts().forEach(Host::heal);
            cluster.hosts().forEach(host -> requireWrite(host, "probe"));
        }

        void copy() {
            absent.kill();
            copied.kill();
            IdentityGate.Directory original = gate.copy(copied);
            gate.restore(copied, gate.copy(copied), true);
            copied.start();
            clients.writeUntilDone(witness, KEY, () -> acknowledged = true);
            timeline.advance(CHANCE, () -> acknowledged);
            witness.kill();
            gate.restore(copied, original, false);
            copied.start();
            absent.start();
            requireRead(absent);
            witness.start();
            cluster.hosts().forEach(host -> requireWrite(host, "probe"));
        }

        void rollback() {
            absent.kill();
            IdentityGate.Directory old = gate.copy(copied);
            restartSometimes(copied);
            requireWrite(witness, KEY);
            acknowledged = true;
            gate.restore(copied, old, false);
            restartSometimes(witness);
            long before = gate.handshakes();
            copied.start();
            timeline.require(PATIENCE, () -> gate.handshakes() > before, "the copy meets the witness");
            witness.kill(); // before it can send the missing entries
            restartSometimes(copied);
            absent.start();
            var _ = read(absent, CHANCE);
            witness.start();
            requireRead(absent);
            Violation.require(gate.isRolledBack(copied), "rollback not detected", copied::state);
        }

        private void restartSometimes(Host host) {
            while (dice.chance(0.5)) {
                timeline.advance(SAVE, () -> false);
                host.losePower();
                host.start();
                timeline.require(PATIENCE, host::isUp, "the node restarts");
            }
        }

        private void requireWrite(Host host, String key) {
            boolean[] done = new boolean[1];
            clients.writeUntilDone(host, key, () -> done[0] = true);
            timeline.require(PATIENCE, () -> done[0], "a write through n" + host.index());
        }

        private void requireRead(Host host) {
            Violation.require(read(host, PATIENCE), "progress", host::state);
        }

        /** Returns whether a linearizable read succeeds in time. It must see the acknowledged write. */
        private boolean read(Host host, long limit) {
            boolean[] done = new boolean[1];
            for (long waited = 0; waited < limit && !done[0]; waited += SECOND) {
                host.run(() -> readOnce(host, () -> done[0] = true));
                timeline.advance(SECOND, () -> done[0]);
            }
            return done[0];
        }

        private void readOnce(Host host, Runnable done) {
            Replica replica = host.replica();
            boolean expected = acknowledged;
            if (replica != null) {
                var _ = replica.read(Consistency.LINEARIZABLE).thenAccept(view -> {
                    if (expected && view.get(Operations.bytes(KEY)) == null) {
                        cluster.violated(LOST, "n" + host.index() + " lacks the key");
                    }
                    done.run();
                });
            }
        }
    }
}
