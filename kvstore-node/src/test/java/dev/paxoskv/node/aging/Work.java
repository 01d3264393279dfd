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
}
