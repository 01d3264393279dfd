package dev.paxoskv.node.api.rest.v1;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.BodyBudget;
import dev.paxoskv.node.api.rest.request.BodyReader;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.ReadOptions;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.DeleteReply;
import dev.paxoskv.node.statemachine.command.Reply.PutReply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.store.Keys;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One key of v1: {@code /api/v1/kv/{key}} with GET, HEAD, PUT and DELETE. The key is the rest of the raw path, or the
 * parameter {@code key_base64}; the value is the bare body.
 */
@Singleton
public final class KeyRoutes {

    public static final String COLLECTION = "/api/v1/kv";
    public static final String PREFIX = COLLECTION + "/";
    public static final String KEY_PARAMETER = "key_base64";

    private static final Set<String> READ_PARAMETERS = Set.of(KEY_PARAMETER, "revision", "consistency");
    private static final Set<String> PUT_PARAMETERS = Set.of(KEY_PARAMETER, "lease", "ttl");
    private static final Set<String> DELETE_PARAMETERS = Set.of(KEY_PARAMETER);

    private final ClientStore service;
    private final BodyBudget budget;
    private final Recorder gets;
    private final Recorder puts;
    private final Recorder deletes;

    KeyRoutes(ClientStore service, BodyBudget budget, RequestMetrics metrics) {
        this.service = service;
        this.budget = budget;
        gets = metrics.recorder("rest", "get");
        puts = metrics.recorder("rest", "put");
        deletes = metrics.recorder("rest", "delete");
    }

    /** Serves a request for one key. */
    public void handle(RoutingContext routing) {
        HttpMethod method = routing.request().method();
        if (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD)) {
            Exchange exchange = new Exchange(routing, gets);
            exchange.attempt(() -> get(exchange), failure -> fail(exchange, Problem.ofRead(failure), failure));
        } else if (method.equals(HttpMethod.PUT)) {
            Exchange exchange = new Exchange(routing, puts);
            exchange.attempt(() -> put(exchange), failure -> fail(exchange, Problem.of(failure), failure));
        } else if (method.equals(HttpMethod.DELETE)) {
            Exchange exchange = new Exchange(routing, deletes);
            exchange.attempt(() -> delete(exchange), failure -> fail(exchange, Problem.of(failure), failure));
        } else {
            Exchange exchange = new Exchange(routing, gets);
            exchange.response().putHeader(HttpHeaderNames.ALLOW, "GET, HEAD, PUT, DELETE");
            exchange.end(Problem.methodNotAllowed(method.name(), "GET HEAD PUT DELETE"), service.status());
        }
    }

    private void get(Exchange exchange) {
        RequestTarget target = target(exchange, READ_PARAMETERS);
        byte[] key = key(target);
        ReadOptions options = ReadOptions.of(target);
        exchange.when(
                service.read(options.consistency()),
                view -> answerRead(exchange, read(view, key, options.revision())),
                failure -> fail(exchange, Problem.ofRead(failure), failure));
    }

    private static RangeReply read(ReadView view, byte[] key, long revision) {
        return switch (view.range(Range.of(key).withRevision(revision))) {
            case RangeReply range -> range;
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            case Reply other -> throw new IllegalStateException("unexpected reply to a range: " + other);
        };
    }

    private void answerRead(Exchange exchange, RangeReply reply) {
        exchange.response().putHeader("X-KV-Revision", Long.toString(reply.revision()));
        if (reply.kvs().isEmpty()) {
            throw new ProblemException(Problem.noKey());
        }
        KeyValue entry = reply.kvs().getFirst();
        describe(exchange, entry.modRevision(), entry.createRevision(), entry.version());
        if (entry.lease() != 0) {
            exchange.response().putHeader("X-KV-Lease", Leases.text(entry.lease()));
        }
        exchange.response().putHeader(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT);
        if (Conditions.isKnown(exchange.request().headers(), entry.modRevision())) {
            exchange.end(304);
        } else {
            exchange.response().putHeader("X-Content-Type-Options", "nosniff");
            sendValue(exchange, entry);
        }
    }

    /**
     * Sends the format that the client accepts: JSON with the value and its revisions, or the value, as text or as
     * bytes.
     */
    private static void sendValue(Exchange exchange, KeyValue entry) {
        String accept = Objects.requireNonNullElse(exchange.request().getHeader(HttpHeaderNames.ACCEPT), "");
        if (accept.contains(MediaType.APPLICATION_JSON)) {
            exchange.end(200, MediaType.APPLICATION_JSON, Buffer.buffer(EntryJson.document(entry)));
        } else {
            boolean text = accept.contains("text/plain") || accept.contains("text/*");
            exchange.end(200, text ? Exchange.TEXT : "application/octet-stream", Buffer.buffer(entry.value()));
        }
    }

    /** Reads the body first: many clients read a response only after they have sent the whole request. */
    private void put(Exchange exchange) {
        BodyReader.read(
                exchange.request(),
                Limits.DEFAULT.maxValueBytes(),
                budget,
                value -> exchange.attempt(
                        () -> put(exchange, value), failure -> fail(exchange, Problem.of(failure), failure)),
                problem -> exchange.end(problem, service.status()));
    }

    private void put(Exchange exchange, byte[] value) {
        RequestTarget target = target(exchange, PUT_PARAMETERS);
        byte[] key = key(target);
        rejectIdempotencyKey(exchange);
        withConditions(exchange, key, conditions -> put(exchange, target, key, value, conditions));
    }

    private void put(Exchange exchange, RequestTarget target, byte[] key, byte[] value, List<Compare> conditions) {
        exchange.when(
                Leases.ofPut(service, target.text("lease"), target.text("ttl")),
                lease -> {
                    if (lease != 0) {
                        exchange.response().putHeader("X-KV-Lease", Leases.text(lease));
                    }
                    write(exchange, key, conditions, put(key, value, lease));
                },
                failure -> fail(exchange, Problem.of(failure), failure));
    }

    /**
     * Also reads the revisions of the previous version for the response, if the client may read the key. The put does not
     * return them, because it would return the previous value too, and every member would have to read that.
     */
    private List<TxnOperation> put(byte[] key, byte[] value, long lease) {
        Put put = new Put(key, value, lease, false, false, false);
        boolean readable = service.rights().checkRead(key, Keys.successor(key)) == null;
        return readable ? List.of(Range.of(key).withKeysOnly(), put) : List.of(put);
    }

    private void delete(Exchange exchange) {
        byte[] key = key(target(exchange, DELETE_PARAMETERS));
        rejectIdempotencyKey(exchange);
        withConditions(exchange, key, conditions -> write(exchange, key, conditions, List.of(DeleteRange.of(key))));
    }

    private void withConditions(Exchange exchange, byte[] key, Consumer<List<Compare>> next) {
        MultiMap headers = exchange.request().headers();
        if (!Conditions.hasAlternatives(headers)) {
            next.accept(Conditions.forWrite(headers, key, 0));
            return;
        }
        exchange.when(
                service.read(Consistency.LINEARIZABLE),
                view -> {
                    KeyValue current = view.get(key);
                    next.accept(Conditions.forWrite(headers, key, current == null ? 0 : current.modRevision()));
                },
                failure -> fail(exchange, Problem.ofRead(failure), failure));
    }

    private void write(Exchange exchange, byte[] key, List<Compare> conditions, List<TxnOperation> writes) {
        List<TxnOperation> otherwise =
                conditions.isEmpty() ? List.of() : List.of(Range.of(key).withKeysOnly());
        Operation operation =
                conditions.isEmpty() && writes.size() == 1 ? writes.getFirst() : new Txn(conditions, writes, otherwise);
        exchange.when(
                service.write(operation),
                reply -> answerWrite(exchange, reply),
                failure -> fail(exchange, Problem.of(failure), failure));
    }

    private static void answerWrite(Exchange exchange, Reply reply) {
        switch (reply) {
            case PutReply put -> answerPut(exchange, put.revision(), null);
            case DeleteReply delete -> {
                exchange.response().putHeader("X-KV-Revision", Long.toString(delete.revision()));
                if (delete.deleted() == 0) {
                    throw new ProblemException(Problem.noKey());
                }
                exchange.end(204);
            }
            case TxnReply txn
            when txn.succeeded() && txn.responses().getFirst() instanceof RangeReply before ->
                answerPut(exchange, txn.revision(), before);
            case TxnReply txn
            when txn.succeeded() -> answerWrite(exchange, txn.responses().getFirst());
            case TxnReply txn -> throw new ProblemException(unmet(exchange, txn));
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            case Reply other -> throw new IllegalStateException("unexpected reply to a write of one key: " + other);
        }
    }

    /** The client gets only the new revision if it may not read the key; {@code before} is null then. */
    private static void answerPut(Exchange exchange, long revision, @Nullable RangeReply before) {
        exchange.response().putHeader("X-KV-Revision", Long.toString(revision));
        if (before == null) {
            exchange.response().putHeader(HttpHeaderNames.ETAG, Conditions.tag(revision));
            exchange.end(200);
        } else if (before.kvs().isEmpty()) {
            describe(exchange, revision, revision, 1);
            exchange.end(201);
        } else {
            KeyValue previous = before.kvs().getFirst();
            describe(exchange, revision, previous.createRevision(), previous.version() + 1);
            exchange.end(200);
        }
    }

    private static Problem unmet(Exchange exchange, TxnReply txn) {
        exchange.response().putHeader("X-KV-Revision", Long.toString(txn.revision()));
        if (txn.responses().getFirst() instanceof RangeReply found
                && !found.kvs().isEmpty()) {
            String tag = Conditions.tag(found.kvs().getFirst().modRevision());
            exchange.response().putHeader(HttpHeaderNames.ETAG, tag);
            return Problem.preconditionFailed("the key was changed; its entity tag is " + tag
                    + ". Read the key and retry with the new entity tag");
        }
        return Problem.preconditionFailed("the key does not exist; use If-None-Match: * to create it");
    }

    private static void describe(Exchange exchange, long modRevision, long createRevision, long version) {
        exchange.response()
                .putHeader(HttpHeaderNames.ETAG, Conditions.tag(modRevision))
                .putHeader("X-KV-Create-Revision", Long.toString(createRevision))
                .putHeader("X-KV-Version", Long.toString(version));
    }

    private static RequestTarget target(Exchange exchange, Set<String> parameters) {
        RequestTarget target = RequestTarget.of(exchange.request().uri());
        target.requireOnly(parameters);
        return target;
    }

    private static byte[] key(RequestTarget target) {
        byte[] path = target.path().length() < PREFIX.length() ? new byte[0] : target.pathAfter(PREFIX);
        String encoded = target.text(KEY_PARAMETER);
        if (encoded != null && path.length != 0) {
            throw new ProblemException(Problem.badRequest("give the key in the path or as key_base64, not both"));
        }
        byte[] key = encoded == null ? path : Parameters.base64(KEY_PARAMETER, encoded);
        if (key.length == 0) {
            throw new ProblemException(Problem.badRequest("the key must not be empty: /api/v1/kv/KEY"));
        }
        return Parameters.key("the key", key);
    }

    /** Rejects the header instead of ignoring it, because clients that send it rely on it when they retry. */
    private static void rejectIdempotencyKey(Exchange exchange) {
        if (exchange.request().headers().contains("Idempotency-Key")) {
            throw new ProblemException(Problem.badRequest("Idempotency-Key is not supported;"
                    + " send If-Match with the ETag of the key, then a retry cannot write twice"));
        }
    }

    private void fail(Exchange exchange, Problem problem, Throwable failure) {
        exchange.end(Exchange.logged(problem, failure), service.status());
    }
}
