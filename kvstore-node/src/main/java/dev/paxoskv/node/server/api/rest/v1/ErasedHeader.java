package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.TimeException;
import io.vertx.ext.web.RoutingContext;

/** Only a client that sends this header gets erased versions. Any other would take them for empty values, and write these back. */
final class ErasedHeader {
    private static final String NAME = "X-KV-Erased";
    private static final String VALUE = "mark";

    private ErasedHeader() {}

    static boolean isSent(RoutingContext http) {
        String value = http.request().getHeader(NAME);
        if (value != null && !value.equals(VALUE)) {
            throw Problem.invalid("the only value of the header " + NAME + " is " + VALUE);
        }
        return value != null;
    }

    /** The error for a diff that would lack a key without the header. */
    static RuntimeException missing() {
        return new TimeException(
                TimeException.Kind.BEFORE_START,
                "the diff needs a value that was erased. Use a current client, or send the header '" + NAME + ": "
                        + VALUE + "' to get its key with the action 'erased'");
    }
}
