package dev.paxoskv.node.server.undo;

/** The set of erasures has reached its limit. The message is for the client. */
public final class TooManyErasuresException extends RuntimeException {
    TooManyErasuresException() {
        super(
                "nothing was erased, because too many keys were erased one by one within undo.retention; erase a prefix that they share",
                null,
                false,
                false);
    }
}
