package dev.paxoskv.node.paxos;

/**
 * The backoff for a peer that responds only in short bursts, as a process does that is starved of CPU time. A single stall
 * changes nothing, so a peer that pauses now and then is replaced as fast as a healthy one.
 *
 * @param length the length of the last stall in ticks; 0 for none
 * @param endedAt when it ended
 * @param patience how long the peer may be silent; 0 if its stalls do not recur
 */
record Stalls(long length, long endedAt, long patience) {
    static final Stalls NONE = new Stalls(0, 0, 0);

    /** The maximum patience, in election timeouts. */
    private static final int MOST_TIMEOUTS = 16;

    /**
     * Records a response.
     *
     * @param askedAt when its question was sent
     * @param heardAt when the previous response arrived
     */
    Stalls answered(Tuning tuning, long askedAt, long heardAt, long now) {
        long stall = now - Math.max(askedAt, heardAt);
        if (stall <= tuning.electionTicks()) {
            return now - endedAt > length ? NONE : this;
        }
        boolean recurs = heardAt - endedAt < length / 2;
        long wanted = recurs ? Math.max(patience, 2 * Math.min(length, stall)) : patience;
        long most = (long) MOST_TIMEOUTS * tuning.electionTicks();
        return new Stalls(Math.min(stall, most), now, Math.min(wanted, most));
    }
}
