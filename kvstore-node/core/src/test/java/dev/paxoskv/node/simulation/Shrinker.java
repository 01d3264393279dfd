package dev.paxoskv.node.simulation;

import dev.paxoskv.node.simulation.faults.Fault;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.ArrayList;
import java.util.List;

/**
 * Reduces the faults of a failing run while it still fails in the same way: the delta debugging of Zeller and
 * Hildebrandt.
 */
final class Shrinker {
    private static final int MAX_RUNS = 200;

    private Shrinker() {}

    static List<Fault> shrink(long seed, List<Fault> faults, String oracle, Tamper.Factory tampers) {
        List<Fault> current = faults;
        int runs = 0;
        for (int size = Math.max(1, current.size() / 2); size >= 1; size = size == 1 ? 0 : size / 2) {
            for (int start = 0; start < current.size() && runs < MAX_RUNS; ) {
                List<Fault> fewer = new ArrayList<>(current.subList(0, start));
                fewer.addAll(current.subList(Math.min(current.size(), start + size), current.size()));
                runs++;
                if (failsInSameWay(seed, fewer, oracle, tampers)) {
                    current = fewer;
                } else {
                    start += size;
                }
            }
        }
        return current;
    }

    private static boolean failsInSameWay(long seed, List<Fault> faults, String oracle, Tamper.Factory tampers) {
        Violation violation = Simulation.run(seed, faults, tampers).violation();
        return violation != null && violation.oracle().equals(oracle);
    }
}
