package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.Authenticator;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.AuditRoute;
import dev.paxoskv.node.api.rest.request.JsonFields;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** Logins, and whether clients need one. */
@Singleton
@Path("/api/v1/auth")
@Produces(MediaType.APPLICATION_JSON)
public class AuthResource {
    private final ClientStore service;
    private final Authenticator authenticator;
    private final Recorder requests;

    AuthResource(ClientStore service, Authenticator authenticator, RequestMetrics metrics) {
        this.service = service;
        this.authenticator = authenticator;
        requests = metrics.recorder("rest", "auth");
    }

    /** Whether clients have to log in. Needs no login. */
    @GET
    public CompletionStage<JsonObject> status() {
        return Recorded.by(
                requests,
                () -> service.read(Consistency.LINEARIZABLE)
                        .thenApply(view -> new JsonObject()
                                .put("enabled", view.auth().isEnabled())
                                .put("auth_revision", Long.toString(view.auth().revision()))));
    }

    /** From now on, clients have to log in. */
    @POST
    @Path("/enable")
    public CompletionStage<JsonObject> enable() {
        return Recorded.by(requests, () -> AuthChanges.make(service, new SwitchAuth(true)));
    }

    /** From now on, clients do not have to log in. */
    @POST
    @Path("/disable")
    public CompletionStage<JsonObject> disable() {
        return Recorded.by(requests, () -> AuthChanges.make(service, new SwitchAuth(false)));
    }

    /** Issues a token for a user name and a password. */
    @POST
    @Path("/login")
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> login(byte[] body) {
        return Recorded.by(requests, () -> {
            JsonFields json = JsonFields.of(body, "user", "password");
            String user = json.text("user", "");
            AuditRoute.current().logsIn(user);
            return authenticator
                    .login(user, json.text("password", ""))
                    .thenApply(token -> new JsonObject()
                            .put("token", token)
                            .put("expires_in", Long.toString(Authenticator.TOKEN_LIFE.toSeconds())));
        });
    }
}
