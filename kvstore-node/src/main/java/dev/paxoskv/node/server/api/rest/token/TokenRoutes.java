package dev.paxoskv.node.server.api.rest.token;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.paxoskv.node.server.api.rest.request.ChunkedAnswer;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.OnceHeader;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.api.rest.request.Utf8;
import dev.paxoskv.node.server.service.KeyValues;
import dev.paxoskv.node.server.service.Parts;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The token routes {@code /kvstore_keys}, {@code /kvstore_next} and {@code /kvstore/{key}}. They are raw routes, because a key
 * is the raw path, and the list is a stream. All responses are plain text, even errors. Clients retry on 409, so these routes
 * return 409 only if nothing was changed.
 */
public record TokenRoutes(Services services) {
    public static final String KEY = "/kvstore/";

    private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");

    /** Sends all keys. */
    public void listKeys(Exchange exchange) {
        exchange.onlyReads()
                .when(services.keyValues().allKeys(exchange.context()), keys -> new KeyArray(exchange, keys).start());
    }

    /** Sends the token for the next write. */
    public void nextToken(Exchange exchange) {
        exchange.onlyReads()
                .when(
                        services.keyValues().nextToken(exchange.context()),
                        token -> exchange.end(Exchange.TEXT, Buffer.buffer(Long.toString(token))));
    }

    /** Sends the value of a key. */
    public void get(Exchange exchange) {
        byte[] key = exchange.onlyReads().target().pathAfter(KEY);
        exchange.when(
                services.keyValues().find(exchange.context(), key),
                found -> found.ifPresentOrElse(
                        entry -> exchange.end(Exchange.TEXT, Buffer.buffer(entry.value())),
                        () -> exchange.end(Problem.ofStatus(404, "key not found"))));
    }

    /** Writes a key, if the token is the next one. */
    public void write(Exchange exchange) {
        exchange.readBody(services.largestRequest().bytes(), value -> {
            RequestTarget target = exchange.target();
            OnceHeader.read(exchange, target);
            byte[] key = target.pathAfter(KEY);
            if (key.length == 0) {
                throw Problem.invalid("key is required: PUT /kvstore/KEY?token=N");
            }
            TokenWrite write = new TokenWrite(key, value, token(target.text("token")));
            exchange.when(
                    services.keyValues().write(exchange.context(), write),
                    _ -> exchange.end(Exchange.TEXT, Buffer.buffer()));
        });
    }

    /** Answers all other methods on a key. */
    public static void rejectMethod(Exchange exchange) {
        exchange.end(Problem.badRequest("method must be GET POST PUT"));
    }

    /** Accepts any 64-bit integer as a token; the store checks whether it is the right one. */
    private static long token(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            throw Problem.invalid("token is required");
        }
        if (INTEGER.matcher(text).matches()) {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException _) {
                // a number that is too long is rejected like any other invalid number
            }
        }
        throw Problem.invalid("token must be a 64-bit integer; GET /kvstore_next returns the next one");
    }

    /** The keys as one JSON array, without those that are not UTF-8. The client has five minutes to read all of it. */
    private static final class KeyArray extends ChunkedAnswer<KeyValues.SomeKeys> {
        private final long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        private String opening = "[";
        private String separator = "";

        KeyArray(Exchange exchange, Parts<KeyValues.SomeKeys> keys) {
            super(exchange, keys, MediaType.APPLICATION_JSON);
        }

        @Override
        protected Buffer encode(KeyValues.SomeKeys part) {
            StringBuilder json = new StringBuilder(opening);
            opening = "";
            for (byte[] key : part.keys()) {
                String text = Utf8.textOrNull(key);
                if (text != null) {
                    JsonStringEncoder.getInstance()
                            .quoteAsString(text, json.append(separator).append('"'));
                    json.append('"');
                    separator = ",";
                }
            }
            return Buffer.buffer(json.append(part.last() ? "]" : "").toString());
        }

        @Override
        protected boolean isLast(KeyValues.SomeKeys part) {
            return part.last();
        }

        @Override
        protected long patienceMillis() {
            return TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        }
    }
}
