package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.LogPages;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** The applied log of this node, page by page. */
@Singleton
@Path("/api/v1/admin/log")
public class LogResource {

    private final LogPages pages;

    LogResource(Services services) {
        pages = services.logPages();
    }

    /** Returns one page. */
    @GET
    @Produces(MediaType.APPLICATION_OCTET_STREAM)
    @Measured("log")
    public CompletionStage<byte[]> page(RoutingContext http) {
        RequestTarget target = Exchange.of(http).onlyReads().target();
        target.requireOnly("from", "max_bytes", "keep", "consistency");
        return pages.read(
                context(http),
                target.positive("from", 0),
                target.positive("max_bytes", LogPages.MAX_BYTES),
                target.positive("keep", 0),
                target.consistency());
    }
}
