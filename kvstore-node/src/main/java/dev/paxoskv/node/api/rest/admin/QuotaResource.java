package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.api.rest.request.Utf8;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.Quota;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.Operation.RemoveQuota;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.QuotaReply;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Quotas: limits on the keys with a prefix. */
@Singleton
@Path("/api/v1/admin/quotas")
@Produces(MediaType.APPLICATION_JSON)
public class QuotaResource {
    private static final String PREFIX = "prefix";
    private static final String MAX_KEYS = "max_keys";
    private static final String MAX_BYTES = "max_bytes";

    private final ClientStore service;
    private final Recorder requests;

    QuotaResource(ClientStore service, RequestMetrics metrics) {
        this.service = service;
        requests = metrics.recorder("rest", "quotas");
    }

    /** All quotas, and what their keys use. */
    @GET
    public CompletionStage<JsonObject> quotas() {
        return Recorded.by(
                requests,
                () -> service.read(Consistency.LINEARIZABLE).thenApply(view -> {
                    JsonArray quotas = new JsonArray();
                    view.quotas().forEach(quota -> quotas.add(described(quota)));
                    return new JsonObject().put("quotas", quotas);
                }));
    }

    private static JsonObject described(Quota quota) {
        return Utf8.put(new JsonObject(), PREFIX, quota.prefix())
                .put(MAX_KEYS, Long.toString(quota.maxKeys()))
                .put(MAX_BYTES, Long.toString(quota.maxBytes()))
                .put("keys", Long.toString(quota.keys()))
                .put("bytes", Long.toString(quota.bytes()))
                .put("in_force", quota.isCounted());
    }

    /** Limits the keys with a prefix. Answers when all existing keys were counted. */
    @PUT
    public CompletionStage<JsonObject> set(@Context HttpServerRequest request) {
        return Recorded.by(requests, () -> {
            RequestTarget target = RequestTarget.of(request.uri());
            target.requireOnly(Set.of(PREFIX, MAX_KEYS, MAX_BYTES));
            long maxKeys = Parameters.positive(MAX_KEYS, target.text(MAX_KEYS), 0);
            long maxBytes = Parameters.positive(MAX_BYTES, target.text(MAX_BYTES), 0);
            return change(service.forThisRequest(), new SetQuota(prefix(target), maxKeys, maxBytes));
        });
    }

    /** Removes the quota of a prefix. */
    @DELETE
    public CompletionStage<JsonObject> remove(@Context HttpServerRequest request) {
        return Recorded.by(requests, () -> {
            RequestTarget target = RequestTarget.of(request.uri());
            target.requireOnly(Set.of(PREFIX));
            return change(service, new RemoveQuota(prefix(target)));
        });
    }

    private static byte[] prefix(RequestTarget target) {
        byte[] prefix = target.bytes(PREFIX);
        if (prefix == null) {
            throw new ProblemException(Problem.badRequest("prefix is missing: use an empty prefix for all keys"));
        }
        return prefix;
    }

    /** Each command counts a part of the keys, so it is repeated until all were counted. */
    private static CompletableFuture<JsonObject> change(ClientStore store, QuotaOperation change) {
        return store.write(change).thenCompose(reply -> switch (reply) {
            case QuotaReply(long _, boolean counted)
            when !counted && change instanceof SetQuota -> change(store, change);
            case QuotaReply done ->
                CompletableFuture.completedFuture(new JsonObject().put("revision", Long.toString(done.revision())));
            case Reply.Failure failure -> throw new ProblemException(Problem.of(failure));
            default -> throw new IllegalStateException("unexpected reply to a change of a quota: " + reply);
        });
    }
}
