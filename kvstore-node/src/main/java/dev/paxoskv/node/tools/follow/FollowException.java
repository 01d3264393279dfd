package dev.paxoskv.node.tools.follow;

import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.util.List;

/** Following, a comparison or a cut-over cannot continue. The message tells the administrator why, and what to do. */
public final class FollowException extends OperationFailure {
    public FollowException(Kind kind, String message) {
        super(kind, message);
    }

    /** Returns the exception for a call that is not repeated. */
    public static FollowException of(StoreFailure call) {
        return new FollowException(call.isTransient() ? Kind.UNAVAILABLE : Kind.FAILED, call.getMessage());
    }

    static FollowException conflict(String message) {
        return new FollowException(Kind.CONFLICT, message);
    }

    /** Adds a line to an exception of this class, or to a {@link StoreFailure}. */
    static FollowException with(RuntimeException cause, String advice) {
        FollowException failure = cause instanceof StoreFailure call ? of(call) : (FollowException) cause;
        return new FollowException(failure.kind(), failure.getMessage() + "\n" + advice);
    }

    /** Fails if there are reasons, and lists them under the heading. */
    static void refuse(String heading, List<String> reasons) {
        if (!reasons.isEmpty()) {
            throw conflict(heading + ":\n  " + String.join("\n  ", reasons));
        }
    }
}
