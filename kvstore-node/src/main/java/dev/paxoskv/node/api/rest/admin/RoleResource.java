package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.JsonFields;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.api.rest.request.Utf8;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.Role;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRole;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.RevokePermission;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.store.Keys;
import io.vertx.core.http.HttpServerRequest;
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
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Roles with their permissions. */
@Singleton
@Path("/api/v1/auth/roles")
@Produces(MediaType.APPLICATION_JSON)
public class RoleResource {
    private static final byte[] FIRST_KEY = {0};
    private static final byte[] NO_END = {0};
    private static final byte[] SINGLE = {};
    private static final Set<String> RANGE = Set.of("key", "prefix", "start", "end");
    private static final Set<String> PERMISSION = Set.of("access", "key", "prefix", "start", "end");

    private final ClientStore service;
    private final Recorder requests;

    RoleResource(ClientStore service, RequestMetrics metrics) {
        this.service = service;
        requests = metrics.recorder("rest", "roles");
    }

    /** The names of all roles. */
    @GET
    public CompletionStage<JsonObject> roles() {
        return Recorded.by(
                requests,
                () -> service.read(Consistency.LINEARIZABLE).thenApply(view -> {
                    view.authorization().requireAdministrator();
                    return new JsonObject()
                            .put(
                                    "roles",
                                    new JsonArray(
                                            new ArrayList<>(view.auth().roles().keySet())));
                }));
    }

    /** A role. */
    @GET
    @Path("/{name}")
    public CompletionStage<JsonObject> role(@PathParam("name") String name) {
        return Recorded.by(
                requests,
                () -> service.read(Consistency.LINEARIZABLE).thenApply(view -> {
                    view.authorization().requireSightOfRole(name);
                    Role role = view.auth().roles().get(name);
                    if (role == null) {
                        throw new DeniedException(ErrorCode.ROLE_NOT_FOUND);
                    }
                    JsonArray permissions = new JsonArray();
                    role.effective().forEach(permission -> permissions.add(described(permission)));
                    return new JsonObject().put("name", name).put("permissions", permissions);
                }));
    }

    /** Either a key, or the start of a range and its end, if it has one. */
    private static JsonObject described(Permission permission) {
        JsonObject json =
                new JsonObject().put("access", permission.access().name().toLowerCase(Locale.ROOT));
        byte[] end = permission.rangeEnd();
        if (end.length == 0) {
            return Utf8.put(json, "key", permission.key());
        }
        Utf8.put(json, "start", permission.key());
        return end.length == 1 && end[0] == 0 ? json : Utf8.put(json, "end", end);
    }

    /** Creates a role without permissions. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> add(byte[] body) {
        return Recorded.by(
                requests,
                () -> AuthChanges.make(
                        service, new AddRole(JsonFields.of(body, "name").text("name", ""))));
    }

    /** Deletes a role, and takes it from all users. */
    @DELETE
    @Path("/{name}")
    public CompletionStage<JsonObject> delete(@PathParam("name") String name) {
        return Recorded.by(requests, () -> AuthChanges.make(service, new DeleteRole(name)));
    }

    /** Adds a permission to a role. The parameters name the keys as those of lists do. */
    @PUT
    @Path("/{name}/permissions")
    public CompletionStage<JsonObject> grant(@PathParam("name") String name, @Context HttpServerRequest request) {
        return Recorded.by(requests, () -> {
            RequestTarget target = RequestTarget.of(request.uri());
            target.requireOnly(PERMISSION);
            return AuthChanges.make(service, new GrantPermission(name, permission(access(target), target)));
        });
    }

    /** Removes a permission from a role. The range has to be the one that was granted. */
    @DELETE
    @Path("/{name}/permissions")
    public CompletionStage<JsonObject> revoke(@PathParam("name") String name, @Context HttpServerRequest request) {
        return Recorded.by(requests, () -> {
            RequestTarget target = RequestTarget.of(request.uri());
            target.requireOnly(RANGE);
            Permission range = permission(Access.READ, target);
            return AuthChanges.make(service, new RevokePermission(name, range.key(), range.rangeEnd()));
        });
    }

    private static Access access(RequestTarget target) {
        String text = target.text("access");
        return switch (text) {
            case "read" -> Access.READ;
            case "write" -> Access.WRITE;
            case "readwrite" -> Access.READWRITE;
            case null, default ->
                throw new ProblemException(
                        Problem.badRequest("invalid access " + text + ": expected read, write or readwrite"));
        };
    }

    private static Permission permission(Access access, RequestTarget target) {
        byte[] key = target.bytes("key");
        byte[] prefix = target.bytes("prefix");
        byte[] start = target.bytes("start");
        byte[] end = target.bytes("end");
        int given = (key == null ? 0 : 1) + (prefix == null ? 0 : 1) + (start == null ? 0 : 1);
        if (given != 1 || (end != null && start == null)) {
            throw new ProblemException(Problem.badRequest("expected key, prefix, or start and end"));
        }
        if (key != null) {
            return new Permission(access, key, SINGLE);
        }
        if (prefix != null) {
            return prefix.length == 0
                    ? Permission.ofAllKeys(access)
                    : new Permission(access, prefix, Keys.prefixEnd(prefix));
        }
        return new Permission(
                access, start == null || start.length == 0 ? FIRST_KEY : start, end == null ? NO_END : end);
    }
}
