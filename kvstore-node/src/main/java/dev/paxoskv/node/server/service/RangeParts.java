package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.KeyValues.RangePart;
import dev.paxoskv.node.statemachine.RangeTail;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Cuts a large range into parts: the pieces of one message, or the messages of a stream. If the transport copies each part when it
 * is sent, all are encoded into one array, so the garbage collector has no work. It requires a hold of its view.
 */
final class RangeParts {
    /** An event loop encrypts and sends this much in about a millisecond, while its other calls wait. */
    private static final int PART_BYTES = 256 << 10;

    /** A piece that has waited this long for its turn grows, or the long reads of others would starve its answer. */
    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int LARGEST_PIECE_BYTES = 4 << 20;

    /** The array and the copy of a piece must fit the room that the message has reserved. */
    private static final int LEAST_PIECES = 8;

    private static final byte[] NO_ARRAY = {};

    private final RequestContext request;
    private final ReadView view;
    private final Range range;
    private RangeTail tail;
    private byte[] spare = NO_ARRAY;

    // of one message
    private int pieceBytes = PART_BYTES;
    private long waitedNanos;
    private long encodedBytes;

    // of a stream
    private long sentEntries;
    private long unsentBytes;

    /** Takes the tail of a reply, or an empty one for a stream. */
    RangeParts(RequestContext request, ReadView view, Range range, RangeTail tail) {
        this.request = request;
        this.view = view;
        this.range = range;
        this.tail = tail;
        waitedNanos = request.waitedNanos();
    }

    /** Returns the size of a piece from that of the last one, and from its own wait for a turn. */
    static int nextPieceBytes(int last, long waitedNanos, long messageBytes) {
        int most = Math.clamp(messageBytes / LEAST_PIECES, PART_BYTES, LARGEST_PIECE_BYTES);
        return Math.clamp(waitedNanos >= LONG_WAIT_NANOS ? 2L * last : last / 2, PART_BYTES, most);
    }

    /** Returns the next piece of a message. The whole message has its room, and has counted for the limits of its class. */
    Optional<RangePart> nextPiece() {
        pieceBytes = nextPieceBytes(pieceBytes, request.waitedNanos() - waitedNanos, tail.encodedBytes());
        waitedNanos = request.waitedNanos();
        ByteBuffer encoded = tail.encode(pieceBytes, spare);
        encodedBytes += encoded.remaining();
        if (tail.hasNext() ? encodedBytes >= tail.encodedBytes() : encodedBytes != tail.encodedBytes()) {
            throw new IllegalStateException(
                    "a range has another size than " + tail.encodedBytes() + " when it is read");
        }
        return part(reply(List.of(), 0, false), encoded, !tail.hasNext(), true);
    }

    /** Returns the next message of a stream: see {@link Parts.Source#next}. The first has objects, like a small range. */
    Optional<RangePart> nextMessage(LongPredicate reserve) {
        RangeTail rest = tail.copy();
        boolean isFirst = sentEntries == 0;
        if (isFirst) {
            Reply.Failure error = view.scan(range, rest);
            if (error != null) {
                throw new StoreException(error);
            }
            if (range.countOnly()) {
                return whole(StoreException.unlessFailed(view.range(range), RangeReply.class), reserve);
            }
            if (isSorted(rest) && view.range(range) instanceof RangeReply sorted) {
                return whole(sorted, reserve);
            }
        }
        byte[] reused = spare;
        spare = NO_ARRAY; // a stream that waits for room keeps nothing
        int share = request.partBytes();
        long limit = rest.entries();
        List<KeyValue> objects = isFirst ? rest.read(share) : List.of();
        ByteBuffer encoded = isFirst ? ByteBuffer.wrap(NO_ARRAY) : rest.encode(Math.min(share, PART_BYTES), reused);
        long entries = limit - rest.entries();
        long bytes = rest.bytesRead() + Cost.KEY * entries;
        request.sent(rest.bytesRead(), entries);
        if (!reserve.test(unsentBytes + bytes)) {
            return Optional.empty();
        }
        tail = rest;
        sentEntries += entries;
        boolean readsAhead = bytes + PART_BYTES <= share;
        unsentBytes = readsAhead ? bytes : 0;
        return tail.hasNext()
                ? part(reply(objects, 0, false), encoded, false, readsAhead)
                : part(reply(objects, sentEntries + keysBeyondLimit(), tail.nextKey() != null), encoded, true, false);
    }

    /** Only a single message can have another order. Whether an answer is sorted must not depend on the free memory. */
    private boolean isSorted(RangeTail all) {
        return range.sortTarget() != SortTarget.KEY
                && all.endsWithin(CallMemory.LARGEST_PART, RangePage.entriesAtOnce(range));
    }

    private Optional<RangePart> whole(RangeReply reply, LongPredicate reserve) {
        Meter.sent(request, reply);
        return reserve.test(request.answerBytes())
                ? part(reply, ByteBuffer.wrap(NO_ARRAY), true, false)
                : Optional.empty();
    }

    private long keysBeyondLimit() {
        byte[] next = tail.nextKey();
        return next == null
                ? 0
                : RangePage.count(view, Range.of(next, range.rangeEnd()).withRevision(range.revision()));
    }

    private RangeReply reply(List<KeyValue> entries, long count, boolean more) {
        return new RangeReply(view.revision(), entries, count, more);
    }

    /** Keeps the array only while the room of the answer covers it. */
    @SuppressWarnings("ByteBufferBackingArray") // a part starts with its array
    private Optional<RangePart> part(RangeReply reply, ByteBuffer encoded, boolean last, boolean readsAhead) {
        boolean keeps = !last && readsAhead && request.takesPieces() && encoded.capacity() <= 2L * encoded.limit();
        spare = keeps ? encoded.array() : NO_ARRAY;
        return Optional.of(new RangePart(reply, encoded, last, readsAhead));
    }
}
