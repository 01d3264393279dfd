package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** Lists the locks and elections. */
@Singleton
@Path("/api/v1/locks")
@Produces(MediaType.APPLICATION_JSON)
@Measured("lock_list")
public class LockListResource {
    private final Services services;

    LockListResource(Services services) {
        this.services = services;
    }

    /** Returns the locks that have an owner. */
    @GET
    public CompletionStage<LockWire.All> locks(RoutingContext http) {
        return services.locks()
                .list(context(http), Queries.limit(Queries.of(http, "limit"), 100, 1000))
                .thenApply(some -> new LockWire.All(
                        some.revision(),
                        some.items().stream()
                                .map(lock -> new LockWire.Listed(Bytes.of(lock.name()), lock.contenders()))
                                .toList(),
                        some.more()));
    }
}
