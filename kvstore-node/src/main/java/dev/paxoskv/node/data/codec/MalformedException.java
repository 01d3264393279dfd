package dev.paxoskv.node.data.codec;

/** Bytes that are not valid: damaged, or sent by a node that breaks the protocol. Nothing of them was used. */
public final class MalformedException extends RuntimeException {
    /** Creates the exception with a description. */
    public MalformedException(String message) {
        super(message);
    }

    /** Creates the exception with a description and its cause. */
    public MalformedException(String message, Throwable cause) {
        super(message, cause);
    }
}
