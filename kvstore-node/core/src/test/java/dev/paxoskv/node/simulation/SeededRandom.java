package dev.paxoskv.node.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The only source of randomness. A seed gives the same numbers on every machine and in every run. */
public final class SeededRandom {
    private final SplittableRandom random;

    /** Creates dice whose numbers depend only on this seed. */
    public SeededRandom(long seed) {
        this(new SplittableRandom(seed));
    }

    private SeededRandom(SplittableRandom random) {
        this.random = random;
    }

    /**
     * Returns independent dice, so that a change in one part of the simulation does not affect the numbers of another.
     */
    public SeededRandom split() {
        return new SeededRandom(random.split());
    }

    /** True with this probability. */
    public boolean chance(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    /** A whole number from low to high, inclusive. */
    public int between(int low, int high) {
        return low >= high ? low : low + random.nextInt(high - low + 1);
    }

    /** A whole number from low to high, inclusive. */
    public long between(long low, long high) {
        return low >= high ? low : low + random.nextLong(high - low + 1);
    }

    /** A number from low to high. */
    public double between(double low, double high) {
        return low + random.nextDouble() * (high - low);
    }

    /**
     * A whole number from low to high, inclusive. Small numbers are more likely: the logarithm is distributed evenly.
     */
    public long skewed(long low, long high) {
        double exponent = random.nextDouble() * Math.log((double) high - low + 1);
        return Math.min(high, low + (long) Math.exp(exponent) - 1);
    }

    /** A random element of the list. */
    public <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Any 64-bit number. */
    public long any() {
        return random.nextLong();
    }

    /** The list in a random order. */
    public <T> List<T> shuffled(List<T> list) {
        List<T> result = new ArrayList<>(list);
        for (int i = result.size() - 1; i > 0; i--) {
            Collections.swap(result, i, random.nextInt(i + 1));
        }
        return result;
    }
}
