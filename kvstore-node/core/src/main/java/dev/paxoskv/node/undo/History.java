package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.Authorization;
import dev.paxoskv.node.statemachine.KeptView;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The past of the keys as one member has it: the revisions of its store, and before them the segments of its undo history. It
 * has the rights of the reader of its view. Its users hold that view while they read, on one thread.
 */
public final class History {
    private final KeptView kept;
    private final ReadView view;
    private final Authorization rights;
    private final List<Segment> segments;
    private final List<Span> spans;
    private final Erasures erasures;
    private final long boundary;

    /**
     * Creates the history of a view.
     *
     * @param segments in ascending order. Get them after the view, so that they have all that the store has released
     */
    public History(KeptView kept, List<Segment> segments, Erasures erasures) {
        this.kept = kept;
        this.view = kept.state();
        this.rights = view.authorization();
        this.segments = segments;
        this.spans = segments.stream().map(Segment::span).toList();
        this.erasures = erasures;
        long stored = Math.max(1, view.compactRevision());
        long withAuthors = Math.clamp(kept.authorsAfter(), stored, view.revision());
        boundary = Span.endOf(spans, stored) >= withAuthors ? withAuthors : stored;
    }

    /** The history that the store itself has. */
    public static History of(ReadView view) {
        return new History(view.kept(), List.of(), Erasures.NONE);
    }

    /** The revision below which the store serves no reads and watches. */
    public long compacted() {
        return kept.compacted();
    }

    public ReadView view() {
        return view;
    }

    /** The changes after this revision come from the store, and the others from segments. */
    public long boundary() {
        return boundary;
    }

    /** The oldest revision from which all changes are known. */
    public long oldest() {
        return Span.startOf(spans, boundary);
    }

    /** Requires the right to read a range, and all changes after one revision and up to another. */
    void require(KeyRange keys, long after, long last) {
        rights.requireRead(keys.from(), keys.to());
        if (Span.endOf(spans, after) < Math.min(last, boundary)) {
            throw new MissingHistoryException(after);
        }
    }

    /** Requires the right to know of a user, and the authors of all changes after a revision. */
    void requireAuthor(@Nullable String user, long after) {
        if (user != null) {
            rights.requireSightOfUser(user);
            if (Math.max(after, boundary) < Math.min(kept.authorsAfter(), view.revision())) {
                throw new MissingHistoryException(after);
            }
        }
    }

    /** The segments with changes after one revision and up to another, in ascending order. They show no other changes. */
    List<Segment> segments(long after, long last) {
        return recorded(after, Math.min(last, boundary));
    }

    /** The same, also for changes that the store has too. */
    List<Segment> recorded(long after, long last) {
        List<Segment> parts = new ArrayList<>();
        long done = after;
        for (Segment segment : segments) {
            long upTo = Math.min(segment.span().last(), last);
            if (upTo > Math.max(done, segment.span().after())) {
                parts.add(new Part(segment, Math.max(done, segment.span().after()), upTo));
                done = upTo;
            }
        }
        return parts;
    }

    /** Segments from different members can overlap. */
    private record Part(Segment whole, long after, long last) implements Segment {
        @Override
        public Span span() {
            Span all = whole.span();
            return new Span(after, last, all.startMillis(), all.endMillis(), all.doubt());
        }

        @Override
        public void scan(KeyRange keys, Predicate<Change> receiver) {
            whole.scan(keys, change -> change.revision() <= after || change.revision() > last || receiver.test(change));
        }
    }

    /** Returns what a change has replaced; null if the key did not exist. */
    @Nullable OldValue previousOf(Change change, boolean withValue) {
        return erasures.previousOf(change, withValue);
    }

    /** Returns a key at a revision that is not before the {@link #boundary}. */
    @Nullable OldValue stored(byte[] key, long revision, boolean withValue) {
        VersionCursor versions = versions(key, revision);
        return versions.next() ? valueOf(versions, withValue) : null;
    }

    /** The versions of a key in the store, from a revision back. */
    VersionCursor versions(byte[] key, long revision) {
        return view.history(key, revision >= view.revision() ? Long.MAX_VALUE : revision);
    }

    /** Returns the version at which a cursor of the store is; null for a deletion. */
    @Nullable OldValue valueOf(VersionCursor versions, boolean withValue) {
        byte[] key = versions.key();
        VersionInfo info = versions.info();
        if (info.version() == 0) {
            return null;
        }
        long erased = Math.min(erasures.upTo(key), view.revision());
        boolean isErased = erased > boundary && lastChange(key, erased) > info.modRevision();
        return new OldValue(
                withValue && !isErased ? KeyValue.of(key, versions.version()) : KeyValue.of(key, info), isErased);
    }

    /** Returns the revision in the store that last wrote or deleted a key, up to this revision; 0 if none is known. */
    long lastChange(byte[] key, long revision) {
        VersionCursor versions = versions(key, revision);
        return versions.next() ? versions.info().modRevision() : 0;
    }

    /** Returns the change at which a cursor of the store is. */
    Change changeAt(VersionCursor cursor, int subRevision) {
        byte[] key = cursor.key();
        long revision = cursor.info().modRevision();
        return new Change(
                key,
                storedOrigin(revision),
                subRevision,
                cursor.info().version() == 0,
                withValue -> stored(key, revision - 1, withValue));
    }

    Origin storedOrigin(long revision) {
        return new Origin(revision, kept.millisOf(revision), kept.authorOf(revision));
    }

    /** Returns an origin as the reader gets it: to the second, and without a user whom it may not see. */
    Origin shown(Origin origin) {
        return new Origin(origin.revision(), origin.millis() / 1000 * 1000, rights.visible(origin.author()));
    }

    List<Span> spans() {
        return spans;
    }

    KeptView kept() {
        return kept;
    }
}
