package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.server.replica.DetailCode;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.statemachine.command.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

/**
 * Simulates a fault in the middle of a snapshot that is so large that its receiver writes it in several checkpoints. The seed
 * selects the fault, and whether it hits the receiver or both other nodes. In the end, all nodes must have the same state.
 */
public final class TransferRun implements BiFunction<Long, Boolean, Outcome> {
    /** This many consecutive seeds try each fault on each side. */
    static final int CASES = 2 * Fault.values().length;

    private static final int VALUE_BYTES = 50_000;

    /** These truncate the logs, and make a snapshot of about 5 MB. A node makes a checkpoint for each MiB. */
    private static final int WRITES = 200;

    /** Creates a run. */
    public TransferRun() {}

    @Override
    public Outcome apply(Long seed, Boolean traced) {
        List<String> notes = new ArrayList<>();
        SeededRandom dice = new SeededRandom(seed);
        ReplicaOptions options = new ReplicaOptions(
                Tuning.defaults(),
                Duration.ofMillis(20),
                Limits.DEFAULT,
                Duration.ofSeconds(2),
                500_000,
                Duration.ofSeconds(1),
                new ReplicaOptions.Tail(10, 1 << 20),
                1 << 20);
        SpaceLimits space = new SpaceLimits(Long.MAX_VALUE, 1 << 20);
        Plan plan = new Plan(options, space, 0.01, SECOND / 500, SECOND / 1000, 1, 4, VALUE_BYTES, 2 * SECOND, 0, 1);
        Scheduler scheduler = new Scheduler(new SplittableRandom(dice.any()), plan.preemption());
        Cluster cluster = new Cluster(scheduler, dice.split(), plan, 0, traced ? notes : null);
        Clients clients = new Clients(cluster, dice.split());
        String oracle = "";
        String seen = "";
        int selected = Math.floorMod(seed, CASES);
        try {
            new Run(cluster, new Timeline(cluster), clients, dice.split())
                    .run(List.of(Fault.values()).get(selected / 2), selected % 2 == 0);
        } catch (Violation violation) {
            oracle = violation.oracle();
            seen = DriverRun.text(violation);
        }
        int calls = clients.history().calls().size();
        long installs = cluster.statistics().installs;
        return new Outcome(
                seed, oracle, seen, scheduler.hash(), scheduler.steps(), calls, 0, installs, 1, 0, Map.of(), notes);
    }

    private record Run(Cluster cluster, Timeline timeline, Clients clients, SeededRandom dice) {
        void run(Fault fault, boolean atReceiver) {
            cluster.hosts().forEach(host -> cluster.linksOf(host).forEach(Link::reset));
            cluster.hosts().forEach(Host::start);
            clients.start();
            cluster.hosts().forEach(this::write);
            Host receiver = dice.oneOf(
                    cluster.hosts().stream().filter(host -> !isLeader(host)).toList());
            List<Host> others =
                    cluster.hosts().stream().filter(host -> host != receiver).toList();
            fallBehind(receiver, others.getFirst());

            long bytes = dice.between(1L, 3_000_000L);
            timeline.require(20 * SECOND, () -> received(receiver) >= bytes, "a part of a snapshot arrives");
            List<Host> faulty = atReceiver ? List.of(receiver) : others;
            faulty.forEach(host -> fault.begin(cluster, host, dice));
            timeline.advance(dice.between(SECOND / 10, 4 * SECOND), () -> false);
            clients.stop();
            faulty.forEach(host -> fault.end(cluster, host));
            judge();
        }

        private void fallBehind(Host receiver, Host other) {
            cluster.linksOf(receiver).forEach(Link::cut);
            for (int i = 0; i < WRITES; i++) {
                write(other);
            }
            timeline.advance(2 * SECOND, () -> false);
            cluster.linksOf(receiver).forEach(Link::reset);
            receiver.heal();
            receiver.disk().slowCheckpoints(SECOND / 200); // so that the transfer lasts for many ticks
        }

        private void judge() {
            cluster.hosts().forEach(this::write);
            timeline.advance(3 * SECOND, () -> false);
            Judge judge = new Judge(clients);
            cluster.hosts().forEach(host -> host.run(() -> judge.read(host)));
            timeline.require(SECOND, judge::hasAll, "all nodes can be read");
            judge.check();
        }

        private void write(Host host) {
            AtomicBoolean done = new AtomicBoolean();
            clients.writeUntilDone(host, "probe" + dice.between(1, 20), () -> done.set(true));
            timeline.require(60 * SECOND, done::get, "a write succeeds through n" + host.index());
        }

        private static boolean isLeader(Host host) {
            Replica replica = host.replica();
            return replica != null && replica.status().role() == Role.LEADER;
        }

        private static long received(Host host) {
            Replica replica = host.replica();
            return replica != null && replica.status().detailCode() instanceof DetailCode.ReceivingSnapshot snapshot
                    ? snapshot.receivedBytes()
                    : 0;
        }
    }
}
