package dev.paxoskv.node.service;

import dev.paxoskv.node.admission.CallMemory;
import dev.paxoskv.node.fairness.Cost;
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
import java.util.function.LongPredicate;

/** Reads a range a few keys at a time, so that memory use does not depend on the size of the values. */
final class RangeParts {
    private final RequestContext request;
    private final ReadView view;
    private final ReadView.Hold hold;
    private final Range range;
    private RangePage page;
    private long sent;
    private boolean over;

    RangeParts(RequestContext request, ReadView view, Range range) {
        this.request = request;
        this.view = view;
        this.range = range;
        page = new RangePage(request, view, range);
        hold = view.hold();
    }

    /** See {@link Parts.Source#next}. */
    Optional<RangePart> next(LongPredicate reserve) {
        if (over) {
            return Optional.empty();
        }
        if (range.countOnly()) {
            over = true;
            return Optional.of(new RangePart(StoreException.unlessFailed(view.range(range), RangeReply.class), true));
        }
        RangePage rest = page.copy(sent > 0);
        List<KeyValue> entries = new ArrayList<>();
        if (!reserve.test(read(rest, entries))) {
            return Optional.empty();
        }
        page = rest;
        over = !page.hasNext();
        return Optional.of(new RangePart(reply(entries), over));
    }

    /** Returns the size of the part. Whether an answer is sorted must not depend on the free memory. */
    private long read(RangePage from, List<KeyValue> entries) {
        long enough = maySort() ? CallMemory.LARGEST_PART : request.partBytes();
        if (sent > 0) {
            enough = Math.min(enough, RangeRest.PIECE_BYTES);
        }
        long bytes = 0;
        while (from.hasNext() && bytes < enough) {
            long keysThatFit = bytes == 0 ? 1 : Math.ceilDiv((enough - bytes) * entries.size(), bytes);
            for (KeyValue entry :
                    maySort() ? from.next() : from.next(Math.min(keysThatFit, entries.size() + 1L), enough - bytes)) {
                bytes += entry.key().length + entry.value().length;
                entries.add(entry);
            }
        }
        return bytes + Cost.KEY * entries.size();
    }

    /** Only a single part can have another order, because each part continues after the last key of the previous one. */
    private boolean maySort() {
        return sent == 0 && range.sortTarget() != SortTarget.KEY;
    }

    private RangeReply reply(List<KeyValue> entries) {
        if (over && maySort() && view.range(range) instanceof RangeReply sorted) {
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
