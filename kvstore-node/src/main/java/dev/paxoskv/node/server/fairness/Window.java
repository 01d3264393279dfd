package dev.paxoskv.node.server.fairness;

/** Limits the work that has started and not ended, because the order of that work cannot change any more. */
interface Window {

    /** Whether more work may start, whatever its cost. */
    boolean hasRoom(long now);

    /** Whether a small request may start although the window is full, if its client has no other one waiting. */
    default boolean letsSmallPass() {
        return false;
    }

    void started(long cost, long now);

    /**
     * Work has ended.
     *
     * @param cost its estimate
     * @param extra what it has cost beyond that; negative if it has failed, so that it is no measurement
     */
    void ended(long cost, long extra, long started, long now);
}
