package dev.paxoskv.node.statemachine.command;

/**
 * Names a write of a client in all its attempts.
 *
 * @param session the id of the client session, and of its lease
 * @param sequence the number of the write in the session
 * @param lowWaterMark the lowest sequence whose result the client still needs. It may rise from attempt to attempt
 */
public record RequestId(long session, long sequence, long lowWaterMark) {

    public boolean isValid() {
        return session != 0 && lowWaterMark >= 0 && lowWaterMark <= sequence;
    }
}
