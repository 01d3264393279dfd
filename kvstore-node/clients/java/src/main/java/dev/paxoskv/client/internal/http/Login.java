package dev.paxoskv.client.internal.http;

import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/** Adds the identity of the user to requests. */
public interface Login {
    /** Sends requests without an identity. */
    Login NONE = (sender, request) -> sender.send(request);

    /**
     * Sends the request with the identity, possibly after a request to log in.
     *
     * @throws java.net.ConnectException if the server did not get the whole request, so it has not executed it
     */
    HttpReply send(Sender sender, Request request) throws IOException;

    /** Returns a login that sends this value of the header {@code Authorization}. */
    static Login withHeader(String authorization) {
        return (sender, request) -> sender.send(request.authorized(authorization));
    }

    /** Sends requests unchanged. */
    interface Sender {
        HttpReply send(Request request) throws IOException;
    }

    /** The arguments of {@link Http#send}. */
    record Request(URI endpoint, String method, String path, byte[] body, Map<String, String> headers) {
        public Request authorized(String authorization) {
            Map<String, String> all = new HashMap<>(headers);
            all.put("Authorization", authorization);
            return new Request(endpoint, method, path, body, all);
        }
    }
}
