package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.client.internal.wire.DatedRevision;
import dev.paxoskv.client.model.RevisionInfo;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The revision at a point in time, and the parameter {@code at} of reads. */
@Singleton
@Path("/api/v1/revision")
@Produces(MediaType.APPLICATION_JSON)
public class RevisionResource {

    private final Services services;

    RevisionResource(Services services) {
        this.services = services;
    }

    /** Returns the revision of a point. */
    @GET
    @Measured("revision")
    public CompletionStage<DatedRevision> revision(RoutingContext http) {
        Exchange exchange = Exchange.of(http).onlyReads();
        exchange.target().requireOnly("at", "consistency");
        RequestTarget target = exchange.target();
        return services.pointsInTime()
                .describe(exchange.context(), point("at", target), target.consistency())
                .thenApply(point -> new DatedRevision(
                        new RevisionInfo(
                                point.revision(),
                                point.time(),
                                point.author().user(),
                                point.author().leaseExpired() ? Boolean.TRUE : null,
                                point.author().isHidden() ? Boolean.TRUE : null),
                        point.compactRevision()));
    }

    /** Starts a read, at the point {@code at} if the request has one. A cursor has its own revision. */
    static <T> CompletableFuture<T> readAt(
            Services services, Exchange exchange, Range range, Function<Range, CompletableFuture<T>> read) {
        RequestTarget target = exchange.target();
        if (target.text("at") == null || target.text("cursor") != null) {
            return read.apply(range);
        }
        if (range.revision() != 0) {
            throw Problem.invalid("give either revision or at");
        }
        return services.pointsInTime()
                .resolve(exchange.context(), point("at", target), target.consistency())
                .thenCompose(point -> read.apply(range.withRevision(point.revision())));
    }

    /** Parses a required parameter that is a point in time. */
    static PointInTime point(String name, RequestTarget target) {
        String text = target.text(name);
        if (text == null) {
            throw Problem.invalid(
                    "the parameter " + name + " is missing: give a revision, a time, or a distance such as -5m");
        }
        try {
            return PointInTime.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw Problem.invalid("invalid " + name + ": " + invalid.getMessage());
        }
    }
}
