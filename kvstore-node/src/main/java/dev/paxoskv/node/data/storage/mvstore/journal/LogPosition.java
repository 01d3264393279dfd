package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import java.nio.ByteBuffer;

/**
 * The Paxos state of a checkpoint, except the entries.
 *
 * @param journal the journal position from which to replay
 * @param promised the promise
 * @param chosenUpTo the last slot of the prefix that the log proves to be chosen
 * @param truncatedUpTo the last slot that the log no longer has
 */
public record LogPosition(long journal, Ballot promised, long chosenUpTo, long truncatedUpTo) {
    public static final LogPosition START = new LogPosition(0, Ballot.ZERO, 0, 0);

    /** Returns the same position with a promise that is at least this one. */
    public LogPosition promised(Ballot ballot) {
        return new LogPosition(journal, Ballot.max(promised, ballot), chosenUpTo, truncatedUpTo);
    }

    /** Returns the same position with a chosen prefix that reaches at least this slot. */
    public LogPosition chosen(long slot) {
        return new LogPosition(journal, promised, Math.max(chosenUpTo, slot), truncatedUpTo);
    }

    /** Returns the same state at a later position of the journal. */
    public LogPosition reached(long position) {
        return new LogPosition(position, promised, chosenUpTo, truncatedUpTo);
    }

    /** Returns the same position without the slots up to this one, which are known to be chosen. */
    public LogPosition truncated(long slot) {
        return new LogPosition(journal, promised, Math.max(chosenUpTo, slot), Math.max(truncatedUpTo, slot));
    }

    public byte[] encoded() {
        return ByteBuffer.allocate(5 * Long.BYTES)
                .putLong(journal)
                .putLong(promised.round())
                .putLong(promised.member().value())
                .putLong(chosenUpTo)
                .putLong(truncatedUpTo)
                .array();
    }

    public static LogPosition decode(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        return new LogPosition(
                in.getLong(), new Ballot(in.getLong(), new MemberId(in.getLong())), in.getLong(), in.getLong());
    }
}
