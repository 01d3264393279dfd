package dev.paxoskv.node.server.fairness;

import java.util.Locale;

/** The kinds of work. Each has a {@link Lane}, because each waits for something else. */
public enum Work {
    /** Commands for the log. */
    WRITES,
    /** Small commands that administer the cluster, or release a lock or a lease. */
    RESERVED,
    /** Reads of one key, on the event loops. */
    READS,
    /** Reads of several keys, on the threads for long reads. */
    LISTS,
    /** The delivery to watchers, on the event loops. */
    EVENTS;

    /** Its name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
