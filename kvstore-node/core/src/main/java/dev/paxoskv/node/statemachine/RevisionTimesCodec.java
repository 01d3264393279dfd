package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.RevisionTimes.Span;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The times of revisions in bytes, before those of the other tables. A state without times consists of the latter alone,
 * which versions without times can read.
 */
final class RevisionTimesCodec {

    /** The first byte; the other tables use other ones. */
    private static final int WITH_TIMES = 19;

    /** The times, and the bytes that follow them. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Decoded(RevisionTimes times, byte[] others) {}

    private RevisionTimesCodec() {}

    static BinaryWriter encode(RevisionTimes times, BinaryWriter others) {
        List<Span> spans = times.spans();
        if (spans.isEmpty()) {
            return others;
        }
        BinaryWriter out = new BinaryWriter()
                .putByte(WITH_TIMES)
                .putVarint(times.droppedUpTo())
                .putVarint(times.behindSince())
                .putVarint(spans.size());
        Span last = Span.undated(0, 0);
        for (Span span : spans) {
            out.putVarint(span.revision() - last.revision())
                    .putVarint(span.from() - last.to())
                    .putVarint(span.to() - span.from())
                    .putByte(span.dated() ? 1 : 0);
            last = span;
        }
        return out.putBytesOf(others);
    }

    static Decoded decode(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != WITH_TIMES) {
            return new Decoded(RevisionTimes.NONE, bytes);
        }
        BinaryReader in = new BinaryReader(bytes, "times of revisions");
        in.getByte();
        long droppedUpTo = in.getVarint();
        long behindSince = in.getVarint();
        List<Span> spans = new ArrayList<>();
        Span last = Span.undated(0, 0);
        for (int left = in.getCount(); left > 0; left--) {
            long revision = last.revision() + in.getVarint();
            long from = last.to() + in.getVarint();
            last = new Span(revision, from, from + in.getVarint(), in.getByte() == 1);
            spans.add(last);
        }
        if (spans.isEmpty()) {
            throw in.damaged("there is none");
        }
        byte[] others = in.getBytes();
        in.requireEnd();
        spans.removeLast();
        return new Decoded(new RevisionTimes(droppedUpTo, spans, last, behindSince), others);
    }
}
