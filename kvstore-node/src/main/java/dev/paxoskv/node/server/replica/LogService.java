package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.paxos.model.Stamp;

/** The applied part of this node's log, and the clock that stamps it. Thread-safe. */
public interface LogService {

    /** Returns this node's wall clock, at most a tick old. */
    Stamp clock();

    /**
     * Reads applied entries. Waits for the disk.
     *
     * @param fromSlot the first slot; 0 for no entries
     * @param maxBytes their maximum size; the first one is always included
     * @param millis the {@link LogPage#millis()} of the page
     * @throws RequestException if the disk does not respond, or if the first entry is damaged
     */
    LogPage readLog(long fromSlot, int maxBytes, long millis);

    /** Keeps the log from this slot on for a while, as far as there is space. */
    void keepLog(long fromSlot);
}
