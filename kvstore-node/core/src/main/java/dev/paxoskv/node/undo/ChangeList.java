package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a list of changes, in the order in which they happened. A node reads it page by page, and keeps nothing in between.
 *
 * @param selection the keys, the author and the last revision
 * @param revision that of the next change
 * @param subRevision its position in that revision
 */
public record ChangeList(Selection selection, long revision, int subRevision) {
    /** A page ends after this many changes, whether or not they are selected. */
    private static final int MOST_WORK = 1 << 20;

    /** The work for opening a segment, and the bytes of the store that are the work of one change. */
    private static final int SEGMENT_WORK = 4096;

    private static final int BYTES_PER_WORK = 128;
    private static final int MOST_KEY_BYTES = 2 << 20;

    /**
     * A part of a list.
     *
     * @param items may be empty although more follow
     * @param rest null after the last page
     */
    public record Page<T>(List<T> items, @Nullable ChangeList rest) {}

    /** A change without its values. */
    public record Item(byte[] key, Origin origin, boolean isDeletion) {}

    /** The number of the changes of one author, and the first and the last of them. */
    public record Tally(long puts, long deletions, Origin first, Origin last) {
        /** Adds those of the same author. */
        public Tally and(Tally other) {
            return new Tally(
                    puts + other.puts,
                    deletions + other.deletions,
                    other.first.revision() < first.revision() ? other.first : first,
                    other.last.revision() > last.revision() ? other.last : last);
        }
    }

    /** Returns the next changes, or throws a {@link MissingHistoryException}. */
    public Page<Item> page(History history, int limit) {
        First first = new First(limit);
        ChangeList rest = read(history, first::add, () -> first.next != null);
        List<Item> items = first.changes.stream()
                .map(change -> new Item(change.key(), history.shown(change.origin()), change.isDeletion()))
                .toList();
        return new Page<>(items, first.next == null ? rest : from(first.next.revision(), first.next.subRevision()));
    }

    /** Counts the next changes by their authors, or throws a {@link MissingHistoryException}. */
    public Page<Tally> tally(History history) {
        Map<Author, Tally> all = new LinkedHashMap<>();
        ChangeList rest = read(
                history,
                change -> all.merge(
                        change.origin().author(),
                        new Tally(
                                change.isDeletion() ? 0 : 1,
                                change.isDeletion() ? 1 : 0,
                                change.origin(),
                                change.origin()),
                        Tally::and),
                () -> false);
        Map<Author, Tally> shown = new LinkedHashMap<>();
        for (Tally each : all.values()) {
            Origin first = history.shown(each.first);
            shown.merge(
                    first.author(), new Tally(each.puts, each.deletions, first, history.shown(each.last)), Tally::and);
        }
        return new Page<>(List.copyOf(shown.values()), rest);
    }

    /** The earliest changes of those that it gets, and the one after them. */
    private static final class First {
        private final TreeSet<Change> changes = new TreeSet<>(Change.BY_TIME);
        private final int limit;
        private @Nullable Change next;
        private long keyBytes;

        First(int limit) {
            this.limit = limit;
        }

        void add(Change change) {
            if (next == null || Change.BY_TIME.compare(change, next) < 0) {
                changes.add(change);
                keyBytes += change.key().length;
            }
            while (changes.size() > limit || keyBytes > MOST_KEY_BYTES) {
                next = changes.removeLast();
                keyBytes -= next.key().length;
            }
        }
    }

    private ChangeList from(long nextRevision, int nextSubRevision) {
        return new ChangeList(selection, nextRevision, nextSubRevision);
    }

    /** Passes on the selected changes up to the returned rest. Those of one segment come in the order of their keys. */
    private @Nullable ChangeList read(History history, Consumer<Change> receiver, BooleanSupplier isFull) {
        KeyRange keys = selection.range();
        history.require(keys, revision - 1, selection.lastUndone());
        history.requireAuthor(selection.author(), revision - 1);
        long[] work = {0};
        for (Segment segment : history.segments(revision - 1, selection.lastUndone())) {
            if (isFull.getAsBoolean() || work[0] >= MOST_WORK) {
                return from(segment.span().after() + 1, 0);
            }
            work[0] += SEGMENT_WORK;
            segment.scan(keys, change -> {
                work[0]++;
                if (selection.undoes(change.origin())
                        && (change.revision() > revision || change.subRevision() >= subRevision)) {
                    receiver.accept(change);
                }
                return true;
            });
        }
        ChangeList stored = revision > history.boundary() ? this : from(history.boundary() + 1, 0);
        return stored.revision > selection.lastUndone() ? null : stored.readStored(history, receiver, isFull);
    }

    private @Nullable ChangeList readStored(History history, Consumer<Change> receiver, BooleanSupplier isFull) {
        KeyRange keys = selection.range();
        try (ReadView.Hold _ = history.view().hold()) {
            VersionCursor cursor = history.view().as(Principal.NODE).scanChanges(revision, subRevision);
            for (long work = 0; cursor.next() && cursor.info().modRevision() <= selection.lastUndone(); ) {
                if (isFull.getAsBoolean() || work >= MOST_WORK) {
                    return from(cursor.info().modRevision(), cursor.subRevision());
                }
                work += 1 + cursor.valueBytes() / BYTES_PER_WORK;
                if (Keys.compare(keys.from(), cursor.key()) <= 0 && Keys.isBefore(cursor.key(), keys.to())) {
                    Change change = history.changeAt(cursor, cursor.subRevision());
                    if (selection.undoes(change.origin())) {
                        receiver.accept(change);
                    }
                }
            }
        }
        return null;
    }
}
