package dev.paxoskv.node.server.replica.request;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;

/** An error reply of the store. Has no stack trace: it is a response, not a bug. */
public final class StoreException extends RuntimeException {
    private final transient Failure failure;

    public StoreException(Failure failure) {
        super(failure.code().message(), null, false, false);
        this.failure = failure;
    }

    /** An error that a service has found at a revision of the store. */
    public StoreException(ErrorCode code, long revision) {
        this(new Failure(code, revision));
    }

    /**
     * Returns a reply as the type that its operation has.
     *
     * @throws StoreException if it is an error
     */
    public static <R extends Reply> R unlessFailed(Reply reply, Class<R> type) {
        if (reply instanceof Failure failure) {
            throw new StoreException(failure);
        }
        return type.cast(reply);
    }

    /** The reply. */
    public Failure failure() {
        return failure;
    }
}
