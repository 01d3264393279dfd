package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import java.util.List;

/**
 * The sizes and limits of a run, which follow from its seed. Small numbers are likely, so that windows fill up,
 * promises have several chunks, and pages are short.
 *
 * @param nodes the number of members at the start
 * @param alpha the window of the alpha rule
 * @param tuning the settings of the protocol
 * @param clients the number of clients
 * @param keys the number of keys that clients compete for
 * @param maxThinking the longest pause of a client, in thousandths of a tick
 * @param reads the share of reads among the requests
 * @param burst the maximum number of writes that a client sends at once
 * @param maxPadding the maximum number of bytes that pad a payload
 * @param deadlineTicks the deadline of a request
 * @param faultTicks the length of the phase with faults
 * @param faultEvery the mean time between two faults, in ticks
 * @param changeEvery the mean time between two requests of the administrator, in ticks; 0 for no requests
 * @param featureLevel the feature level with which the cluster starts
 * @param latecomers the members that are down at first, as a bit mask
 */
public record Plan(
        int nodes,
        int alpha,
        Tuning tuning,
        int clients,
        int keys,
        long maxThinking,
        double reads,
        int burst,
        int maxPadding,
        int deadlineTicks,
        int faultTicks,
        int faultEvery,
        int changeEvery,
        int featureLevel,
        int latecomers) {

    /** The feature levels that the data of released clusters can have without the use of a later feature. */
    public static final List<Integer> STORED_LEVELS = List.of(1, 2, 9, 11);

    private static final int LARGEST_COMMAND = 400;
    private static final int MAX_PEACEFUL_CLIENTS = 4;

    /** Enough time for the messages of a transfer and of a write after it. */
    private static final int TRANSFER_TICKS = 6;

    private static final int ROOMY = 1 << 20;

    static Plan draw(SeededRandom dice) {
        int nodes = dice.chance(0.05) ? dice.between(1, 2) : dice.chance(0.65) ? 3 : dice.chance(0.2) ? 4 : 5;
        int alpha = dice.chance(0.2) ? 256 : (int) dice.skewed(1, 64);
        boolean upgraded = dice.chance(0.1);
        int latecomers = upgraded ? dice.between(1, (1 << nodes) - 1) : 0;
        return new Plan(
                nodes,
                alpha,
                tuning(dice, alpha),
                dice.between(1, 8),
                dice.between(1, 4),
                dice.skewed(World.TICK / 10, 20 * World.TICK),
                dice.between(0.1, 0.7),
                dice.between(2, 30),
                dice.chance(0.7) ? 16 : 300,
                dice.between(20, 200),
                dice.between(150, 600),
                dice.between(4, 40),
                dice.chance(0.3) ? 0 : dice.between(3, 40),
                upgraded || dice.chance(0.1)
                        ? STORED_LEVELS.get(dice.between(0, STORED_LEVELS.size() - 1))
                        : Envelope.PROTOCOL_VERSION,
                latecomers);
    }

    /**
     * Returns the same plan for a run without faults. Queues hold all requests, windows do not delay a transfer, all
     * nodes start at once, and deadlines leave no time for a retry.
     */
    Plan peaceful() {
        Tuning roomy = new Tuning(
                tuning.heartbeatTicks(),
                tuning.missedRounds(),
                tuning.resendTicks(),
                ROOMY,
                alpha,
                ROOMY,
                ROOMY,
                ROOMY,
                ROOMY,
                ROOMY,
                ROOMY);
        int deadline = 2 * tuning.heartbeatTicks() * tuning.missedRounds() + TRANSFER_TICKS;
        return new Plan(
                nodes,
                alpha,
                roomy,
                Math.min(clients, MAX_PEACEFUL_CLIENTS),
                keys,
                Math.max(maxThinking, 10 * World.TICK),
                reads,
                burst,
                maxPadding,
                deadline,
                faultTicks,
                faultEvery,
                changeEvery,
                featureLevel,
                0);
    }

    private static Tuning tuning(SeededRandom dice, int alpha) {
        int entry = dice.chance(0.3) ? 1 << 14 : (int) dice.skewed(64, 1 << 10);
        return new Tuning(
                dice.between(2, 5),
                dice.between(2, 3),
                dice.between(2, 10),
                entry,
                dice.chance(0.5) ? alpha : (int) dice.skewed(1, alpha),
                entry + (int) dice.skewed(1, 1 << 12) - 1,
                entry + (int) dice.skewed(1, 1 << 12) - 1,
                Math.max(entry, LARGEST_COMMAND) + (int) dice.skewed(1, 1 << 14) - 1,
                dice.chance(0.3) ? 10_000 : dice.between(1, 20),
                dice.chance(0.3) ? 10_000 : dice.between(1, 20),
                dice.chance(0.3) ? 1 << 16 : (int) dice.skewed(100, 1 << 10));
    }
}
