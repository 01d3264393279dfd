package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.LogPages;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import java.util.concurrent.CompletionStage;

/** What this node knows about its archiver. */
@Singleton
@Path("/api/v1/admin/archiver")
@Measured("log")
public class ArchiverResource {
    private final LogPages pages;

    ArchiverResource(Services services) {
        pages = services.logPages();
    }

    /** Takes the error of an archiver. */
    @PUT
    public CompletionStage<Void> report(RoutingContext http) {
        String error = Exchange.of(http).target().requireOnly("error").text("error");
        if (error == null || error.isBlank()) {
            throw Problem.invalid("error is missing: say what fails");
        }
        return pages.archiverFails(context(http), error);
    }

    /** Forgets the archiver. */
    @DELETE
    public CompletionStage<Void> retire(RoutingContext http) {
        Exchange.of(http).target().requireOnly();
        return pages.retireArchiver(context(http));
    }
}
