package dev.paxoskv.node.api.rest.insight;

import static dev.paxoskv.node.api.rest.request.Exchange.context;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.admin.QuotaResource;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.browse.PrefixSizes;
import dev.paxoskv.node.insight.Usage;
import dev.paxoskv.node.service.Holders;
import dev.paxoskv.node.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What fills the store, and who loads it. */
@Singleton
@Path("/api/v1/usage")
@Produces(MediaType.APPLICATION_JSON)
@Measured("usage")
public class UsageResource {
    private final Services services;

    UsageResource(Services services) {
        this.services = services;
    }

    /** Sizes are never estimated and always complete. Clients of releases expect both fields. */
    record Sizes(
            long revision,
            @JsonUnwrapped PrefixSizes.Size total,
            boolean estimated,
            boolean complete,
            List<Group> prefixes,
            List<QuotaResource.Usage> quotas) {}

    record Group(
            @JsonUnwrapped KeysJson.KeyOrPrefix place,
            @JsonUnwrapped PrefixSizes.Size size,
            boolean estimated) {}

    record Leases(long revision, List<Held> leases, boolean more) {}

    record Held(
            String id,
            long ttl,
            long remaining,
            int keys,
            @JsonUnwrapped KeysJson.@Nullable Key first) {
        Held(Holders.Held lease) {
            byte[] first = lease.firstKey();
            this(
                    Parameters.hex(lease.id()),
                    lease.ttl(),
                    lease.remaining(),
                    lease.keys(),
                    first == null ? null : new KeysJson.Key(first));
        }
    }

    /** Returns the load of all members in the last minute. */
    @GET
    public CompletionStage<LoadJson> load(RoutingContext http) {
        RequestTarget target = Queries.of(http, "prefix", "delimiter", "limit");
        return services.overview()
                .usage(context(http), Queries.grouping(target), Queries.limit(target, 20, Usage.MAX_ROWS))
                .thenApply(LoadJson::new);
    }

    /** Returns the largest groups of keys, and the quotas. */
    @GET
    @Path("/sizes")
    public CompletionStage<Sizes> sizes(RoutingContext http) {
        RequestTarget target = Queries.of(http, "prefix", "delimiter", "limit");
        return services.browsing()
                .sizes(context(http), Queries.grouping(target), Queries.limit(target, 20, 100))
                .thenApply(report -> new Sizes(
                        report.revision(),
                        report.total(),
                        false,
                        true,
                        report.largest().stream()
                                .map(group -> new Group(new KeysJson.KeyOrPrefix(group.place()), group.size(), false))
                                .toList(),
                        report.quotas().stream().map(QuotaResource.Usage::new).toList()));
    }

    /** Returns leases with their times. */
    @GET
    @Path("/leases")
    public CompletionStage<Leases> leases(RoutingContext http) {
        return services.holders()
                .leases(context(http), Queries.limit(Queries.of(http, "limit"), 100, 1000))
                .thenApply(some -> new Leases(
                        some.revision(), some.items().stream().map(Held::new).toList(), some.more()));
    }
}
