package dev.paxoskv.node.api.rest.admin;

import static dev.paxoskv.node.api.rest.request.Exchange.context;

import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.api.rest.request.Revision;
import dev.paxoskv.node.api.rest.request.Utf8;
import dev.paxoskv.node.service.Quotas;
import dev.paxoskv.node.service.Services;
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
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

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

    record All(List<Usage> quotas) {}

    /** A quota, and what its keys use. */
    public record Usage(
            @Nullable String prefix,
            @Nullable String prefixBase64,
            long maxKeys,
            long maxBytes,
            long keys,
            long bytes,
            boolean inForce) {
        public Usage(Quota quota) {
            this(
                    Utf8.textOrNull(quota.prefix()),
                    Utf8.base64OrNull(quota.prefix()),
                    quota.maxKeys(),
                    quota.maxBytes(),
                    quota.keys(),
                    quota.bytes(),
                    quota.isCounted());
        }
    }

    /** All quotas, and what their keys use. */
    @GET
    public CompletionStage<All> quotas(RoutingContext http) {
        return quotas.list(context(http))
                .thenApply(all -> new All(all.stream().map(Usage::new).toList()));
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
}
