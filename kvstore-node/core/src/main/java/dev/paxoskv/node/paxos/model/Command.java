package dev.paxoskv.node.paxos.model;

/**
 * A client's command in the log. The protocol does not interpret the payload. The state machine uses (session, sequence) to
 * execute the command once, even if it is chosen several times.
 *
 * @param session the session of the node that received the command from its client
 * @param sequence the command's number in that session, from 1; 0 opens the session
 * @param lowWaterMark the session's low-water mark: every sequence below it has a result and will not be retried
 * @param payload the encoded operation
 */
public record Command(long session, long sequence, long lowWaterMark, Payload payload) {

    /** The size of a command in an encoded entry, without its payload. */
    static final int HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;

    /** Creates a command whose payload is a whole array. The array is not copied and must not be changed afterwards. */
    public Command(long session, long sequence, long lowWaterMark, byte[] payload) {
        this(session, sequence, lowWaterMark, new Payload(payload));
    }

    /** The size of this command in an encoded entry. */
    public int encodedSize() {
        return HEADER_BYTES + payload.size();
    }

    @Override
    public String toString() {
        return "Command[" + Long.toHexString(session) + "/" + sequence + ", low-water mark " + lowWaterMark + ", "
                + payload.size() + " bytes]";
    }
}
