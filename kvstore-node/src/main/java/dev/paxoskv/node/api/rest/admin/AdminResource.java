package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.DeprecatedNames;
import dev.paxoskv.node.api.rest.request.JsonBody;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.ClusterAdmin;
import dev.paxoskv.node.replica.ClusterView;
import dev.paxoskv.node.replica.NodeAdmin;
import dev.paxoskv.node.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.replica.NodeStatus;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Administration of a single node, with or without a cluster. */
@Singleton
@Path("/api/v1/admin")
@Produces(MediaType.APPLICATION_JSON)
public class AdminResource {

    private final ClientStore clients;
    private final ClusterAdmin admin;
    private final NodeAdmin node;
    private final String version;
    private final Recorder bootstraps;

    AdminResource(
            ClientStore clients,
            ClusterAdmin admin,
            NodeAdmin node,
            RequestMetrics metrics,
            @ConfigProperty(name = "quarkus.application.version") String version) {
        this.clients = clients;
        this.admin = admin;
        this.node = node;
        this.version = version;
        bootstraps = metrics.recorder("rest", "bootstrap");
    }

    /** Returns the identity, addresses and progress of this node. Needs no other node, and works in every state. */
    @GET
    @Path("/status")
    public JsonObject status() {
        clients.rights().requireLogin();
        ClusterView view = admin.view();
        NodeStatus known = view.node();
        NodeIdentity identity = node.identity();
        return DeprecatedNames.addTo(new JsonObject()
                .put("state", ClusterJson.lowerCase(known.state()))
                .put("detail", known.detail())
                .put("member_id", known.member().toString())
                .put("name", known.name())
                .put(
                        "cluster_id",
                        known.genesis()
                                .map(genesis -> genesis.cluster().toString())
                                .orElse(null))
                .put("role", ClusterJson.role(known))
                .put("membership", membership(view))
                .put("ready", known.isReady())
                .put("peer_address", identity.peerAddress())
                .put("http_address", identity.httpAddress())
                .put("grpc_address", identity.grpcAddress())
                .put("commit_index", Long.toString(known.commitIndex()))
                .put("applied_index", Long.toString(known.appliedIndex()))
                .put("revision", Long.toString(known.revision()))
                .put("config_epoch", Long.toString(view.epoch()))
                .put("config_committed", view.configCommitted())
                .put("feature_level", view.featureLevel())
                .put("members", ClusterJson.members(view))
                .put("removed", ClusterJson.removed(view))
                .put("version", version));
    }

    /** Returns this node's role in the newest configuration that it knows, unless it has learned of its removal. */
    private static String membership(ClusterView view) {
        MemberId self = view.node().member();
        if (view.node().state() == NodeStatus.State.REMOVED) {
            return "removed";
        }
        return view.configuration()
                .map(configuration -> membership(configuration, self))
                .orElse("none");
    }

    private static String membership(Configuration configuration, MemberId self) {
        return configuration
                .member(self)
                .map(member -> ClusterJson.lowerCase(member.role()))
                .orElse(configuration.isRemoved(self) ? "removed" : "none");
    }

    /**
     * Forms a new cluster with this node as the only member, if the node is waiting for this request. Waits until the
     * cluster is durable.
     */
    @POST
    @Path("/bootstrap")
    @Consumes(MediaType.APPLICATION_JSON)
    public JsonObject bootstrap(byte[] body) {
        clients.administerNode("form a cluster");
        return Recorded.by(bootstraps, () -> CompletableFuture.completedFuture(formed(body)))
                .join();
    }

    /** Starts to read all stored data of this node, to find damage. */
    @POST
    @Path("/scrub")
    public Response scrub() {
        clients.administerNode("start a scrub");
        node.scrub();
        return Response.accepted(new JsonObject().put("started", true)).build();
    }

    private JsonObject formed(byte[] body) {
        JsonBody json = JsonBody.of(body, "cluster_id", "member_id");
        ClusterId cluster = Parameters.clusterId("cluster_id", json.text("cluster_id"));
        MemberId member = Parameters.memberId("member_id", json.text("member_id"));
        return switch (node.bootstrap(cluster, member)) {
            case NodeAdmin.Bootstrap.Done(ClusterId formed) ->
                new JsonObject()
                        .put("cluster_id", formed.toString())
                        .put("member_id", member.toString())
                        .put("config_epoch", "1");
            case NodeAdmin.Bootstrap.Rejected(String text) ->
                throw new ProblemException(Problem.bootstrapRejected(text));
        };
    }
}
