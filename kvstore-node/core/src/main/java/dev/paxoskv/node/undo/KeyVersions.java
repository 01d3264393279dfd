package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the versions of one key in a {@link History}, the newest first. */
public final class KeyVersions {
    /** The most changes that one pass over a segment keeps. */
    private static final int CHANGES_AT_ONCE = 1024;

    /** Receives the versions. */
    public interface Receiver {
        /**
         * Returns whether it wants more.
         *
         * @param value null for a deletion
         */
        boolean take(Origin origin, @Nullable OldValue value);
    }

    private final History history;
    private final byte[] key;
    private final KeyRange range;
    private final Receiver receiver;

    /** The revision down to which the changes were passed on, and the key at that revision. */
    private long at;

    private @Nullable OldValue value;

    private KeyVersions(History history, byte[] key, Receiver receiver) {
        this.history = history;
        this.key = key;
        this.range = new KeyRange(key, Keys.successor(key));
        this.receiver = receiver;
    }

    /** Passes on the versions at or below a revision. Returns whether it has reached the start of the history. */
    public static boolean read(History history, byte[] key, long from, Receiver receiver) {
        try (ReadView.Hold _ = history.view().hold()) {
            KeyVersions versions = new KeyVersions(history, key, receiver);
            return versions.readStored(from) && versions.readRecorded(from);
        }
    }

    private boolean readStored(long from) {
        VersionCursor versions = history.versions(key, from);
        while (versions.next() && versions.info().modRevision() > history.boundary()) {
            if (!pass(history.storedOrigin(versions.info().modRevision()), history.valueOf(versions, true))) {
                return false;
            }
        }
        return true;
    }

    private boolean readRecorded(long from) {
        long oldest = history.oldest();
        at = Math.clamp(from, oldest, history.boundary());
        value = valueAt(at);
        for (Segment segment : history.segments(oldest, at).reversed()) {
            while (at > segment.span().after()
                    && (value == null
                            || value.entry().modRevision() > segment.span().after())) {
                if (!passLastChanges(segment)) {
                    return false;
                }
            }
        }
        // the value from before the history
        return value == null
                || value.entry().modRevision() > from
                || pass(history.storedOrigin(value.entry().modRevision()), value);
    }

    private @Nullable OldValue valueAt(long revision) {
        List<Change> next = new ArrayList<>();
        for (Segment segment : history.segments(revision, history.boundary())) {
            segment.scan(range, change -> {
                next.add(change);
                return false;
            });
            if (!next.isEmpty()) {
                return history.previousOf(next.getFirst(), true);
            }
        }
        return history.stored(key, history.boundary(), true);
    }

    private boolean passLastChanges(Segment segment) {
        Deque<Change> last = new ArrayDeque<>();
        segment.scan(range, change -> {
            if (change.revision() <= at) {
                last.addFirst(change);
            }
            if (last.size() > CHANGES_AT_ONCE) {
                last.removeLast();
            }
            return change.revision() < at;
        });
        for (Change change : last) {
            if (!pass(change.origin(), value)) {
                return false;
            }
            value = history.previousOf(change, true);
        }
        at = last.size() < CHANGES_AT_ONCE
                ? segment.span().after()
                : last.getLast().revision() - 1;
        return true;
    }

    private boolean pass(Origin origin, @Nullable OldValue version) {
        return receiver.take(history.shown(origin), version);
    }
}
