package dev.paxoskv.node.api.rest.insight;

import static dev.paxoskv.node.api.rest.request.Exchange.context;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.insight.Deletion;
import dev.paxoskv.node.insight.Event;
import dev.paxoskv.node.insight.Figures;
import dev.paxoskv.node.insight.Timeline;
import dev.paxoskv.node.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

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

    record Past(List<Point> figures, List<Happened> events) {}

    record Point(String time, @JsonUnwrapped Figures figures) {
        Point(Timeline.Point point) {
            this(Instant.ofEpochMilli(point.millis()).toString(), point.figures());
        }
    }

    record Happened(
            String time,
            String kind,
            String severity,
            String text,
            @Nullable Deleted deletion) {
        Happened(Event event) {
            this(
                    Instant.ofEpochMilli(event.millis()).toString(),
                    event.kind(),
                    event.severity(),
                    event.text(),
                    event.deletion() == null ? null : new Deleted(event.deletion()));
        }
    }

    record Deleted(
            long firstRevision,
            long revision,
            long keys,
            @JsonUnwrapped KeysJson.@Nullable Prefix prefix,
            @Nullable String user) {
        Deleted(Deletion of) {
            this(
                    of.firstRevision(),
                    of.revision(),
                    of.keys(),
                    of.prefix() == null ? null : new KeysJson.Prefix(of.prefix()),
                    of.user());
        }
    }

    /** Needs no quorum. */
    @GET
    public CompletionStage<Past> timeline(RoutingContext http) {
        long seconds = Math.min(HOUR_SECONDS, Queries.of(http, "seconds").positive("seconds", HOUR_SECONDS));
        return services.overview()
                .timeline(context(http), Duration.ofSeconds(seconds))
                .thenApply(past -> new Past(
                        past.points().stream().map(Point::new).toList(),
                        past.events().stream().map(Happened::new).toList()));
    }
}
