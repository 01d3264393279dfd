package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import org.jspecify.annotations.Nullable;

/** A client may not do what it asked for. Nothing was done. */
public final class DeniedException extends IllegalStateException {
    private final ErrorCode code;
    private final transient @Nullable Denial denial;

    /** The rejection for a reason. */
    public DeniedException(ErrorCode code) {
        super(code.message());
        this.code = code;
        denial = null;
    }

    /** The rejection for a missing permission. */
    public DeniedException(Denial denial) {
        super(ErrorCode.PERMISSION_DENIED.message());
        code = ErrorCode.PERMISSION_DENIED;
        this.denial = denial;
    }

    /** The missing permission; null if the cause is another one. */
    public @Nullable Denial denial() {
        return denial;
    }

    /** Why. */
    public ErrorCode code() {
        return code;
    }
}
