package dev.paxoskv.node.server.api.rest.v1.overview;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.UsageWire.Group;
import dev.paxoskv.client.internal.wire.UsageWire.Held;
import dev.paxoskv.client.internal.wire.UsageWire.HeldLeases;
import dev.paxoskv.client.internal.wire.UsageWire.Load;
import dev.paxoskv.client.internal.wire.UsageWire.Sizes;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.api.rest.v1.admin.QuotaResource;
import dev.paxoskv.node.server.insight.Usage;
import dev.paxoskv.node.server.service.Leases;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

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

    /** Returns the load of all members in the last minute. */
    @GET
    public CompletionStage<Load> load(RoutingContext http) {
        RequestTarget target = Queries.of(http, "prefix", "delimiter", "limit");
        return services.overview()
                .usage(context(http), Queries.grouping(target), Queries.limit(target, 20, Usage.MAX_ROWS))
                .thenApply(LoadJson::encode);
    }

    /** Returns the largest groups of keys, and the quotas. */
    @GET
    @Path("/sizes")
    public CompletionStage<Sizes> sizes(RoutingContext http) {
        RequestTarget target = Queries.of(http, "prefix", "delimiter", "limit");
        return services.overview()
                .sizes(context(http), Queries.grouping(target), Queries.limit(target, 20, 100))
                .thenApply(report -> new Sizes(
                        report.revision(),
                        report.total().keys(),
                        report.total().bytes(),
                        false,
                        true,
                        report.largest().stream()
                                .map(group -> new Group(
                                        LoadJson.place(group.place()),
                                        group.size().keys(),
                                        group.size().bytes(),
                                        false))
                                .toList(),
                        report.quotas().stream().map(QuotaResource::encode).toList()));
    }

    /** Returns leases with their times. */
    @GET
    @Path("/leases")
    public CompletionStage<HeldLeases> leases(RoutingContext http) {
        return services.leases()
                .inUse(context(http), Queries.limit(Queries.of(http, "limit"), 100, 1000))
                .thenApply(some -> new HeldLeases(
                        some.revision(),
                        some.items().stream().map(UsageResource::held).toList(),
                        some.more()));
    }

    private static Held held(Leases.Held lease) {
        Bytes first = lease.firstKey() == null ? null : Bytes.of(lease.firstKey());
        return new Held(Parameters.hex(lease.id()), lease.ttl(), lease.remaining(), lease.keys(), first);
    }
}
