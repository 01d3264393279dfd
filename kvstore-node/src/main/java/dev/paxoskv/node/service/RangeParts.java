package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.request.StoreException;
import dev.paxoskv.node.service.KeyValues.RangePart;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a range a few keys at a time, so that memory use does not depend on the size of the values. */
final class RangeParts {
    /** A part that has reached this size takes no more keys. */
    private static final int ENOUGH_BYTES = 1 << 20;

    private final ReadView view;
    private final ReadView.Hold hold;
    private final Range range;
    private final RangePage page;
    private long sent;
    private boolean over;

    RangeParts(RequestContext request, ReadView view, Range range) {
        this.view = view;
        this.range = range;
        page = new RangePage(request, view, range);
        hold = view.hold();
    }

    Optional<RangePart> next() {
        if (over) {
            return Optional.empty();
        }
        over = range.countOnly();
        RangeReply reply = over ? StoreException.unlessFailed(view.range(range), RangeReply.class) : entries();
        return Optional.of(new RangePart(reply, over));
    }

    private RangeReply entries() {
        List<KeyValue> entries = new ArrayList<>();
        long bytes = 0;
        while (page.hasNext() && bytes < ENOUGH_BYTES) {
            for (KeyValue entry : page.next()) {
                bytes += entry.key().length + entry.value().length;
                entries.add(entry);
            }
        }
        over = !page.hasNext();
        // only a single part can have another order, because each part continues after the last key of the previous one
        boolean sorts = over && sent == 0 && range.sortTarget() != SortTarget.KEY;
        if (sorts && view.range(range) instanceof RangeReply sorted) {
            return sorted;
        }
        sent += entries.size();
        boolean more = page.continuation().isPresent();
        long left = over && more ? page.count() : 0;
        return new RangeReply(view.revision(), entries, sent + left, more);
    }

    void close() {
        hold.close();
    }
}
