package dev.paxoskv.node.simulation.faults;

import dev.paxoskv.node.simulation.Members;
import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.World;
import java.util.Arrays;

/**
 * The current error rates and delays of the network, the disks and the clocks. A run draws them at its start, and
 * faults make them worse for a while. The second phase and scripted runs have calm conditions. Times are in thousandths
 * of a tick.
 */
public final class Conditions {
    private final SeededRandom dice;
    private final double[] tickRate = new double[Members.MAX_NODES];
    private final boolean[] slowDisk = new boolean[Members.MAX_NODES];
    private final int[] crashCountdown = new int[Members.MAX_NODES];
    public double loss;
    double duplication;
    double replay;
    double crashBetweenEffects;
    double partialBatch;
    double brokenDownloads;
    double crashAfterInstall;
    long maxPiece = 200;
    public long minDelay = 100;
    public long maxDelay = 100;
    long maxWrite = 50;
    public long maxSlowWrite = 50 * World.TICK;
    long maxApply = 50;
    boolean tornWrites;

    public Conditions(SeededRandom dice) {
        this.dice = dice;
        Arrays.fill(tickRate, 1);
    }

    /** Draws the conditions between the faults of a run. */
    public void draw() {
        loss = dice.chance(0.5) ? 0 : dice.between(0, 0.3);
        duplication = dice.chance(0.5) ? 0 : dice.between(0, 0.3);
        replay = dice.chance(0.6) ? 0 : dice.between(0, 0.5);
        crashBetweenEffects = dice.chance(0.6) ? 0 : dice.between(0, 0.0005);
        partialBatch = dice.chance(0.5) ? 0 : 0.5;
        minDelay = dice.between(5L, 200L);
        maxDelay = minDelay + (dice.chance(0.3) ? 0 : dice.skewed(1, 4 * World.TICK));
        maxWrite = dice.skewed(1, 3 * World.TICK);
        maxApply = dice.skewed(1, 3 * World.TICK);
        tornWrites = dice.chance(0.7);
        brokenDownloads = dice.chance(0.5) ? 0 : dice.between(0, 0.3);
        crashAfterInstall = dice.chance(0.7) ? 0 : 0.3;
        maxPiece = dice.skewed(1, 10 * World.TICK);
        for (int i = 0; i < tickRate.length; i++) {
            tickRate[i] = dice.chance(0.5) ? 1 : dice.between(0.7, 1.4);
        }
    }

    /** Ends all faults, and makes all delays short. */
    public void calm() {
        loss = 0;
        duplication = 0;
        replay = 0;
        crashBetweenEffects = 0;
        minDelay = 50;
        maxDelay = 150;
        maxWrite = 100;
        maxApply = 100;
        brokenDownloads = 0;
        crashAfterInstall = 0;
        maxPiece = 500;
        Arrays.fill(slowDisk, false);
        Arrays.fill(crashCountdown, 0);
        Arrays.fill(tickRate, 1);
    }

    public void slowDisk(int node, boolean slow) {
        slowDisk[node] = slow;
    }

    /** Makes a node crash after this many more effects. */
    void crashAfterEffects(int node, int effects) {
        crashCountdown[node] = effects + 1;
    }

    void tickRate(int node, double rate) {
        tickRate[node] = rate;
    }

    public long tickPeriod(int node) {
        return Math.max(1, (long) (World.TICK / tickRate[node]));
    }

    public long networkDelay() {
        return dice.between(minDelay, maxDelay);
    }

    public boolean loses() {
        return dice.chance(loss);
    }

    public boolean duplicates() {
        return dice.chance(duplication);
    }

    public boolean replays() {
        return dice.chance(replay * 0.1);
    }

    public int pick(int size) {
        return dice.between(0, size - 1);
    }

    public long writeLatency(Node node) {
        return slowDisk[node.index()] ? dice.between(World.TICK, maxSlowWrite) : dice.between(1, maxWrite);
    }

    public int batchSize(int queued) {
        return dice.chance(partialBatch) ? dice.between(1, queued) : queued;
    }

    public int tornPrefix(int records) {
        return tornWrites ? dice.between(0, records) : dice.chance(0.5) ? records : 0;
    }

    public long pieceDelay() {
        return dice.between(1, maxPiece);
    }

    /** Whether a download fails at the current piece. */
    public boolean breaksOff() {
        return dice.chance(brokenDownloads);
    }

    /** Whether a process dies after a snapshot is installed and before its core learns about it. */
    public boolean crashesAfterInstall() {
        return dice.chance(crashAfterInstall);
    }

    public long applyDelay() {
        return dice.between(1, maxApply);
    }

    public boolean crashesHere(int node) {
        if (crashCountdown[node] > 0 && --crashCountdown[node] == 0) {
            return true;
        }
        return dice.chance(crashBetweenEffects);
    }
}
