package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a comparison of some keys at two revisions of the store. A node reads it page by page, and keeps nothing in
 * between. Immutable.
 */
public final class Comparison {
    /** A page takes no more keys of a state that has reached this size. */
    private static final int ENOUGH_BYTES = 2 << 20;

    private static final int ENTRIES_AT_ONCE = 8;

    private final long older;
    private final long newer;
    private final Selection selection;
    private final byte[] start;
    private final byte[] end;

    private Comparison(long older, long newer, Selection selection, byte[] start) {
        this.older = older;
        this.newer = newer;
        this.selection = selection;
        this.start = start;
        this.end = selection.end();
    }

    /** Compares all selected keys. */
    public static Comparison of(long older, long newer, Selection selection) {
        return new Comparison(older, newer, selection, selection.start());
    }

    /** The same comparison without the keys before this one. */
    public Comparison from(byte[] key) {
        return Keys.compare(key, start) > 0 ? new Comparison(older, newer, selection, key) : this;
    }

    public Selection selection() {
        return selection;
    }

    public long older() {
        return older;
    }

    public long newer() {
        return newer;
    }

    /** The first remaining key. */
    public byte[] start() {
        return start;
    }

    /**
     * A part of a comparison.
     *
     * @param differences in key order; may be empty although more follow
     * @param rest null after the last page
     */
    public record Page(
            List<Difference> differences, @Nullable Comparison rest) {}

    /** The same comparison for one of its keys. */
    Comparison ofKey(byte[] key) {
        return of(older, newer, new Selection(key, true, selection.onlyDeleted(), selection.oneRevision()));
    }

    /**
     * Compares the next keys.
     *
     * @param limit the most keys to read of each state
     */
    public Page page(History history, int limit) {
        try (ReadView.Hold _ = history.view().hold()) {
            return selection.followsDeletions() ? deletions(history, limit) : states(history, limit);
        }
    }

    /** Visits all stored keys, because one that was created and deleted in between is in neither state. */
    private Page deletions(History history, int limit) {
        byte[] to = KeyRange.of(start, end).to();
        byte[] key = history.view().firstStoredKey(start, to);
        for (long revision : new long[] {older, newer}) { // fails unless both can be read
            var _ = history.ranges()
                    .apply(Range.of(start, Keys.successor(start)).withKeysOnly().withRevision(revision));
        }
        List<Difference> differences = new ArrayList<>();
        long bytes = 0;
        for (int visited = 0; key != null && visited < limit && bytes < ENOUGH_BYTES; visited++) {
            KeyValue last = history.beforeDeletion(key, older, newer);
            if (last != null) {
                differences.add(new Difference(last, null, false));
                bytes += (long) key.length + last.value().length;
            }
            byte[] next = Keys.successor(key);
            key = Keys.isBefore(next, to) ? history.view().firstStoredKey(next, to) : null;
        }
        return new Page(differences, key == null ? null : from(key));
    }

    private Page states(History history, int limit) {
        Function<Range, RangeReply> store = history.ranges();
        // A read of an old state passes over all keys that it lacks. So the current keys, which are cheap, limit the
        // page.
        RangeReply current = store.apply(Range.of(start, end).withKeysOnly().withLimit(limit));
        byte[] pageEnd = current.more() ? after(current.kvs()) : end;
        List<KeyValue> before = new ArrayList<>();
        List<KeyValue> after = new ArrayList<>();
        pageEnd = read(store, older, pageEnd, limit, before);
        pageEnd = read(store, newer, pageEnd, limit, after);
        boolean last = Arrays.equals(pageEnd, end);
        while (!last && !before.isEmpty() && Keys.compare(before.getLast().key(), pageEnd) >= 0) {
            before.removeLast();
        }
        List<Difference> differences = new ArrayList<>();
        Difference.between(before.iterator(), after.iterator(), each -> {
            if (!selection.admits(each)) {
                return;
            }
            long undone = older + 1;
            if (!selection.oneRevision()) {
                differences.add(each);
            } else if (history.lastChange(each.key(), undone) == undone) {
                differences.add(
                        new Difference(each.before(), each.after(), history.lastChange(each.key(), newer) != undone));
            }
        });
        return new Page(differences, last ? null : from(pageEnd));
    }

    /** Reads keys of one state, and returns the end of the range that they cover. */
    private byte[] read(Function<Range, RangeReply> store, long revision, byte[] to, int limit, List<KeyValue> keys) {
        byte[] next = start;
        long bytes = 0;
        while (keys.size() < limit && bytes < ENOUGH_BYTES) {
            RangeReply reply = store.apply(Range.of(next, to)
                    .withRevision(revision)
                    .withLimit(Math.min(ENTRIES_AT_ONCE, limit - keys.size())));
            keys.addAll(reply.kvs());
            if (!reply.more()) {
                return to;
            }
            for (KeyValue entry : reply.kvs()) {
                bytes += (long) entry.key().length + entry.value().length;
            }
            next = after(keys);
        }
        return next;
    }

    private static byte[] after(List<KeyValue> keys) {
        return Keys.successor(keys.getLast().key());
    }
}
