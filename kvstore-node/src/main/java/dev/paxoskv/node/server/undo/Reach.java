package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.data.undo.Cut;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.undo.History;
import dev.paxoskv.node.undo.HistoryTimes;
import dev.paxoskv.node.undo.MissingHistoryException;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * How far back undo reaches at a member.
 *
 * @param revision the oldest state
 * @param millis the earliest second that leads to that state or a later one; null if that is unknown
 * @param bytes the size of the undo history on the disk
 */
public record Reach(long revision, @Nullable Long millis, Cut.Cause cause, long bytes) {
    /** Why a history that begins with the first write reaches no further. */
    public static final String EMPTY_BEFORE = "the store was empty before";

    static Reach of(History history, Cut.Cause cause, long bytes) {
        OptionalLong start = new HistoryTimes(history).start();
        long oldest = history.oldest();
        return new Reach(
                oldest,
                start.isPresent() ? Long.valueOf(start.getAsLong()) : null,
                oldest == 1 && cause != Cut.Cause.OFF ? Cut.Cause.NONE : cause,
                bytes);
    }

    /** The reach of a member without an undo history. */
    public static Reach ofStore(ReadView view) {
        return of(History.of(view), Cut.Cause.OFF, 0);
    }

    /** Whether the member has the missing changes in its files by now. */
    public boolean has(MissingHistoryException missing) {
        return bytes > 0 && missing.isIn(revision, Long.MAX_VALUE);
    }

    long millisOrNever() {
        return millis == null ? Long.MAX_VALUE : millis;
    }

    /** Says what has ended the history, and what would extend it. */
    public String reason() {
        return switch (cause) {
            case NONE -> EMPTY_BEFORE;
            case OFF ->
                "this member keeps no undo history, so a compaction removes old values. To keep them from now on, set undo.retention above 0, on a member with a data directory";
            case RETENTION ->
                "earlier changes are older than undo.retention. To keep more from now on, raise it on all members";
            case SPACE ->
                "earlier changes did not fit into the space for the undo history. To keep more from now on, enlarge the volumes, or raise undo.max-bytes if it is set";
            case DAMAGE -> "a file with earlier changes was damaged";

            case UNRECORDED ->
                "earlier changes were not recorded, as before a restore or an upgrade, during a rollback, while the undo history was turned off, or while the disk was too slow; or their files were deleted";
        };
    }

    /** The cause for the REST API. */
    public String limitedBy() {
        return cause.name().toLowerCase(Locale.ROOT);
    }
}
