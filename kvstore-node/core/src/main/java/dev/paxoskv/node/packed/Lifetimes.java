package dev.paxoskv.node.packed;

/** Tells a map which of its rows have ended, and when. Counts leave them out, and cursors can skip them. */
@FunctionalInterface
public interface Lifetimes {
    /** The result for a row that has not ended. */
    long ALIVE = -1;

    /** Returns the time, 0 or more, at which the row with the value at a position has ended, or {@link #ALIVE}. */
    long endOf(byte[] bytes, int valueAt);
}
