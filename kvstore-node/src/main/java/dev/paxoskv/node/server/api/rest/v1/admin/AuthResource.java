package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.client.internal.wire.AuthWire.Changed;
import dev.paxoskv.client.internal.wire.AuthWire.Login;
import dev.paxoskv.client.internal.wire.AuthWire.Me;
import dev.paxoskv.client.internal.wire.AuthWire.Token;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.service.AtRevision;
import dev.paxoskv.node.server.service.Rights;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Reply.AuthReply;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Logins, whether clients need one, and what a client may do. */
@Singleton
@Path("/api/v1/auth")
@Produces(MediaType.APPLICATION_JSON)
@Measured("auth")
public class AuthResource {
    private final Services services;

    AuthResource(Services services) {
        this.services = services;
    }

    /** Whether clients have to log in. Needs no login. */
    @GET
    public CompletionStage<AuthWire.Status> status(RoutingContext http) {
        return services.users().status(context(http)).thenApply(AtRevision::value);
    }

    /** From now on, clients have to log in. */
    @POST
    @Path("/enable")
    public CompletionStage<Changed> enable(RoutingContext http) {
        return services.users().change(context(http), new SwitchAuth(true)).thenApply(AuthResource::changed);
    }

    /** From now on, clients do not have to log in. */
    @POST
    @Path("/disable")
    public CompletionStage<Changed> disable(RoutingContext http) {
        return services.users().change(context(http), new SwitchAuth(false)).thenApply(AuthResource::changed);
    }

    /** Only a certificate or the token of an issuer can name a user that does not exist. */
    private Rights rightsOf(RoutingContext http) {
        try {
            return services.rights(context(http));
        } catch (DeniedException denied) {
            String name = Rights.namedBy(context(http));
            String detail = context(http).tokenExpired() == null
                    ? "the common name \"" + name + "\" of the client certificate is not a user"
                    : "the token is valid, but neither \"" + name + "\" nor one of its groups is a user";
            throw denied.code() == ErrorCode.PERMISSION_DENIED
                    ? new ProblemException(new Problem(403, "permission_denied", detail, Problem.Effect.NONE))
                    : denied;
        }
    }

    /** Returns the user, and the permissions of all its roles. */
    @GET
    @Path("/me")
    public CompletionStage<Me> me(RoutingContext http) {
        Exchange.of(http).onlyReads().target().requireOnly();
        Rights rights = rightsOf(http);
        return CompletableFuture.completedFuture(new Me(
                rights.authEnabled(),
                rights.user().isEmpty() ? null : rights.user(),
                rights.roles(),
                rights.administrator(),
                rights.clusterAdministrator(),
                rights.permissions().stream().map(RoleResource::encode).toList()));
    }

    /** Issues a token for a user name and a password. */
    @POST
    @Path("/login")
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<Token> login(RoutingContext http, Login body) {
        return services.logins()
                .login(context(http), body.user(), body.password())
                .thenApply(
                        token -> new Token(token, services.logins().tokenLife().toSeconds()));
    }

    static Changed changed(AuthReply reply) {
        return new Changed(reply.authRevision());
    }
}
