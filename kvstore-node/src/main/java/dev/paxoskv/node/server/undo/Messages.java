package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.undo.Erasures;

/**
 * What members ask each other about their undo histories. Each question and answer carries the erasures of its sender. They
 * travel as reports, so they need no feature level: a member without an undo history declines them.
 */
final class Messages {
    /** The first byte of a question. Other reports are asked for in JSON. */
    static final int MARK = 0;

    /** An answer must arrive within the deadline of a report, and must not delay the messages of the protocol. */
    static final int PART_BYTES = 256 << 10;

    private Messages() {}

    /**
     * A question.
     *
     * @param before asks for the newest segment that begins before this revision; 0 for none
     * @param position asks for the bytes of the file {@code id} from here on; -1 for none
     */
    record Question(Erasures erasures, long before, long id, long position) {
        Question(Erasures erasures, long before) {
            this(erasures, before, 0, -1);
        }

        byte[] encode() {
            return new BinaryWriter()
                    .putByte(MARK)
                    .putBytes(erasures.encode())
                    .putVarint(before)
                    .putFixed(id)
                    .putVarint(position)
                    .toBytes();
        }

        static Question decode(byte[] bytes) {
            BinaryReader in = new BinaryReader(bytes, "question of a member");
            in.getByte();
            return new Question(Erasures.decode(in.getBytes()), in.getVarint(), in.getFixed(), in.getVarint());
        }
    }

    /**
     * An answer.
     *
     * @param isDurable whether the member has stored its erasures, which include those of the question
     * @param oldest the revision from which it has all changes; {@link Long#MAX_VALUE} if it does not know that now
     * @param oldestMillis the earliest time that leads to such a revision; {@link Long#MAX_VALUE} if that is unknown
     * @param wantsMore whether it would copy older changes from a member that has them
     * @param bytes the trailer or the bytes that were asked for; empty if there are none
     */
    record Answer(
            Erasures erasures, boolean isDurable, long oldest, long oldestMillis, boolean wantsMore, byte[] bytes) {
        byte[] encode() {
            return new BinaryWriter()
                    .putBytes(erasures.encode())
                    .putByte(isDurable ? 1 : 0)
                    .putVarint(oldest)
                    .putVarint(oldestMillis)
                    .putByte(wantsMore ? 1 : 0)
                    .putBytes(bytes)
                    .toBytes();
        }

        static Answer decode(byte[] bytes) {
            BinaryReader in = new BinaryReader(bytes, "answer of a member");
            return new Answer(
                    Erasures.decode(in.getBytes()),
                    in.getByte() == 1,
                    in.getVarint(),
                    in.getVarint(),
                    in.getByte() == 1,
                    in.getBytes());
        }
    }
}
