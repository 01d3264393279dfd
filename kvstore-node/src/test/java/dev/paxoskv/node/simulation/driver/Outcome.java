package dev.paxoskv.node.simulation.driver;

import java.util.List;
import java.util.Map;

/**
 * The result of one run. The simulated classes and the tests share this class, so it only uses types of the JDK.
 *
 * @param seed the seed
 * @param oracle the short name of the oracle that found a violation; empty for none
 * @param violation the violation with its stack trace; empty for none
 * @param hash a hash of the trace, equal for identical runs
 * @param steps the number of steps of all threads
 * @param calls the number of client requests
 * @param undecided the number of keys whose histories exceeded the budget of the checker
 * @param installs the number of installed snapshots
 * @param faults the number of faults
 * @param recoveryMillis the simulated time until writes succeeded again
 * @param events how often other things happened, by name
 * @param notes the trace, if it was requested
 */
public record Outcome(
        long seed,
        String oracle,
        String violation,
        long hash,
        long steps,
        long calls,
        long undecided,
        long installs,
        long faults,
        long recoveryMillis,
        Map<String, Long> events,
        List<String> notes) {}
