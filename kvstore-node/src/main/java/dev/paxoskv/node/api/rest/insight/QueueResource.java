package dev.paxoskv.node.api.rest.insight;

import static dev.paxoskv.node.api.rest.request.Exchange.context;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Utf8;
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
import org.jboss.resteasy.reactive.RestPath;
import org.jspecify.annotations.Nullable;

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

    record Line(
            long revision,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) long count,
            List<Waiter> queue) {}

    record Waiter(
            @JsonUnwrapped KeysJson.Key key,
            long revision,
            @Nullable String value,
            @Nullable String valueBase64,
            @JsonUnwrapped @Nullable Life life) {
        Waiter(Holders.Waiter waiter) {
            Holders.Held lease = waiter.lease();
            this(
                    new KeysJson.Key(waiter.key()),
                    waiter.createRevision(),
                    Utf8.textOrNull(waiter.value()),
                    Utf8.base64OrNull(waiter.value()),
                    lease == null ? null : new Life(Parameters.hex(lease.id()), lease.ttl(), lease.remaining()));
        }
    }

    record Life(String lease, long ttl, long remaining) {}

    /** Returns the start of the queue, the owner first. */
    @GET
    public CompletionStage<Line> queue(RoutingContext http, @RestPath String name) {
        return services.holders()
                .queue(context(http), name.getBytes(UTF_8), Queries.limit(Queries.of(http, "limit"), 100, 1000))
                .thenApply(line -> new Line(
                        line.revision(),
                        line.count(),
                        line.waiters().stream().map(Waiter::new).toList()));
    }
}
