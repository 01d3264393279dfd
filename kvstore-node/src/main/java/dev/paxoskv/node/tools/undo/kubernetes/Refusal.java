package dev.paxoskv.node.tools.undo.kubernetes;

/** A state that cannot be restored safely. The message says why, and what to do. */
public final class Refusal extends RuntimeException {
    public Refusal(String message) {
        super(message, null, false, false);
    }
}
