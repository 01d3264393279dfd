package dev.paxoskv.node.tools.rest;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;

/** The work of a tool cannot continue. The message tells the administrator why, and what to do. */
public class OperationFailure extends RuntimeException {
    /** The causes that callers tell apart. The command line has an exit code for each. */
    public enum Kind {
        /** A setting is invalid. */
        INVALID,
        /** A key, a member or a zone does not exist. */
        NOT_FOUND,
        /** The state of a store does not allow the step. */
        CONFLICT,
        /** A store has not answered in time. A write may have taken effect. */
        UNAVAILABLE,
        /** Any other cause. */
        FAILED
    }

    private final Kind kind;

    public OperationFailure(Kind kind, String message) {
        // users need the message, not a stack trace
        super(message, null, false, false);
        this.kind = kind;
    }

    /** Returns the failure for an error of the client. */
    public static OperationFailure of(PaxosKvException error) {
        return new OperationFailure(kindOf(error), error.getMessage());
    }

    private static Kind kindOf(PaxosKvException error) {
        return switch (error) {
            case NotFoundException _ -> Kind.NOT_FOUND;
            case UnavailableException _, LeaseLostException _ -> Kind.UNAVAILABLE;
            case UnknownOutcomeException _ when !isOfAnotherServer(error) -> Kind.UNAVAILABLE;
            default ->
                switch (error.status()) {
                    case 409, 412 -> Kind.CONFLICT;
                    case 503, 504 -> Kind.UNAVAILABLE;
                    default -> Kind.FAILED;
                };
        };
    }

    /** Each error of a node has a code. For that of a proxy, the kind follows from the status alone. */
    private static boolean isOfAnotherServer(PaxosKvException error) {
        return error.status() != 0 && error.code().isEmpty();
    }

    public Kind kind() {
        return kind;
    }
}
