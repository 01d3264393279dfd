package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.Authenticator;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.JsonFields;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.DeleteUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Users with their passwords and roles. */
@Singleton
@Path("/api/v1/auth/users")
@Produces(MediaType.APPLICATION_JSON)
public class UserResource {
    private static final byte[] NO_PASSWORD = {};

    private final ClientStore service;
    private final Authenticator authenticator;
    private final Recorder requests;

    UserResource(ClientStore service, Authenticator authenticator, RequestMetrics metrics) {
        this.service = service;
        this.authenticator = authenticator;
        requests = metrics.recorder("rest", "users");
    }

    /** The names of all users. */
    @GET
    public CompletionStage<JsonObject> users() {
        return Recorded.by(
                requests,
                () -> service.read(Consistency.LINEARIZABLE).thenApply(view -> {
                    view.authorization().requireAdministrator();
                    return new JsonObject()
                            .put(
                                    "users",
                                    new JsonArray(
                                            new ArrayList<>(view.auth().users().keySet())));
                }));
    }

    /** A user. */
    @GET
    @Path("/{name}")
    public CompletionStage<JsonObject> user(@PathParam("name") String name) {
        return Recorded.by(
                requests,
                () -> service.read(Consistency.LINEARIZABLE).thenApply(view -> {
                    view.authorization().requireSightOfUser(name);
                    User user = view.auth().user(name);
                    if (user == null) {
                        throw new DeniedException(ErrorCode.USER_NOT_FOUND);
                    }
                    return new JsonObject()
                            .put("name", name)
                            .put("has_password", user.password().length > 0)
                            .put("roles", new JsonArray(new ArrayList<>(user.roles())));
                }));
    }

    /** Creates a user. One without a password logs in with a certificate. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> add(byte[] body) {
        return Recorded.by(requests, () -> {
            JsonFields json = JsonFields.of(body, "name", "password");
            String name = json.text("name", "");
            return json.has("password")
                    ? withHash(json.text("password", ""), hash -> new AddUser(name, hash))
                    : AuthChanges.make(service, new AddUser(name, NO_PASSWORD));
        });
    }

    /** Deletes a user. */
    @DELETE
    @Path("/{name}")
    public CompletionStage<JsonObject> delete(@PathParam("name") String name) {
        return Recorded.by(requests, () -> AuthChanges.make(service, new DeleteUser(name)));
    }

    /** Changes the password of a user. */
    @PUT
    @Path("/{name}/password")
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> changePassword(@PathParam("name") String name, byte[] body) {
        return Recorded.by(requests, () -> {
            JsonFields json = JsonFields.of(body, "password");
            if (json.text("password", "").isEmpty()) {
                throw JsonFields.problem("invalid body: expected password, which must not be empty");
            }
            return withHash(json.text("password", ""), hash -> new ChangePassword(name, hash));
        });
    }

    /** Hashes a password after the check of permissions, because hashing takes long. */
    private CompletableFuture<JsonObject> withHash(String password, Function<byte[], AuthOperation> change) {
        service.requireClusterAdministrator();
        ClientStore client = service.forThisRequest();
        return authenticator.hash(password).thenCompose(hash -> AuthChanges.make(client, change.apply(hash)));
    }

    /** Gives a user a role. */
    @PUT
    @Path("/{name}/roles/{role}")
    public CompletionStage<JsonObject> grant(@PathParam("name") String name, @PathParam("role") String role) {
        return Recorded.by(requests, () -> AuthChanges.make(service, new GrantRole(name, role)));
    }

    /** Takes a role from a user. */
    @DELETE
    @Path("/{name}/roles/{role}")
    public CompletionStage<JsonObject> revoke(@PathParam("name") String name, @PathParam("role") String role) {
        return Recorded.by(requests, () -> AuthChanges.make(service, new RevokeRole(name, role)));
    }
}
