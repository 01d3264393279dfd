package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.simulation.Violation;

/** Runs watchers without threads, for the simulator. */
public final class SteppedWatches {
    private SteppedWatches() {}

    /** Does a part of the work of watchers that were not started. */
    public static void step(Watches watches) {
        try {
            watches.round();
        } catch (Violation seen) {
            throw seen;
        } catch (AssertionError | RuntimeException broken) {
            Violation violation = new Violation(Violation.oracleFor(broken, "invariant of watches"), broken.toString());
            violation.addSuppressed(broken);
            throw violation;
        }
    }
}
