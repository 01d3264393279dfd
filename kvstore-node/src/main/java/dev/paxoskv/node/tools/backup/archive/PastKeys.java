package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Iterator;
import java.util.Objects;
import java.util.OptionalLong;

/** The keys of a backup at one revision. They can be read until this is closed. Used by one thread. */
public final class PastKeys implements AutoCloseable {
    /** A value can have more than a MiB. */
    private static final int KEYS_AT_ONCE = 16;

    /** The lowest key, and in a range request also the end of all keys. */
    private static final byte[] ZERO = new byte[1];

    private final ReadView view;
    private final long revision;
    private final long millis;
    private final Runnable release;

    PastKeys(ReadView view, long revision, Runnable release) {
        this(view, revision, 0, release);
    }

    /** @param millis the time of the revision, for a view that ends before the revision is dated; else 0 */
    PastKeys(ReadView view, long revision, long millis, Runnable release) {
        this.millis = millis;
        this.view = view;
        this.revision = revision;
        this.release = release;
    }

    public long revision() {
        return revision;
    }

    /** Returns the second in which the revision was written; empty if that is unknown. */
    public OptionalLong written() {
        OptionalLong dated = view.times().timeOf(revision);
        return dated.isPresent() || millis == 0 ? dated : OptionalLong.of(millis / 1000 * 1000);
    }

    /** Returns the keys of a range in their order, with one page in memory. */
    public Iterator<KeyValue> in(KeyRange range) {
        return in(range, true);
    }

    /** The same, with empty values unless those are wanted. */
    public Iterator<KeyValue> in(KeyRange range, boolean withValues) {
        byte[] end = Objects.requireNonNullElse(range.to(), ZERO);
        return new Iterator<>() {
            private RangeReply page = page(range.from().length == 0 ? ZERO : range.from(), end, withValues);
            private int index;

            @Override
            public boolean hasNext() {
                if (index == page.kvs().size() && page.more()) {
                    page = page(Keys.successor(page.kvs().getLast().key()), end, withValues);
                    index = 0;
                }
                return index < page.kvs().size();
            }

            @Override
            public KeyValue next() {
                var _ = hasNext();
                return page.kvs().get(index++);
            }
        };
    }

    private RangeReply page(byte[] start, byte[] end, boolean withValues) {
        Range page = Range.of(start, end).withRevision(revision).withLimit(KEYS_AT_ONCE);
        return (RangeReply) view.page(withValues ? page : page.withKeysOnly());
    }

    @Override
    public void close() {
        release.run();
    }
}
