package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.client.internal.wire.Wire;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Exchanges a password for a token, and replaces the token long before it expires. Used by one thread. */
final class TokenLogin implements Login {
    /** A token is valid for five minutes. */
    private static final long USE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int LONGEST_REPLY = 64 << 10;
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int SERVER_ERRORS = 500;
    /** The answers to a login while authentication is disabled. A wrong password gets another code. */
    private static final Set<String> WITHOUT_AUTHENTICATION = Set.of("auth_not_enabled", "permission_denied");

    private final LongSupplier nanoTime;
    private final UserPassword credentials;
    private @Nullable String token;
    private long requested;

    TokenLogin(UserPassword credentials, LongSupplier nanoTime) {
        this.credentials = credentials;
        this.nanoTime = nanoTime;
    }

    @Override
    public HttpReply send(Sender sender, Request request) throws IOException {
        if (request.path().equals(AuthCalls.LOGIN_PATH)) {
            return logIn(sender, request).asResponse();
        }
        if (token == null || nanoTime.getAsLong() - requested >= USE_NANOS) {
            token = null;
            requested = nanoTime.getAsLong();
            Reply reply = logIn(sender, request);
            if (WITHOUT_AUTHENTICATION.contains(Problem.parse(reply.body()).code())) {
                return sender.send(request.authorized("Bearer none")); // such a node ignores every login
            }
            if (reply.status() != OK) {
                return reply.asResponse();
            }
            token = reply.token();
        }
        HttpReply response = sender.send(request.authorized("Bearer " + token));
        if (response.status() == UNAUTHORIZED) {
            token = null;
        }
        return response;
    }

    /** Whatever goes wrong here, the request itself was not sent, so that even a write may go to another endpoint. */
    private Reply logIn(Sender sender, Request request) throws IOException {
        Call call = AuthCalls.login(credentials.user(), credentials.password());
        Reply reply;
        try {
            HttpReply response = sender.send(
                    new Request(request.endpoint(), call.method(), call.target(), call.body(), call.headers()));
            try (InputStream in = response.body()) {
                reply = new Reply(response.status(), response.headers(), in.readNBytes(LONGEST_REPLY));
            }
        } catch (ConnectException | SSLHandshakeException unsent) {
            throw unsent;
        } catch (IOException e) {
            ConnectException failure = new ConnectException("the login failed: " + e.getMessage());
            failure.initCause(e);
            throw failure;
        }
        if (reply.status() >= SERVER_ERRORS) {
            throw new ConnectException(
                    "the login failed: " + Problem.parse(reply.body()).detail() + " (HTTP " + reply.status() + ")");
        }
        return reply;
    }

    private record Reply(int status, Map<String, String> headers, byte[] body) {
        HttpReply asResponse() {
            return new HttpReply(status, headers, new ByteArrayInputStream(body));
        }

        String token() {
            try {
                return Wire.read(body, AuthWire.Token.class).token();
            } catch (IllegalArgumentException e) {
                return ""; // the response of a proxy, or of another port
            }
        }
    }
}
