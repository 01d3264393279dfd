package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.request.StoreException;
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

    private final RequestContext request;
    private final ReadView view;
    private final Range range;
    private byte[] next;
    private long left;
    private boolean more = true;
    private boolean scans;

    RangePage(RequestContext request, ReadView view, Range range) {
        this.request = request;
        this.view = view;
        this.range = range;
        next = range.key();
        left = range.limit() > 0 ? range.limit() : Long.MAX_VALUE;
    }

    /**
     * Returns a page that continues at the same key, and does not move this one.
     *
     * @param isLong whether the range has turned out to be too long for the cache
     */
    RangePage copy(boolean isLong) {
        RangePage copy = new RangePage(request, view, range);
        copy.next = next;
        copy.left = left;
        copy.more = more;
        copy.scans = isLong;
        return copy;
    }

    /** The revision that is read. */
    public long revision() {
        return range.revision() == 0 ? view.revision() : range.revision();
    }

    /** The number of keys that were not read yet, regardless of the limit. */
    public long count() {
        return StoreException.unlessFailed(view.range(rest().withCountOnly()), RangeReply.class)
                .count();
    }

    /** Whether neither the range nor the limit has ended. */
    public boolean hasNext() {
        return more && left > 0;
    }

    /** Reads some more keys. */
    public List<KeyValue> next() {
        return next(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Reads at least one key, and keeps none after those that have enough bytes. */
    List<KeyValue> next(long mostKeys, long enoughBytes) {
        long keys = Math.min(left, mostKeys);
        Range some = range.keysOnly()
                ? rest().withLimit(Math.min(keys, KEYS_AT_ONCE)).withKeysOnly()
                : rest().withLimit(Math.min(keys, ENTRIES_AT_ONCE));
        RangeReply reply = StoreException.unlessFailed(scans ? view.scanPage(some) : view.page(some), RangeReply.class);
        int kept = 0;
        for (long bytes = 0; kept < reply.kvs().size() && bytes < enoughBytes; kept++) {
            KeyValue entry = Meter.sent(request, reply.kvs().get(kept));
            bytes += entry.key().length + entry.value().length;
        }
        if (kept > 0) {
            next = Keys.successor(reply.kvs().get(kept - 1).key());
        }
        left -= kept;
        more = reply.more() || kept < reply.kvs().size();
        return reply.kvs().subList(0, kept);
    }

    /** The key at which the next page starts; empty if the range has ended. */
    public Optional<byte[]> continuation() {
        return more ? Optional.of(next) : Optional.empty();
    }

    private Range rest() {
        return Range.of(next, range.rangeEnd()).withRevision(revision());
    }
}
