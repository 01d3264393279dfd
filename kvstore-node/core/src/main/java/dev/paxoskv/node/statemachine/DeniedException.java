package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;

/** A client may not do what it asked for. Nothing was done. */
public final class DeniedException extends IllegalStateException {
    private final ErrorCode code;

    /** The rejection for a reason. */
    public DeniedException(ErrorCode code) {
        super(code.message());
        this.code = code;
    }

    /** Why. */
    public ErrorCode code() {
        return code;
    }
}
