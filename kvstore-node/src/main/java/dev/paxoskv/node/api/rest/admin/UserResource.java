package dev.paxoskv.node.api.rest.admin;

import static dev.paxoskv.node.api.rest.request.Exchange.context;

import dev.paxoskv.node.api.rest.admin.AuthResource.Changed;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.service.Services;
import dev.paxoskv.node.service.Users;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.DeleteUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestPath;
import org.jspecify.annotations.Nullable;

/** Users with their passwords and roles. */
@Singleton
@Path("/api/v1/auth/users")
@Produces(MediaType.APPLICATION_JSON)
@Measured("users")
public class UserResource {
    private static final byte[] NO_PASSWORD = {};

    private final Users users;

    UserResource(Services services) {
        users = services.users();
    }

    record Names(List<String> users) {}

    record Account(String name, boolean hasPassword, List<String> roles) {}

    public record NewUser(String name, @Nullable String password) {}

    public record NewPassword(String password) {}

    /** The names of all users. */
    @GET
    public CompletionStage<Names> users(RoutingContext http) {
        return users.users(context(http)).thenApply(names -> new Names(names.value()));
    }

    /** A user. */
    @GET
    @Path("/{name}")
    public CompletionStage<Account> user(RoutingContext http, @RestPath String name) {
        return users.user(context(http), name)
                .thenApply(user -> new Account(
                        name, user.value().hasPassword(), user.value().roles()));
    }

    /** Creates a user. One without a password logs in with a certificate. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<Changed> add(RoutingContext http, NewUser body) {
        String password = body.password();
        return password == null
                ? change(http, new AddUser(body.name(), NO_PASSWORD))
                : users.changeWithPassword(context(http), password, hash -> new AddUser(body.name(), hash))
                        .thenApply(Changed::new);
    }

    /** Deletes a user. */
    @DELETE
    @Path("/{name}")
    public CompletionStage<Changed> delete(RoutingContext http, @RestPath String name) {
        return change(http, new DeleteUser(name));
    }

    /** Changes the password of a user. */
    @PUT
    @Path("/{name}/password")
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<Changed> changePassword(RoutingContext http, @RestPath String name, NewPassword body) {
        if (body.password().isEmpty()) {
            throw Problem.invalid("invalid body: expected password, which must not be empty");
        }
        return users.changeWithPassword(context(http), body.password(), hash -> new ChangePassword(name, hash))
                .thenApply(Changed::new);
    }

    /** Gives a user a role. */
    @PUT
    @Path("/{name}/roles/{role}")
    public CompletionStage<Changed> grant(RoutingContext http, @RestPath String name, @RestPath String role) {
        return change(http, new GrantRole(name, role));
    }

    /** Takes a role from a user. */
    @DELETE
    @Path("/{name}/roles/{role}")
    public CompletionStage<Changed> revoke(RoutingContext http, @RestPath String name, @RestPath String role) {
        return change(http, new RevokeRole(name, role));
    }

    private CompletionStage<Changed> change(RoutingContext http, AuthOperation change) {
        return users.change(context(http), change).thenApply(Changed::new);
    }
}
