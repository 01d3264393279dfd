package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.RangeStreamResponse;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to {@code RangeStream}. All parts have the same revision. Only the last part has the header, the count and
 * whether there are more keys. Reads a few keys at a time, so that memory use does not depend on the size of the values.
 */
final class RangeParts implements StreamedAnswer.Parts<RangeStreamResponse> {
    /** A part that has reached this size takes no more keys. */
    private static final int ENOUGH_BYTES = 1 << 20;

    private static final int KEYS_AT_ONCE = 1000;
    private static final int ENTRIES_AT_ONCE = 16;

    private final ReadView view;
    private final ReadView.Hold hold;
    private final Range range;
    private final EtcdReplies replies;
    private byte[] next;
    private long sent;
    private boolean over;

    RangeParts(ReadView view, Range range, EtcdReplies replies) {
        this.view = view;
        this.range = range;
        this.replies = replies;
        next = range.key();
        hold = view.hold();
    }

    @Override
    public @Nullable RangeStreamResponse next() {
        if (over) {
            return null;
        }
        RangeResponse part = range.countOnly() ? count() : entries();
        return RangeStreamResponse.newBuilder().setRangeResponse(part).build();
    }

    private RangeResponse count() {
        over = true;
        return replies.range(read(view.range(range)));
    }

    private RangeResponse entries() {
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
        return over
                ? replies.range(new RangeReply(view.revision(), entries, sent + (more ? left() : 0), more))
                : EtcdReplies.entries(entries);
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

    private long left() {
        return read(view.range(rest().withCountOnly())).count();
    }

    private static RangeReply read(Reply reply) {
        return switch (reply) {
            case RangeReply page -> page;
            case Reply.Failure failure -> throw EtcdErrors.of(failure.code());
            default -> throw new IllegalStateException("unexpected reply to a range: " + reply);
        };
    }

    @Override
    public void close() {
        hold.close();
    }
}
