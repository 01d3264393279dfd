package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.simulation.clients.Administrator;
import dev.paxoskv.node.simulation.clients.Clients;
import dev.paxoskv.node.simulation.clients.Newcomers;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.clients.RetryingClient;
import dev.paxoskv.node.simulation.faults.Fault;
import dev.paxoskv.node.simulation.faults.FaultInjector;
import dev.paxoskv.node.simulation.faults.Losses;
import dev.paxoskv.node.simulation.faults.Survivors;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One run of a seed. In the first phase, a cluster has faults while all oracles check it. In the second phase, a
 * majority has no faults, and all other nodes are dead, cut off or have a hung disk. This majority must converge in a
 * limited number of ticks.
 */
public final class Simulation {
    /** The time limit for a majority without faults to serve all clients again, in ticks. */
    static final int CONVERGENCE_TICKS = 600;

    /** The minimum number of slots that a member catches up in a tick: a page may have only one entry. */
    static final int CATCH_UP = 2;

    /** After that, the leader must not change for this many ticks. */
    static final int STABLE_TICKS = 100;

    /** A leader with a hung disk gets at most this number of extra election timeouts. */
    private static final int HUNG_LEADER_TIMEOUTS = 64;

    private static final int CHECK_EVERY = 5;

    private final long seed;
    private final Plan plan;
    private final List<Fault> faults;
    private final World world;
    private final FaultInjector injector;
    private final Clients clients;
    private final Losses losses;
    private final Administrator administrator;
    private final SeededRandom dice;
    private @Nullable Newcomers newcomers;
    private int convergenceTicks;

    /**
     * The result of a run.
     *
     * @param seed the seed
     * @param hash the hash of its trace, if it was computed
     * @param events the number of events
     * @param chosenSlots the number of chosen slots
     * @param calls the number of client requests
     * @param convergenceTicks the time that the second phase took to converge
     * @param violation the violation that an oracle found; null if there is none
     * @param faults the faults of the run
     * @param lines the trace, if it was kept
     */
    public record Result(
            long seed,
            long hash,
            long events,
            long chosenSlots,
            int calls,
            int convergenceTicks,
            long undecided,
            @Nullable Violation violation,
            List<Fault> faults,
            List<String> lines) {}

    private Simulation(long seed, @Nullable List<Fault> chosenFaults, int keptLines, Tamper.Factory tampers) {
        this.seed = seed;
        SeededRandom seeded = new SeededRandom(seed);
        plan = Plan.draw(seeded.split());
        List<Fault> drawn = FaultInjector.draw(seeded.split(), plan);
        faults = chosenFaults == null ? drawn : chosenFaults;
        Members cast = Members.draw(seeded.split(), plan.nodes(), plan.alpha(), plan.featureLevel());
        world = new World(cast, plan.tuning(), seeded.split(), keptLines, tampers);
        world.drawStamping(seed);
        world.conditions().draw();
        clients = new Clients(world, seeded.split(), plan);
        losses = new Losses(world);
        administrator = new Administrator(world, seeded.split(), plan, losses);
        injector = new FaultInjector(world, clients, administrator, losses);
        dice = seeded.split();
    }

    /** Runs a seed. */
    public static Result run(long seed) {
        return run(seed, Tamper.Factory.NONE);
    }

    /** Runs a seed and computes the hash of its trace. */
    static Result runHashed(long seed) {
        return new Simulation(seed, null, 0, Tamper.Factory.NONE).run();
    }

    /** Runs a seed and keeps the trace. */
    public static Result runTraced(long seed) {
        return new Simulation(seed, null, Integer.MAX_VALUE, Tamper.Factory.NONE).run();
    }

    /** Runs a seed with a defect in every node. */
    public static Result run(long seed, Tamper.Factory tampers) {
        return new Simulation(seed, null, Trace.COUNT, tampers).run();
    }

    /** A run with {@link Newcomers}, and how often each thing happened to them. */
    record WithClaims(Result result, Map<Newcomers.Event, Integer> events) {}

    /** Runs a seed in which members are also added before they start. */
    static WithClaims runWithClaims(long seed, int keptLines) {
        Simulation simulation = new Simulation(seed, null, keptLines, Tamper.Factory.NONE);
        Newcomers added = simulation.startNewcomers();
        return new WithClaims(simulation.run(), added.events());
    }

    private Newcomers startNewcomers() {
        Newcomers added = new Newcomers(world, dice.split(), losses);
        newcomers = added;
        added.start();
        return added;
    }

    /** A run, and the number of its successful demotions. */
    record WithDemotions(Result result, int demotions) {}

    /** Runs a seed in which voters also become learners. Every third one has members that promote themselves. */
    static WithDemotions runWithDemotions(long seed, int keptLines) {
        Simulation simulation = new Simulation(seed, null, keptLines, Tamper.Factory.NONE);
        simulation.administrator.alsoDemote();
        if (seed % 3 == 0) {
            simulation.startNewcomers();
        }
        return new WithDemotions(simulation.run(), simulation.administrator.demotions());
    }

    /**
     * Runs a seed with a {@link RetryingClient}, and returns how many of its retries got a stored result.
     *
     * @throws Violation if an oracle finds one
     */
    static int runWithRetries(long seed) {
        Simulation simulation = new Simulation(seed, null, Trace.COUNT, Tamper.Factory.NONE);
        RetryingClient client =
                new RetryingClient(simulation.world, simulation.dice.split(), simulation.plan.deadlineTicks());
        simulation.world.after(1, client::run);
        simulation.world.after(simulation.plan.faultTicks() * World.TICK, client::stop);
        Violation violation = simulation.run().violation();
        if (violation != null) {
            throw violation;
        }
        client.check();
        return client.repeated();
    }

    /** The log of a run, and the hash of the whole state after each of its slots. */
    record Applied(Genesis genesis, List<Entry> entries, List<Long> stateHashes, Operations operations) {}

    /** Runs a seed, which must hold, and returns what its members applied. */
    static Applied runForItsLog(long seed) {
        Simulation simulation = new Simulation(seed, null, Trace.COUNT, Tamper.Factory.NONE);
        World world = simulation.world;
        List<Long> stateHashes = world.oracles().apply().keepStateHashes();
        Violation violation = simulation.run().violation();
        if (violation != null) {
            throw violation;
        }
        return new Applied(world.cast().genesis(), world.oracles().apply().entries(), stateHashes, world.operations());
    }

    /** Runs a seed with other faults than its own. */
    static Result run(long seed, List<Fault> faults, Tamper.Factory tampers) {
        return new Simulation(seed, faults, Trace.COUNT, tampers).run();
    }

    private Result run() {
        Violation violation = null;
        world.trace().event("", "seed " + seed + " " + plan);
        try {
            startMembers();
            clients.start();
            administrator.start();
            injector.plan(faults);
            world.runTicks(plan.faultTicks());
            converge();
            world.oracles().finish();
        } catch (Violation seen) {
            violation = seen;
            world.trace().event("", "VIOLATION " + seen.getMessage());
        }
        return new Result(
                seed,
                world.trace().hash(),
                world.trace().events(),
                world.oracles().agreement().chosenPrefix(),
                world.oracles().history().calls().size(),
                convergenceTicks,
                world.oracles().history().undecided(),
                violation,
                faults,
                world.trace().lines());
    }

    /** Starts the members, some of them only during the run. */
    private void startMembers() {
        for (Node node : List.copyOf(world.nodes())) {
            if (((plan.latecomers() >> node.index()) & 1) == 0) {
                node.start();
            } else {
                world.after(dice.between(1L, plan.faultTicks() - 1L) * World.TICK, node::start);
            }
        }
    }

    /** Runs the second phase. */
    private void converge() {
        clients.stop();
        administrator.stop();
        injector.stop();
        if (newcomers != null) {
            newcomers.stop();
        }
        Survivors survivors = heal();
        // half of the runs start with reads: a write repairs many things that a read must not depend on
        if (dice.chance(0.5)) {
            converge(
                    survivors,
                    survivors.nodes().stream().map(clients::readProbe).toList());
        }
        converge(survivors, survivors.nodes().stream().map(clients::writeProbe).toList());
        converge(survivors, survivors.nodes().stream().map(clients::readProbe).toList());
        staysStable(survivors);
    }

    private void converge(Survivors survivors, List<Clients.Probe> probes) {
        long allowed = CONVERGENCE_TICKS + survivors.maxLag() / CATCH_UP;
        for (int ticks = 0; ticks < allowed; ticks += CHECK_EVERY) {
            world.runTicks(CHECK_EVERY);
            boolean served = probes.stream().allMatch(probe -> probe.succeeded() || !survivors.serves(probe.node()));
            if (served && survivors.areConverged()) {
                convergenceTicks = Math.max(convergenceTicks, ticks + CHECK_EVERY);
                return;
            }
        }
        throw new Violation(
                "liveness",
                "after " + allowed + " ticks without faults among " + survivors.names() + ": "
                        + survivors.state(probes));
    }

    /** Checks that the leader does not change, and that it is a node without faults. */
    private void staysStable(Survivors survivors) {
        long patience = patienceWithLeader();
        for (int i = 0; i < patience && survivors.nodes().stream().noneMatch(Node::leads); i++) {
            long slowest = slowestWriteOfLeader();
            world.runTicks(1);
            if (slowestWriteOfLeader() > slowest) {
                // a write from before the hang has ended, and the leader measures the next one against it
                patience = Math.max(patience, i + 1 + patienceWithLeader());
            }
        }
        world.runTicks(4L * plan.tuning().missedRounds() * plan.tuning().heartbeatTicks());
        int before = survivors.leadershipChanges();
        world.runTicks(STABLE_TICKS);
        int changes = survivors.leadershipChanges() - before;
        Violation.require(
                changes == 0,
                "stable leadership",
                () -> changes + " changes of leadership in " + STABLE_TICKS + " ticks without faults");
        Violation.require(
                survivors.nodes().stream().anyMatch(Node::leads),
                "stable leadership",
                () -> "a member with a hung disk leads, although others can write");
    }

    /**
     * The extra ticks that a leader may need to conclude that its disk hangs. Its pending write may take three times as long as
     * its slowest earlier one, or as the survivors have needed to serve clients without it.
     */
    private long patienceWithLeader() {
        long patience = 0;
        for (Node node : world.nodes()) {
            NodeProcess process = node.process();
            if (process != null && node.leads()) {
                long pending = process.pendingWrite();
                patience = Math.max(patience, 3 * Math.max(process.slowestWrite(), pending) - pending);
            }
        }
        return Math.min(patience, (long) HUNG_LEADER_TIMEOUTS * plan.tuning().electionTicks());
    }

    private long slowestWriteOfLeader() {
        long slowest = 0;
        for (Node node : world.nodes()) {
            NodeProcess process = node.process();
            if (process != null && node.leads()) {
                slowest = Math.max(slowest, process.slowestWrite());
            }
        }
        return slowest;
    }

    /** Picks the nodes that continue without faults, and excludes all others. */
    private Survivors heal() {
        Survivors survivors = new Survivors(world, losses, dice);
        world.conditions().calm();
        world.network().connectAll();
        world.trace().event("", "only " + survivors.names() + " continue without faults");
        for (Node node : world.nodes()) {
            if (survivors.contains(node)) {
                revive(node);
            } else {
                exclude(node, survivors);
            }
        }
        return survivors;
    }

    private void revive(Node node) {
        node.disk().repair();
        node.ticking(true);
        world.network().forceVersion(node.index(), 0);
        NodeProcess process = node.process();
        if (process != null && process.isPaused()) {
            process.pause(false);
        }
        node.start();
    }

    /** Kills the node, makes its disk hang while it continues to communicate, or cuts it off. */
    private void exclude(Node node, Survivors survivors) {
        int how = dice.between(0, 2);
        if (how == 0) {
            node.crash();
            return;
        }
        if (how == 1 && node.isIntact()) {
            revive(node);
            node.disk().hang(true);
            survivors.hangs(node);
            return;
        }
        for (int other = 0; other < world.cast().size(); other++) {
            if (other != node.index()) {
                world.network().cut(node.index(), other);
                world.network().cut(other, node.index());
            }
        }
    }
}
