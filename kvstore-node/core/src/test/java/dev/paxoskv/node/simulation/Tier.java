package dev.paxoskv.node.simulation;

/**
 * The tier of this build. The short tier and that of CI have the default sizes, and give the same result every time.
 * {@code -Pfull} adds the tests with the tag {@code full}, larger sizes and new seeds.
 */
public final class Tier {
    private static final boolean FULL = "full".equals(System.getProperty("test.tier"));

    private Tier() {}

    public static boolean isFull() {
        return FULL;
    }

    /** Returns the size of a test in this tier, such as its number of seeds. */
    public static int size(int inDefaultTier, int inFullTier) {
        return FULL ? inFullTier : inDefaultTier;
    }
}
