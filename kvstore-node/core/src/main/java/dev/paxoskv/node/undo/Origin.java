package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.Author;

/**
 * When and by whom a revision was made.
 *
 * @param millis the time of the leader's clock; 0 if it is unknown
 */
public record Origin(long revision, long millis, Author author) {
    /** For a change of which nothing is known. */
    public static final Origin UNKNOWN = new Origin(0, 0, Author.UNKNOWN);
}
