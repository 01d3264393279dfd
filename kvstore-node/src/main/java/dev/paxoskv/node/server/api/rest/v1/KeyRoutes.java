package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.OnceHeader;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.Precondition;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Written;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.core.MediaType;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * One key of v1: {@code /api/v1/kv/{key}} with GET, HEAD, PUT and DELETE. The key is the rest of the path, or the parameter
 * {@code key_base64}; the value is the bare body. These are raw routes, because Quarkus REST normalizes paths.
 */
public record KeyRoutes(Services services) {
    public static final String COLLECTION = "/api/v1/kv";
    public static final String PREFIX = COLLECTION + "/";

    private static final String REVISION = "X-KV-Revision";

    /** Sends the value of a key. */
    public void get(Exchange exchange) {
        RequestTarget target =
                exchange.onlyReads().target().requireOnly(RequestTarget.KEY_BASE64, "revision", "at", "consistency");
        Range key = Range.of(key(target));
        Consistency consistency = target.consistency();
        Range range = key.withRevision(target.positive("revision", 0));
        exchange.when(
                RevisionResource.readAt(
                        services,
                        exchange,
                        range,
                        read -> services.keyValues().range(exchange.context(), read, consistency, Function.identity())),
                reply -> answerRead(exchange, reply));
    }

    private static void answerRead(Exchange exchange, RangeReply reply) {
        HttpServerResponse response = exchange.response().putHeader(REVISION, Long.toString(reply.revision()));
        if (reply.kvs().isEmpty()) {
            exchange.end(Problem.noKey());
            return;
        }
        KeyValue entry = reply.kvs().getFirst();
        describe(response, entry.modRevision(), entry.createRevision(), entry.version());
        describeLease(response, entry.lease());
        response.putHeader(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT);
        if (EntityTags.isKnown(exchange.request().headers(), entry.modRevision())) {
            exchange.end(304);
            return;
        }
        response.putHeader("X-Content-Type-Options", "nosniff");
        String accept = Objects.requireNonNullElse(exchange.request().getHeader(HttpHeaderNames.ACCEPT), "");
        if (accept.contains(MediaType.APPLICATION_JSON)) {
            exchange.end(MediaType.APPLICATION_JSON, Buffer.buffer(EntryJson.document(entry)));
        } else {
            boolean text = accept.contains("text/plain") || accept.contains("text/*");
            exchange.end(text ? Exchange.TEXT : MediaType.APPLICATION_OCTET_STREAM, Buffer.buffer(entry.value()));
        }
    }

    /** Writes a key. */
    public void put(Exchange exchange) {
        exchange.readBody(services.largestRequest().bytes(), value -> {
            exchange.context().countDecoded(value.length);
            RequestTarget target =
                    exchange.target().requireOnly(RequestTarget.KEY_BASE64, "lease", "ttl", OnceHeader.PARAMETER);
            OnceHeader.read(exchange, target);
            byte[] key = key(target);
            Precondition precondition = EntityTags.forWrite(exchange.request().headers(), key);
            String id = target.text("lease");
            String ttl = target.text("ttl");
            if (id != null && ttl != null) {
                throw Problem.invalid("lease and ttl cannot be combined");
            }
            Put put = new Put(key, value, id == null ? 0 : Parameters.leaseId("lease", id), false, false, false);
            long seconds = ttl == null ? 0 : Parameters.seconds("ttl", ttl, 1);
            LongConsumer attached = lease -> describeLease(exchange.response(), lease);
            whenWritten(
                    exchange,
                    services.keyValues().put(exchange.context(), put, seconds, precondition, attached),
                    written -> answerPut(exchange, written));
        });
    }

    private static void answerPut(Exchange exchange, Written put) {
        HttpServerResponse response = requireSuccess(exchange, put);
        KeyValue before = put.before();
        if (before != null) {
            describe(response, put.revision(), before.createRevision(), before.version() + 1);
        } else if (put.known()) {
            describe(response, put.revision(), put.revision(), 1);
        } else {
            response.putHeader(HttpHeaderNames.ETAG, EntityTags.tag(put.revision()));
        }
        exchange.end(put.known() && !put.existed() ? 201 : 200);
    }

    /** Deletes a key. */
    public void delete(Exchange exchange) {
        RequestTarget target = exchange.target().requireOnly(RequestTarget.KEY_BASE64, OnceHeader.PARAMETER);
        OnceHeader.read(exchange, target);
        byte[] key = key(target);
        Precondition precondition = EntityTags.forWrite(exchange.request().headers(), key);
        whenWritten(exchange, services.keyValues().delete(exchange.context(), key, precondition), deletion -> {
            requireSuccess(exchange, deletion);
            if (!deletion.existed()) {
                throw new ProblemException(Problem.noKey());
            }
            exchange.end(204);
        });
    }

    /** A write that fails while it reads for its precondition has no unknown outcome. */
    private static void whenWritten(Exchange exchange, CompletableFuture<Written> write, Consumer<Written> answer) {
        exchange.when(
                write,
                answer,
                failure -> (exchange.context().writes() ? exchange : exchange.onlyReads()).fail(failure));
    }

    private static HttpServerResponse requireSuccess(Exchange exchange, Written write) {
        HttpServerResponse response = exchange.response().putHeader(REVISION, Long.toString(write.revision()));
        if (write.succeeded()) {
            return response;
        }
        KeyValue current = write.before();
        if (current == null) {
            throw new ProblemException(
                    Problem.preconditionFailed("the condition does not hold: the key does not exist"));
        }
        response.putHeader(HttpHeaderNames.ETAG, EntityTags.tag(current.modRevision()));
        throw new ProblemException(Problem.preconditionFailed(
                "the condition does not hold: the key exists, and was last written in revision "
                        + current.modRevision()));
    }

    private static void describe(HttpServerResponse response, long modRevision, long createRevision, long version) {
        response.putHeader(HttpHeaderNames.ETAG, EntityTags.tag(modRevision))
                .putHeader("X-KV-Create-Revision", Long.toString(createRevision))
                .putHeader("X-KV-Version", Long.toString(version));
    }

    private static void describeLease(HttpServerResponse response, long lease) {
        if (lease != 0) {
            response.putHeader("X-KV-Lease", Parameters.hex(lease));
        }
    }

    private static byte[] key(RequestTarget target) {
        byte[] path = target.path().length() < PREFIX.length() ? new byte[0] : target.pathAfter(PREFIX);
        String encoded = target.text(RequestTarget.KEY_BASE64);
        if (encoded != null && path.length != 0) {
            throw Problem.invalid("give the key in the path or as key_base64, not both");
        }
        byte[] key = encoded == null ? path : Parameters.base64(RequestTarget.KEY_BASE64, encoded);
        if (key.length == 0) {
            throw Problem.invalid("the key must not be empty: /api/v1/kv/KEY");
        }
        return Parameters.key("the key", key);
    }
}
