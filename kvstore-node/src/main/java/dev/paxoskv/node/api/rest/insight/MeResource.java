package dev.paxoskv.node.api.rest.insight;

import static dev.paxoskv.node.api.rest.request.Exchange.context;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.service.Rights;
import dev.paxoskv.node.service.Services;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.store.KeyRange;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Tells a client who it is and what it may do. */
@Singleton
@Path("/api/v1/auth/me")
@Produces(MediaType.APPLICATION_JSON)
@Measured("auth")
public class MeResource {
    private final Services services;

    MeResource(Services services) {
        this.services = services;
    }

    record Me(
            boolean authEnabled,
            @Nullable String user,
            List<String> roles,
            boolean administrator,
            boolean clusterAdministrator,
            List<Permitted> permissions) {}

    record Permitted(
            String access,
            @JsonUnwrapped KeysJson.@Nullable Key key,
            @JsonUnwrapped KeysJson.@Nullable Span span) {
        Permitted(Permission permission) {
            this(
                    permission.access().name().toLowerCase(Locale.ROOT),
                    KeyRange.isSingle(permission.rangeEnd()) ? new KeysJson.Key(permission.key()) : null,
                    KeyRange.isSingle(permission.rangeEnd())
                            ? null
                            : new KeysJson.Span(
                                    permission.key(), permission.keys().to()));
        }
    }

    /** Returns the user, and the permissions of all its roles. */
    @GET
    public CompletionStage<Me> me(RoutingContext http) {
        Queries.of(http);
        Rights rights = services.rights(context(http));
        return CompletableFuture.completedFuture(new Me(
                rights.authEnabled(),
                rights.user().isEmpty() ? null : rights.user(),
                rights.roles(),
                rights.administrator(),
                rights.clusterAdministrator(),
                rights.permissions().stream().map(Permitted::new).toList()));
    }
}
