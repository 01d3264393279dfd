package dev.paxoskv.node.data.kubernetes;

/** Limits the memory and the stack that one object takes, because two bytes of input can become a whole structure. */
final class Budget {
    static final int MAX_VALUES = 250_000;
    static final int MAX_DEPTH = 200;

    private int left;

    Budget(int values) {
        left = Math.min(values, MAX_VALUES);
    }

    /** The object has too many values, or they are nested too deeply. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Counts one value, which has {@code depth} values around it. */
    void spend(int depth) {
        if (--left < 0 || depth > MAX_DEPTH) {
            throw new ExceededException();
        }
    }
}
