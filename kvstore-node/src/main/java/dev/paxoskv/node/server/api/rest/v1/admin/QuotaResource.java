package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.AdminWire.QuotaList;
import dev.paxoskv.client.internal.wire.Revision;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.QuotaInfo;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Quotas;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.Quota;
import dev.paxoskv.node.statemachine.command.Operation.RemoveQuota;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** Quotas: limits on the keys with a prefix. */
@Singleton
@Path("/api/v1/admin/quotas")
@Produces(MediaType.APPLICATION_JSON)
@Measured("quotas")
public class QuotaResource {
    private final Quotas quotas;

    QuotaResource(Services services) {
        quotas = services.quotas();
    }

    /** All quotas, and what their keys use. */
    @GET
    public CompletionStage<QuotaList> quotas(RoutingContext http) {
        return quotas.list(context(http))
                .thenApply(all ->
                        new QuotaList(all.stream().map(QuotaResource::encode).toList()));
    }

    /** Limits the keys with a prefix. Answers when all existing keys were counted. */
    @PUT
    public CompletionStage<Revision> set(RoutingContext http) {
        RequestTarget target = Exchange.of(http).target().requireOnly("prefix", "max_keys", "max_bytes");
        long maxKeys = target.positive("max_keys", 0);
        long maxBytes = target.positive("max_bytes", 0);
        return quotas.change(context(http), new SetQuota(prefix(target), maxKeys, maxBytes))
                .thenApply(Revision::new);
    }

    /** Removes the quota of a prefix. */
    @DELETE
    public CompletionStage<Revision> remove(RoutingContext http) {
        byte[] prefix = prefix(Exchange.of(http).target().requireOnly("prefix"));
        return quotas.change(context(http), new RemoveQuota(prefix)).thenApply(Revision::new);
    }

    private static byte[] prefix(RequestTarget target) {
        byte[] prefix = target.bytes("prefix");
        if (prefix == null) {
            throw Problem.invalid("prefix is missing: use an empty prefix for all keys");
        }
        return prefix;
    }

    /** A quota, and what its keys use. */
    public static QuotaInfo encode(Quota quota) {
        return new QuotaInfo(
                Bytes.of(quota.prefix()),
                quota.maxKeys(),
                quota.maxBytes(),
                quota.keys(),
                quota.bytes(),
                quota.isCounted());
    }
}
