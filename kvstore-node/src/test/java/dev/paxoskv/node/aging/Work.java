package dev.paxoskv.node.aging;

/**
 * What clients have to do. They continue until they have reached both numbers.
 *
 * @param only a regular expression that finds the names of the kinds of calls to make; empty for all
 */
record Work(long calls, long connections, long seed, String only) {
    /** Returns a part of this work, with another seed. */
    Work percent(int ofCalls, int ofConnections) {
        return new Work(
                Math.ceilDiv(calls * ofCalls, 100),
                Math.ceilDiv(connections * ofConnections, 100),
                101 * seed + ofCalls,
                only);
    }

    /** Returns the half with the number 0 or 1. The two differ only in their seeds. */
    Work half(int number) {
        return new Work(Math.ceilDiv(calls, 2), Math.ceilDiv(connections, 2), 2 * seed + number, only);
    }
}
