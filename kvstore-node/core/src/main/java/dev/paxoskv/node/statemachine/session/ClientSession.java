package dev.paxoskv.node.statemachine.session;

import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.ReplyCodec;
import dev.paxoskv.node.statemachine.command.ReplySize;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The results of a client's writes from its low-water mark on. It follows the rules of a member's {@link Session}, but has no
 * ring buffer: there are thousands of these sessions, and their clients may skip sequences. Only its table changes it.
 */
public final class ClientSession {
    /** The objects around a reply. */
    private static final int RESULT_BYTES = 96;

    /** The reply of a write, and the digest of its request. */
    public record Result(long digest, Reply reply) {
        long bytes() {
            return RESULT_BYTES + ReplySize.of(reply);
        }
    }

    private final long id;
    private final long owner;
    private final NavigableMap<Long, Result> results = new TreeMap<>();
    private long lowWaterMark;
    private long bytes;

    ClientSession(long id, long owner) {
        this.id = id;
        this.owner = owner;
    }

    long id() {
        return id;
    }

    /** Identifies the user who has opened it. */
    public long owner() {
        return owner;
    }

    public long lowWaterMark() {
        return lowWaterMark;
    }

    /** Returns null if no write with this sequence was executed, or if the sequence is below the mark. */
    public @Nullable Result result(long sequence) {
        return results.get(sequence);
    }

    long bytes() {
        return bytes;
    }

    void store(long sequence, Result result) {
        results.put(sequence, result);
        bytes += result.bytes();
    }

    void raiseLowWaterMark(long mark) {
        lowWaterMark = Math.max(lowWaterMark, mark);
        while (!results.isEmpty() && results.firstKey() < lowWaterMark) {
            bytes -= results.pollFirstEntry().getValue().bytes();
        }
    }

    void writeTo(BinaryWriter out) {
        out.putFixed(id).putFixed(owner).putVarint(lowWaterMark).putVarint(results.size());
        results.forEach((sequence, result) ->
                ReplyCodec.write(out.putVarint(sequence).putFixed(result.digest()), result.reply()));
    }

    static ClientSession read(BinaryReader in) {
        ClientSession session = new ClientSession(in.getFixed(), in.getFixed());
        session.raiseLowWaterMark(in.getVarint());
        for (int left = in.getCount(); left > 0; left--) {
            session.store(in.getVarint(), new Result(in.getFixed(), ReplyCodec.read(in)));
        }
        return session;
    }
}
