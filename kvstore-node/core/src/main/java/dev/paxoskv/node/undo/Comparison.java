package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a comparison of some keys at two revisions. A node reads it page by page, and keeps nothing in between. Immutable.
 */
public final class Comparison {
    /** A page takes no more keys once it has this size. */
    private static final int ENOUGH_BYTES = 2 << 20;

    /** A page from segments looks at up to this multiple of its limit, because most keys in them may have come and gone. */
    private static final int WIDEST = 16;

    private final long older;
    private final long newer;
    private final Selection selection;
    private final KeyRange keys;

    private Comparison(long older, long newer, Selection selection, KeyRange keys) {
        this.older = older;
        this.newer = newer;
        this.selection = selection;
        this.keys = keys;
    }

    /** Compares all selected keys. */
    public static Comparison of(long older, long newer, Selection selection) {
        return new Comparison(older, newer, selection, selection.range());
    }

    /** The same comparison without the keys before this one. */
    public Comparison from(byte[] key) {
        return Keys.compare(key, start()) > 0
                ? new Comparison(older, newer, selection, new KeyRange(key, keys.to()))
                : this;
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
        return keys.from();
    }

    /** The remaining keys. */
    KeyRange keys() {
        return keys;
    }

    /**
     * A part of a comparison.
     *
     * @param differences in key order; may be empty although more follow
     * @param rest null after the last page
     */
    public record Page(
            List<Difference> differences, @Nullable Comparison rest) {}

    /**
     * A part of the keys at one revision.
     *
     * @param next the key at which the next page starts; null after the last one
     */
    public record State(List<OldValue> keys, byte @Nullable [] next) {}

    /**
     * Compares the next keys, or throws a {@link MissingHistoryException}.
     *
     * @param limit the most differences
     */
    public Page page(History history, int limit) {
        List<Difference> differences = new ArrayList<>();
        byte[] next = read(
                history, limit, differences, (key, trail) -> trail.difference(key, this, history), Difference::bytes);
        return new Page(differences, next == null ? null : from(next));
    }

    /** Returns the first keys of a range at a revision, or throws a {@link MissingHistoryException}. */
    public static State state(History history, KeyRange keys, long revision, boolean withValues, int limit) {
        Comparison plan = new Comparison(revision, revision, Selection.below(keys.from()), keys);
        List<OldValue> found = new ArrayList<>();
        byte[] next = plan.read(
                history,
                limit,
                found,
                (key, trail) -> trail.newer(key, plan, history, withValues),
                old -> old.entry().key().length + old.entry().value().length);
        return new State(found, next);
    }

    /** Collects the results for the next keys, and returns the key after them; null at the end. */
    private <T> byte @Nullable [] read(
            History history,
            int limit,
            List<T> results,
            BiFunction<byte[], Trail, @Nullable T> reader,
            ToLongFunction<T> size) {
        history.require(keys, older, Long.MAX_VALUE);
        history.requireAuthor(selection.author(), older);
        long bytes = 0;
        byte[] next = start();
        int widest = older < history.boundary() ? WIDEST * limit : limit;
        try (ReadView.Hold _ = history.view().hold()) {
            for (int width = limit; next != null && width <= widest && 2 * results.size() < limit; width *= 4) {
                KeyWindow window = KeyWindow.read(from(next), history, width);
                for (Map.Entry<byte[], Trail> each : window.trails().entrySet()) {
                    if (results.size() == limit || bytes >= ENOUGH_BYTES) {
                        return each.getKey();
                    }
                    T result = reader.apply(each.getKey(), each.getValue());
                    if (result != null) {
                        results.add(result);
                        bytes += size.applyAsLong(result);
                    }
                }
                next = window.next();
            }
        }
        return next;
    }

    /** The same comparison for the selected keys before those that remain. */
    Comparison done() {
        return new Comparison(older, newer, selection, new KeyRange(selection.start(), start()));
    }
}
