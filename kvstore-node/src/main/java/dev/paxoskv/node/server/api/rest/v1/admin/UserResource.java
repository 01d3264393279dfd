package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.AuthWire.Changed;
import dev.paxoskv.client.internal.wire.AuthWire.NewPassword;
import dev.paxoskv.client.internal.wire.AuthWire.NewUser;
import dev.paxoskv.client.internal.wire.AuthWire.UserNames;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Users;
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
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestPath;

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

    /** The names of all users. */
    @GET
    public CompletionStage<UserNames> users(RoutingContext http) {
        return users.users(context(http)).thenApply(names -> new UserNames(names.value()));
    }

    /** A user. */
    @GET
    @Path("/{name}")
    public CompletionStage<UserInfo> user(RoutingContext http, @RestPath String name) {
        return users.user(context(http), name)
                .thenApply(user -> new UserInfo(
                        name, user.value().hasPassword(), user.value().roles()));
    }

    /** Creates a user. One without a password logs in with a certificate. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<Changed> add(RoutingContext http, NewUser body) {
        String name = Parameters.newName(body.name());
        String password = body.password();
        if ("".equals(password)) {
            throw Problem.invalid("invalid body: password must not be empty; omit it for a user without a password");
        }
        return password == null
                ? change(http, new AddUser(name, NO_PASSWORD))
                : users.changeWithPassword(context(http), password, hash -> new AddUser(name, hash))
                        .thenApply(AuthResource::changed);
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
                .thenApply(AuthResource::changed);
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
        return users.change(context(http), change).thenApply(AuthResource::changed);
    }
}
