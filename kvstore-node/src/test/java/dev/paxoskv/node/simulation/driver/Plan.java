package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.statemachine.command.Limits;
import java.time.Duration;

/**
 * The sizes and times of one run. Small ones are likely, so checkpoints, truncated logs, full queues and snapshots occur
 * within seconds.
 *
 * @param replica the options of every node
 * @param space how much of its volume a node may use
 * @param preemption the probability that another thread runs first at a possible switch
 * @param diskNanos the maximum duration of a sync
 * @param networkNanos the usual maximum latency of a message
 * @param clients the number of clients
 * @param keys the number of keys that they use
 * @param valueBytes the size of the largest values
 * @param pauseNanos the maximum pause of a client between two requests
 * @param faultNanos the duration of the phase with faults
 * @param faults the number of faults in it
 */
record Plan(
        ReplicaOptions replica,
        SpaceLimits space,
        double preemption,
        long diskNanos,
        long networkNanos,
        int clients,
        int keys,
        int valueBytes,
        long pauseNanos,
        long faultNanos,
        int faults) {

    static Plan of(SeededRandom dice) {
        ReplicaOptions replica = new ReplicaOptions(
                Tuning.defaults(),
                Duration.ofMillis(20),
                Limits.DEFAULT,
                Duration.ofSeconds(2),
                dice.skewed(4_000, 200_000),
                Duration.ofMillis(dice.skewed(100, 5_000)),
                new ReplicaOptions.Tail(dice.skewed(1, 2_000), dice.skewed(1_000, 1_000_000)),
                dice.skewed(1, 1_000_000));
        return new Plan(
                replica,
                new SpaceLimits(Long.MAX_VALUE, 1 << 20),
                dice.chance(0.3) ? 0 : dice.between(0.001, 0.1),
                dice.skewed(100_000, 20_000_000),
                dice.skewed(100_000, 20_000_000),
                dice.between(1, 4),
                dice.between(1, 4),
                dice.chance(0.5) ? 0 : (int) dice.skewed(10, 30_000),
                dice.skewed(1_000_000, 100_000_000),
                dice.between(2_000_000_000L, 8_000_000_000L),
                dice.between(0, 8));
    }
}
