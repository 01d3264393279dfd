package dev.paxoskv.node.server.service.auth;

import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.platform.input.Visible;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Says why a token is not valid. The message is for the log of the node, and never contains the token. */
final class InvalidTokenException extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MAX_QUOTED = 200;

    /** Has no stack trace, because any client can cause it. */
    InvalidTokenException(String cause) {
        super(cause, null, false, false);
    }

    static InvalidTokenException expired(String user, Duration ago) {
        return new InvalidTokenException(
                "the token of %s expired %s ago by the clock of this node".formatted(quote(user), Times.span(ago)));
    }

    static InvalidTokenException unknown(String user) {
        return new InvalidTokenException("the cluster has no user " + quote(user));
    }

    static InvalidTokenException early(String user, Duration left) {
        return new InvalidTokenException("the token of %s becomes valid in %s by the clock of this node"
                .formatted(quote(user), Times.span(left)));
    }

    /** Returns a claim as part of one short line. The client has chosen its content. */
    static String quote(@Nullable Object claim) {
        if (claim == null) {
            return "missing";
        }
        String text = claim.toString();
        return '"' + Visible.line(text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text) + '"';
    }
}
