package dev.paxoskv.node.simulation;

import dev.paxoskv.node.simulation.clients.AdminWorkload;
import dev.paxoskv.node.simulation.clients.Clients;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.ArrayList;
import java.util.List;

/**
 * A run without faults. Members change, leaders transfer their leadership, nodes stop normally, and logs are truncated,
 * while clients send requests. All oracles and {@code NoFaultOracle} check it: no call may fail.
 */
public final class PeacefulRun {
    private static final int FIRST_LEADER_TICKS = 100;
    private static final int LAST_TICKS = 1_000;

    private final long seed;
    private final Plan plan;
    private final World world;
    private final Clients clients;
    private final AdminWorkload steward;

    private PeacefulRun(long seed, int keptLines) {
        this(seed, keptLines, Tamper.Factory.NONE);
    }

    private PeacefulRun(long seed, int keptLines, Tamper.Factory tampers) {
        this.seed = seed;
        SeededRandom seeded = new SeededRandom(seed);
        plan = Plan.draw(seeded.split()).peaceful();
        Members cast = Members.draw(seeded.split(), plan.nodes(), plan.alpha(), plan.featureLevel());
        world = new World(cast, plan.tuning(), seeded.split(), keptLines, tampers);
        world.drawStamping(seed);
        world.conditions().calm();
        clients = new Clients(world, seeded.split(), plan);
        steward = new AdminWorkload(world, seeded.split());
    }

    /** Runs a seed. */
    static Simulation.Result run(long seed) {
        return new PeacefulRun(seed, Trace.COUNT).run();
    }

    static Simulation.Result run(long seed, Tamper.Factory tampers) {
        return new PeacefulRun(seed, Trace.COUNT, tampers).run();
    }

    /** Runs a seed and computes the hash of its trace. */
    static Simulation.Result runHashed(long seed) {
        return new PeacefulRun(seed, 0).run();
    }

    /** Runs a seed and keeps the trace. */
    static Simulation.Result runTraced(long seed) {
        return new PeacefulRun(seed, Integer.MAX_VALUE).run();
    }

    private Simulation.Result run() {
        Violation violation = null;
        world.trace().event("", "seed " + seed + " without faults " + plan);
        try {
            world.nodes().forEach(Node::start);
            waitFor(
                    FIRST_LEADER_TICKS,
                    "the first leader",
                    () -> Node.serving(world).size() == plan.nodes());
            world.oracles().peace().begin();
            clients.start();
            steward.start();
            world.runTicks(plan.faultTicks());
            clients.stop();
            steward.stop();
            waitFor(LAST_TICKS, "the end", this::isQuiet);
            world.oracles().finish();
        } catch (Violation seen) {
            violation = seen;
            world.trace().event("", "VIOLATION " + seen.getMessage());
        }
        return new Simulation.Result(
                seed,
                world.trace().hash(),
                world.trace().events(),
                world.oracles().agreement().chosenPrefix(),
                world.oracles().history().calls().size(),
                0,
                world.oracles().history().undecided(),
                violation,
                List.of(),
                world.trace().lines());
    }

    private interface Condition {
        boolean holds();
    }

    private void waitFor(int ticks, String what, Condition condition) {
        for (int i = 0; i < ticks && !condition.holds(); i++) {
            world.runTicks(1);
        }
        Violation.require(condition.holds(), "peace", () -> "after " + ticks + " ticks still waiting for " + what);
    }

    /** Whether no caller waits, no change is in progress, and every member has applied all that is chosen. */
    private boolean isQuiet() {
        List<Node> members = new ArrayList<>(world.nodes());
        members.removeIf(
                node -> world.oracles().membership().latest().member(node.id()).isEmpty());
        long chosen = world.oracles().agreement().chosenPrefix();
        return !steward.isBusy()
                && members.stream().allMatch(node -> node.serves() && node.appliedSlot() == chosen)
                && members.stream().allMatch(node -> node.requireProcess().waiting() == 0);
    }
}
