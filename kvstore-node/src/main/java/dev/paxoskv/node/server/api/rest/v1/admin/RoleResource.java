package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.AuthWire.Changed;
import dev.paxoskv.client.internal.wire.AuthWire.NewRole;
import dev.paxoskv.client.internal.wire.AuthWire.RoleNames;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.RoleInfo;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Users;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRole;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.RevokePermission;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.store.Keys;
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
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestPath;
import org.jspecify.annotations.Nullable;

/** Roles with their permissions. */
@Singleton
@Path("/api/v1/auth/roles")
@Produces(MediaType.APPLICATION_JSON)
@Measured("roles")
public class RoleResource {
    private static final byte[] FIRST_KEY = {0};
    private static final byte[] NO_END = {0};
    private static final byte[] SINGLE = {};

    private final Users users;

    RoleResource(Services services) {
        users = services.users();
    }

    /** The names of all roles. */
    @GET
    public CompletionStage<RoleNames> roles(RoutingContext http) {
        return users.roles(context(http)).thenApply(names -> new RoleNames(names.value()));
    }

    /** A role. */
    @GET
    @Path("/{name}")
    public CompletionStage<RoleInfo> role(RoutingContext http, @RestPath String name) {
        return users.role(context(http), name)
                .thenApply(role -> new RoleInfo(
                        name, role.value().stream().map(RoleResource::encode).toList()));
    }

    /** Creates a role without permissions. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<Changed> add(RoutingContext http, NewRole body) {
        return change(http, new AddRole(Parameters.newName(body.name())));
    }

    /** Deletes a role, and takes it from all users. */
    @DELETE
    @Path("/{name}")
    public CompletionStage<Changed> delete(RoutingContext http, @RestPath String name) {
        return change(http, new DeleteRole(name));
    }

    /** Adds a permission to a role. The parameters name the keys as those of lists do. */
    @PUT
    @Path("/{name}/permissions")
    public CompletionStage<Changed> grant(RoutingContext http, @RestPath String name) {
        RequestTarget target = Exchange.of(http).target().requireOnly("access", "key", "prefix", "start", "end");
        return change(http, new GrantPermission(name, permission(access(target.text("access")), target)));
    }

    /** Removes a permission from a role. The range has to be the one that was granted. */
    @DELETE
    @Path("/{name}/permissions")
    public CompletionStage<Changed> revoke(RoutingContext http, @RestPath String name) {
        RequestTarget target = Exchange.of(http).target().requireOnly("key", "prefix", "start", "end");
        Permission range = permission(Permission.Access.READ, target);
        return change(http, new RevokePermission(name, range.key(), range.rangeEnd()));
    }

    private CompletionStage<Changed> change(RoutingContext http, AuthOperation change) {
        return users.change(context(http), change).thenApply(AuthResource::changed);
    }

    private static Permission.Access access(@Nullable String text) {
        return switch (text) {
            case "read" -> Permission.Access.READ;
            case "write" -> Permission.Access.WRITE;
            case "readwrite" -> Permission.Access.READWRITE;
            case null, default ->
                throw Problem.invalid("invalid access " + text + ": expected read, write or readwrite");
        };
    }

    private static Permission permission(Permission.Access access, RequestTarget target) {
        byte[] key = target.bytes("key");
        byte[] prefix = target.bytes("prefix");
        byte[] start = target.bytes("start");
        byte[] end = target.bytes("end");
        int given = (key == null ? 0 : 1) + (prefix == null ? 0 : 1) + (start == null ? 0 : 1);
        if (given != 1 || (end != null && start == null)) {
            throw Problem.invalid("expected key, prefix, or start and end");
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

    static RoleInfo.Permission encode(Permission permission) {
        String access = ClusterJson.lowerCase(permission.access());
        Bytes first = Bytes.of(permission.key());
        byte[] end = permission.rangeEnd();
        return end.length == 0
                ? new RoleInfo.Permission(access, first, null, null)
                : new RoleInfo.Permission(access, null, first, Arrays.equals(end, NO_END) ? null : Bytes.of(end));
    }
}
