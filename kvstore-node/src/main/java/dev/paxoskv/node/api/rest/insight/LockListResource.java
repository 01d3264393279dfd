package dev.paxoskv.node.api.rest.insight;

import static dev.paxoskv.node.api.rest.request.Exchange.context;

import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.api.rest.request.Utf8;
import dev.paxoskv.node.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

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

    record All(long revision, List<Lock> locks, boolean more) {}

    record Lock(@Nullable String name, @Nullable String nameBase64, int contenders) {}

    /** Returns the locks that have an owner. */
    @GET
    public CompletionStage<All> locks(RoutingContext http) {
        return services.holders()
                .locks(context(http), Queries.limit(Queries.of(http, "limit"), 100, 1000))
                .thenApply(some -> new All(
                        some.revision(),
                        some.items().stream()
                                .map(lock -> new Lock(
                                        Utf8.textOrNull(lock.name()),
                                        Utf8.base64OrNull(lock.name()),
                                        lock.contenders()))
                                .toList(),
                        some.more()));
    }
}
