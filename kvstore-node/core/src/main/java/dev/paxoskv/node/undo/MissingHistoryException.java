package dev.paxoskv.node.undo;

/** A member lacks changes that an answer would depend on. The message names the point. */
public final class MissingHistoryException extends RuntimeException {
    private final long revision;
    private final long millis;

    /** The changes after a revision are needed. */
    MissingHistoryException(long revision) {
        this("the state at revision " + revision, revision, Long.MIN_VALUE);
    }

    /** The changes from a time on are needed. */
    public MissingHistoryException(String time, long millis) {
        this(time, 0, millis);
    }

    private MissingHistoryException(String point, long revision, long millis) {
        super(point, null, false, false);
        this.revision = revision;
        this.millis = millis;
    }

    /** Whether a history with this start has the changes. */
    public boolean isIn(long oldestRevision, long oldestMillis) {
        return oldestRevision <= revision || oldestMillis <= millis;
    }
}
