package dev.paxoskv.node.statemachine;

/** The times after one reading of a clock and up to another, which have no certain state, because the clock jumped. */
public record ClockDoubt(long fromMillis, long toMillis) {
    public static final ClockDoubt NONE = new ClockDoubt(Long.MAX_VALUE, 0);

    public boolean contains(long millis) {
        return fromMillis < millis && millis <= toMillis;
    }

    /** Returns the shortest period that contains both. */
    public ClockDoubt and(ClockDoubt other) {
        return new ClockDoubt(Math.min(fromMillis, other.fromMillis), Math.max(toMillis, other.toMillis));
    }
}
