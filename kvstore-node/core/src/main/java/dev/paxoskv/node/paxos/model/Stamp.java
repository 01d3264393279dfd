package dev.paxoskv.node.paxos.model;

/**
 * A reading of a member's wall clock, in milliseconds since 1970. The leader adds one to each batch that it proposes. The
 * protocol never depends on it: a later stamp may have an earlier time.
 *
 * @param millis the time
 * @param jumpMillis the later of the times before and after the last jump of that clock; 0 if it has not jumped
 */
public record Stamp(long millis, long jumpMillis) {

    /** The size of a stamp in an encoded entry. */
    public static final int BYTES = 2 * Long.BYTES;
}
