package dev.paxoskv.node.server.api.rest.v1;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.service.Leases;
import dev.paxoskv.node.server.service.Locks;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestPath;

/** The owner of a lock, and those that wait for it. */
@Singleton
@Path("/api/v1/locks/{name}/queue")
@Produces(MediaType.APPLICATION_JSON)
@Measured("lock_queue")
public class QueueResource {
    private final Services services;

    QueueResource(Services services) {
        this.services = services;
    }

    /** Returns the start of the queue, the owner first. */
    @GET
    public CompletionStage<LockWire.Queue> queue(RoutingContext http, @RestPath String name) {
        return services.locks()
                .queue(context(http), name.getBytes(UTF_8), Queries.limit(Queries.of(http, "limit"), 100, 1000))
                .thenApply(line -> new LockWire.Queue(
                        line.revision(),
                        line.count(),
                        line.waiters().stream().map(QueueResource::encode).toList()));
    }

    private static LockWire.Waiter encode(Locks.Waiter waiter) {
        Leases.Held lease = waiter.lease();
        return new LockWire.Waiter(
                Bytes.of(waiter.key()),
                waiter.createRevision(),
                Bytes.of(waiter.value()),
                lease == null ? null : new LockWire.Life(Parameters.hex(lease.id()), lease.ttl(), lease.remaining()));
    }
}
