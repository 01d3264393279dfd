package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.admin.Membership;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.JsonBody;
import dev.paxoskv.node.api.rest.request.Recorded;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/**
 * The state of this node and its cluster, and leadership transfers. Without {@code confirmed} a request needs no other node
 * and works in every state. With it, the configuration is no older than the request.
 */
@Singleton
@Path("/api/v1/cluster")
@Produces(MediaType.APPLICATION_JSON)
public class ClusterResource {

    private final ClientStore clients;
    private final Membership membership;
    private final String version;
    private final Recorder views;
    private final Recorder transfers;

    ClusterResource(
            ClientStore clients,
            Membership membership,
            RequestMetrics metrics,
            @ConfigProperty(name = "quarkus.application.version") String version) {
        this.clients = clients;
        this.membership = membership;
        this.version = version;
        views = metrics.recorder("rest", "cluster");
        transfers = metrics.recorder("rest", "leader_transfer");
    }

    /** Returns the state of the node and its cluster. */
    @GET
    public CompletionStage<JsonObject> cluster(@QueryParam("confirmed") @Nullable String confirmed) {
        return Recorded.by(views, () -> {
            clients.rights().requireLogin();
            return ClusterAnswers.view(membership, confirmed)
                    .thenApply(view -> ClusterJson.cluster(view, version)
                            .put("open_access", membership.isOpenToAnyone(clients.auth())));
        });
    }

    /** Transfers the leadership to a member, or without one to the most up-to-date follower. */
    @PUT
    @Path("/leader")
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> transfer(byte[] body) {
        return Recorded.by(
                transfers,
                () -> clients.administerCluster("transfer the leadership").thenCompose(_ -> {
                    JsonBody json = JsonBody.of(body, "member_id");
                    return membership.transfer(json.memberId("member_id")).thenApply(ClusterAnswers::answer);
                }));
    }
}
