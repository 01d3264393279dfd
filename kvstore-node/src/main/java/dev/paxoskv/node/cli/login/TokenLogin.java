package dev.paxoskv.node.cli.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cli.http.HttpReply;
import dev.paxoskv.node.cli.http.Login;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Exchanges a password for a token, and replaces the token long before it expires. Used by one thread. */
final class TokenLogin implements Login {
    private static final String PATH = "/api/v1/auth/login";
    /** A token is valid for five minutes. */
    private static final long USE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int LONGEST_REPLY = 64 << 10;
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int SERVER_ERRORS = 500;
    /** The answers to a login while authentication is disabled. A wrong password gets another code. */
    private static final Set<String> WITHOUT_AUTHENTICATION = Set.of("auth_not_enabled", "permission_denied");

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Consumer<String> warnings;
    private final LongSupplier nanoTime;
    private Credentials credentials;
    private @Nullable String token;
    private long requested;

    TokenLogin(Credentials credentials, LongSupplier nanoTime, Consumer<String> warnings) {
        this.warnings = warnings;
        this.credentials = credentials;
        this.nanoTime = nanoTime;
    }

    @Override
    public HttpReply send(Sender sender, Request request) throws IOException {
        if (request.path().equals(PATH)) {
            return logIn(sender, request).asResponse();
        }
        if (token == null || nanoTime.getAsLong() - requested >= USE_NANOS) {
            token = null;
            requested = nanoTime.getAsLong();
            Reply reply = logIn(sender, request);
            if (WITHOUT_AUTHENTICATION.contains(reply.field("code"))) {
                return sender.send(request.authorized("Bearer none")); // such a node ignores every login
            }
            if (reply.status() != OK) {
                return reply.asResponse();
            }
            token = reply.field("token");
        }
        return sender.send(request.authorized("Bearer " + token));
    }

    private Reply logIn(Sender sender, Request request) throws IOException {
        Reply reply = logInAs(credentials, sender, request);
        Credentials otherwise = credentials.otherwise();
        if (reply.status() != UNAUTHORIZED || otherwise == null) {
            return reply;
        }
        Reply second = logInAs(otherwise, sender, request);
        if (second.status() != OK) {
            return reply;
        }
        credentials = otherwise;
        warnings.accept("logged in as " + otherwise.user() + " after the whole name with its colon was rejected;"
                + " give the password only once, because audit logs record rejected names");
        return second;
    }

    /** Whatever goes wrong here, the request itself was not sent, so that even a write may go to another endpoint. */
    private static Reply logInAs(Credentials credentials, Sender sender, Request request) throws IOException {
        byte[] body = JSON.writeValueAsBytes(
                JSON.createObjectNode().put("user", credentials.user()).put("password", credentials.password()));
        Reply reply;
        try {
            HttpReply response = sender.send(
                    new Request(request.endpoint(), "POST", PATH, body, Map.of("Content-Type", "application/json")));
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
            throw new ConnectException("the login failed: " + reply.field("detail") + " (HTTP " + reply.status() + ")");
        }
        return reply;
    }

    private record Reply(int status, Map<String, String> headers, byte[] body) {
        HttpReply asResponse() {
            return new HttpReply(status, headers, new ByteArrayInputStream(body));
        }

        String field(String name) {
            try {
                JsonNode json = JSON.readTree(body);
                return json.path(name).asText("");
            } catch (IOException _) {
                return ""; // the response of a proxy, or of another port
            }
        }
    }
}
