package dev.paxoskv.node.service;

import dev.paxoskv.node.service.KeyValues.RangePart;
import dev.paxoskv.node.service.lock.StoreException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a range a few keys at a time, so that memory use does not depend on the size of the values. */
final class RangeParts {
    /** A part that has reached this size takes no more keys. */
    private static final int ENOUGH_BYTES = 1 << 20;

    private static final int KEYS_AT_ONCE = 1000;
    private static final int ENTRIES_AT_ONCE = 16;

    private final ReadView view;
    private final ReadView.Hold hold;
    private final Range range;
    private byte[] next;
    private long sent;
    private boolean over;

    RangeParts(ReadView view, Range range) {
        this.view = view;
        this.range = range;
        next = range.key();
        hold = view.hold();
    }

    Optional<RangePart> next() {
        if (over) {
            return Optional.empty();
        }
        over = range.countOnly();
        RangeReply reply = over ? read(view.range(range)) : entries();
        return Optional.of(new RangePart(reply, over));
    }

    private RangeReply entries() {
        List<KeyValue> entries = new ArrayList<>();
        long bytes = 0;
        boolean more = true;
        while (more && !isFull() && bytes < ENOUGH_BYTES) {
            RangeReply page = read(view.page(rest().withLimit(atOnce())));
            for (KeyValue entry : page.kvs()) {
                bytes += entry.key().length + entry.value().length;
                next = Keys.successor(entry.key());
            }
            entries.addAll(page.kvs());
            sent += page.kvs().size();
            more = page.more();
        }
        over = !more || isFull();
        long left = over && more ? read(view.range(rest().withCountOnly())).count() : 0;
        return new RangeReply(view.revision(), entries, sent + left, more);
    }

    private boolean isFull() {
        return range.limit() > 0 && sent >= range.limit();
    }

    private long atOnce() {
        int most = range.keysOnly() ? KEYS_AT_ONCE : ENTRIES_AT_ONCE;
        return range.limit() > 0 ? Math.min(most, range.limit() - sent) : most;
    }

    private Range rest() {
        Range rest = Range.of(next, range.rangeEnd()).withRevision(range.revision());
        return range.keysOnly() ? rest.withKeysOnly() : rest;
    }

    private static RangeReply read(Reply reply) {
        return StoreException.unlessFailed(reply, RangeReply.class);
    }

    void close() {
        hold.close();
    }
}
