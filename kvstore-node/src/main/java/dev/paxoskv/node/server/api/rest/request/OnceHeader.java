package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.server.service.SessionAttempt;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerResponse;
import java.util.Set;

/**
 * The header that makes a request an attempt of a write in a client session. It needs a parameter beside it, so that a request whose
 * header a proxy has dropped is rejected instead of executed again.
 */
public final class OnceHeader {
    public static final String PARAMETER = "once";

    /** No stored result has these statuses: the node has failed to send it. */
    private static final Set<Integer> UNDELIVERED = Set.of(429, 500, 503, 504);

    private OnceHeader() {}

    /** Passes the header of a write to the services, and returns whether there is one. */
    public static boolean read(Exchange exchange, RequestTarget target) {
        MultiMap headers = exchange.request().headers();
        boolean isWanted = target.flag(PARAMETER);
        if (isWanted != headers.contains(SessionAttempt.ID)) {
            throw Problem.invalid("an exactly-once write needs both the header X-KV-Once and the parameter once=true");
        }
        if (isWanted) {
            SessionAttempt attempt = SessionAttempt.parse(headers.getAll(SessionAttempt.ID));
            if (attempt == null) {
                throw Problem.invalid(ErrorCode.INVALID_REQUEST_ID.message());
            }
            exchange.context().attempts(attempt);
            exchange.routing().addHeadersEndHandler(_ -> markResult(exchange.response(), attempt));
        }
        return isWanted;
    }

    private static void markResult(HttpServerResponse response, SessionAttempt attempt) {
        String result = attempt.result();
        if (result != null && !UNDELIVERED.contains(response.getStatusCode())) {
            response.putHeader(SessionAttempt.RESULT, result);
        }
    }
}
