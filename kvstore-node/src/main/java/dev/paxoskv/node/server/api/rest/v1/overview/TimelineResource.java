package dev.paxoskv.node.server.api.rest.v1.overview;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.TimelineReport;
import dev.paxoskv.client.internal.wire.TimelineReport.Deleted;
import dev.paxoskv.client.internal.wire.TimelineReport.Happened;
import dev.paxoskv.client.internal.wire.TimelineReport.Point;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.insight.Deletion;
import dev.paxoskv.node.server.insight.Event;
import dev.paxoskv.node.server.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** What has happened in the cluster, as this node has seen it. */
@Singleton
@Path("/api/v1/cluster/timeline")
@Produces(MediaType.APPLICATION_JSON)
@Measured("cluster_status")
public class TimelineResource {
    private static final long HOUR_SECONDS = 3600;

    private final Services services;

    TimelineResource(Services services) {
        this.services = services;
    }

    /** Needs no quorum. */
    @GET
    public CompletionStage<TimelineReport> timeline(RoutingContext http) {
        long seconds = Math.min(HOUR_SECONDS, Queries.of(http, "seconds").positive("seconds", HOUR_SECONDS));
        return services.overview()
                .timeline(context(http), Duration.ofSeconds(seconds))
                .thenApply(past -> new TimelineReport(
                        past.points().stream()
                                .map(point -> new Point(Instant.ofEpochMilli(point.millis()), point.figures()))
                                .toList(),
                        past.events().stream().map(TimelineResource::happened).toList()));
    }

    private static Happened happened(Event event) {
        return new Happened(
                Instant.ofEpochMilli(event.millis()),
                event.kind(),
                event.severity(),
                event.text(),
                event.deletion() == null ? null : deleted(event.deletion()));
    }

    private static Deleted deleted(Deletion of) {
        Bytes prefix = of.prefix() == null ? null : Bytes.of(of.prefix());
        return new Deleted(of.firstRevision(), of.revision(), of.keys(), prefix, of.user());
    }
}
