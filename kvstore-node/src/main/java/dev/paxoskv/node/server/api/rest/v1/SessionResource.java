package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.client.internal.wire.LeaseWire.Grant;
import dev.paxoskv.client.internal.wire.LeaseWire.Granted;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.ClientSessions;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestResponse;

/** Client sessions. The routes of leases renew and close them. */
@Singleton
@Path("/api/v1/sessions")
@Produces(MediaType.APPLICATION_JSON)
public class SessionResource {
    private final ClientSessions sessions;

    SessionResource(Services services) {
        sessions = services.sessions();
    }

    /** Opens a session. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("session_open")
    public CompletionStage<RestResponse<Granted>> open(RoutingContext http, Grant body) {
        Exchange.of(http).target().requireOnly();
        long ttl = Parameters.seconds("ttl", body.ttl(), 1);
        if (!body.id().isEmpty()) {
            throw Problem.invalid("the node chooses the id of a session; leave it out");
        }
        return sessions.open(Exchange.context(http), ttl).thenApply(LeaseResource::created);
    }
}
