package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/**
 * Simulates three real nodes with one seed. First, faults of all kinds occur while clients read and write. Then two nodes
 * recover and the third keeps a fault: writes through both healthy nodes must succeed within a limited time. Finally, all
 * nodes must reach the same state, and the clients' history must be linearizable.
 */
public final class DriverRun implements BiFunction<Long, Boolean, Outcome> {
    /** The maximum time until writes through both healthy nodes succeed. */
    private static final long RECOVERY_NANOS = 3 * SECOND;

    /** The maximum time until the third node catches up. */
    private static final long CATCH_UP_NANOS = 60 * SECOND;

    /** Creates a run. */
    public DriverRun() {}

    @Override
    public Outcome apply(Long seed, Boolean traced) {
        List<String> notes = new ArrayList<>();
        SeededRandom dice = new SeededRandom(seed);
        Plan plan = Plan.of(dice.split());
        Scheduler scheduler = new Scheduler(new SplittableRandom(dice.any()), plan.preemption());
        Cluster cluster = new Cluster(scheduler, dice.split(), plan, 0, traced ? notes : null);
        Clients clients = new Clients(cluster, dice.split());
        String oracle = "";
        String seen = "";
        long recovery = 0;
        try {
            recovery = new Run(cluster, new Timeline(cluster), clients, dice.split()).run();
        } catch (Violation violation) {
            oracle = violation.oracle();
            seen = text(violation);
        }
        return new Outcome(
                seed,
                oracle,
                seen,
                scheduler.hash(),
                scheduler.steps(),
                clients.history().calls().size(),
                clients.history().undecided(),
                cluster.statistics().installs,
                plan.faults(),
                recovery / 1_000_000,
                Map.of(),
                notes);
    }

    static String text(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private record Run(Cluster cluster, Timeline timeline, Clients clients, SeededRandom dice) {

        /** Returns the time until writes succeeded again. */
        long run() {
            List<Host> hosts = cluster.hosts();
            cluster.linksOf(hosts.get(0)).forEach(Link::reset);
            cluster.link(hosts.get(1), hosts.get(2).id()).reset();
            cluster.link(hosts.get(2), hosts.get(1).id()).reset();
            hosts.forEach(Host::start);
            clients.start();
            timeline.runWithFaults(dice);
            long recovery = recover(dice.shuffled(hosts));
            catchUp();
            judge();
            return recovery;
        }

        /** Ends the faults at two hosts, starts a lasting fault at the third one, and requires that writes succeed. */
        private long recover(List<Host> hosts) {
            Host faulty = hosts.getLast();
            hosts.forEach(Host::heal);
            List<Fault> lasting = new ArrayList<>(List.of(Fault.values()));
            lasting.remove(Fault.POWER_LOSS_OF_ALL);
            Fault fault = dice.oneOf(lasting);
            cluster.note(faulty.index(), "lasting fault: " + fault);
            fault.begin(cluster, faulty, dice);
            long begun = cluster.scheduler().now();
            // A leader with one working link may keep leading. Clients of the node behind the cut link then wait.
            requireWrites(hosts.subList(0, 2), fault == Fault.LINKS_CUT ? 1 : 2, RECOVERY_NANOS);
            return cluster.scheduler().now() - begun;
        }

        /** Requires that writes succeed through this number of the hosts. */
        private void requireWrites(List<Host> through, int successes, long limit) {
            List<Host> done = new ArrayList<>();
            through.forEach(host -> clients.writeUntilDone(host, "probe", () -> done.add(host)));
            timeline.require(limit, () -> done.size() >= successes, "writes succeed again");
        }

        /** Heals the last host and requires that all nodes apply the same slots. */
        private void catchUp() {
            clients.stop();
            cluster.hosts().forEach(Host::heal);
            requireWrites(cluster.hosts(), Cluster.NODES, CATCH_UP_NANOS);
            timeline.require(CATCH_UP_NANOS, this::isQuiet, "all nodes apply the same slots");
        }

        private boolean isQuiet() {
            long applied = cluster.hosts().getFirst().appliedSlot();
            return cluster.hosts().stream().allMatch(host -> host.isUp() && host.appliedSlot() == applied);
        }

        private void judge() {
            Judge judge = new Judge(clients);
            cluster.hosts().forEach(host -> host.run(() -> judge.read(host)));
            timeline.require(10 * SECOND, judge::hasAll, "all nodes can be read");
            judge.check();
        }
    }
}
