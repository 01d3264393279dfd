package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.List;
import java.util.Optional;

/** Reads a range a few keys at a time, so that memory use does not depend on the limit or the size of the values. */
public final class RangePage {
    private static final int KEYS_AT_ONCE = 1000;
    private static final int ENTRIES_AT_ONCE = 16;
    private static final int BYTES_AT_ONCE = 256 << 10;

    private final RequestContext request;
    private final ReadView view;
    private final Range range;
    private byte[] next;
    private long left;
    private boolean more = true;

    RangePage(RequestContext request, ReadView view, Range range) {
        this.request = request;
        this.view = view;
        this.range = range;
        next = range.key();
        left = range.limit() > 0 ? range.limit() : Long.MAX_VALUE;
    }

    static int entriesAtOnce(Range range) {
        return range.keysOnly() ? KEYS_AT_ONCE : ENTRIES_AT_ONCE;
    }

    /** The revision that is read. */
    public long revision() {
        return range.revision() == 0 ? view.revision() : range.revision();
    }

    /** The number of keys that were not read yet, regardless of the limit. */
    public long count() {
        return count(view, rest());
    }

    static long count(ReadView view, Range keys) {
        return StoreException.unlessFailed(view.range(keys.withCountOnly()), RangeReply.class)
                .count();
    }

    /** Whether neither the range nor the limit has ended. */
    public boolean hasNext() {
        return more && left > 0;
    }

    /** Reads some more keys. */
    public List<KeyValue> next() {
        Range some = rest().withLimit(Math.min(left, entriesAtOnce(range)));
        RangeReply reply = StoreException.unlessFailed(
                view.page(range.keysOnly() ? some.withKeysOnly() : some, BYTES_AT_ONCE), RangeReply.class);
        List<KeyValue> entries = Meter.sent(request, reply).kvs();
        if (!entries.isEmpty()) {
            next = Keys.successor(entries.getLast().key());
        }
        left -= entries.size();
        more = reply.more();
        return entries;
    }

    /** The key at which the next page starts; empty if the range has ended. */
    public Optional<byte[]> continuation() {
        return more ? Optional.of(next) : Optional.empty();
    }

    private Range rest() {
        return Range.of(next, range.rangeEnd()).withRevision(revision());
    }
}
