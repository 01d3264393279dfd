package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.AdminWire.Bootstrap;
import dev.paxoskv.client.internal.wire.AdminWire.Compacted;
import dev.paxoskv.client.internal.wire.AdminWire.Compaction;
import dev.paxoskv.client.internal.wire.AdminWire.Formed;
import dev.paxoskv.client.internal.wire.AdminWire.Hash;
import dev.paxoskv.client.internal.wire.AdminWire.Scrub;
import dev.paxoskv.client.internal.wire.AdminWire.Status;
import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.DetailCode;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.Maintenance;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.resteasy.reactive.RestResponse;

/** Maintenance of the store, and of a single node with or without a cluster. */
@Singleton
@Path("/api/v1/admin")
@Produces(MediaType.APPLICATION_JSON)
public class AdminResource {
    private final Services services;
    private final Maintenance maintenance;
    private final String version;

    AdminResource(Services services, @ConfigProperty(name = "quarkus.application.version") String version) {
        this.services = services;
        this.version = version;
        maintenance = services.maintenance();
    }

    /** Returns the identity, addresses and progress of this node. Needs no other node, and works in every state. */
    @GET
    @Path("/status")
    public CompletionStage<Status> status(RoutingContext http) {
        NodeIdentity identity = maintenance.identity(context(http));
        return services.members().view(context(http), false).thenApply(view -> encode(view, identity));
    }

    private Status encode(ClusterView view, NodeIdentity identity) {
        NodeStatus node = view.node();
        DetailCode code = node.detailCode();
        return new Status(
                node.member().toString(),
                node.name(),
                ClusterJson.role(node),
                ClusterJson.lowerCase(node.state()),
                node.detail(),
                node.isReady(),
                node.commitIndex(),
                node.appliedIndex(),
                node.revision(),
                ClusterJson.clusterId(node).orElse(null),
                membership(view),
                identity.peerAddress(),
                identity.httpAddress(),
                identity.grpcAddress(),
                ClusterJson.members(view),
                view.featureLevel(),
                version,
                services.overview().placements().own(),
                node.exclusionCause().orElse(null),
                code == null ? null : code.code(),
                code instanceof DetailCode.ReceivingSnapshot snapshot ? snapshot.receivedBytes() : null,
                code instanceof DetailCode.ReceivingSnapshot snapshot ? snapshot.installedBytes() : null);
    }

    /** Returns this node's role in the newest configuration that it knows, unless it has learned of its removal. */
    private static String membership(ClusterView view) {
        MemberId self = view.node().member();
        if (view.node().state() == NodeStatus.State.REMOVED) {
            return "removed";
        }
        return view.configuration()
                .map(newest -> newest.member(self)
                        .map(member -> ClusterJson.lowerCase(member.role()))
                        .orElse(newest.isRemoved(self) ? "removed" : "none"))
                .orElse("none");
    }

    /** Forms a new cluster with this node as the only member, if it waits for this request. Blocks until the cluster is durable. */
    @POST
    @Path("/bootstrap")
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("bootstrap")
    public Formed bootstrap(RoutingContext http, Bootstrap body) {
        Supplier<ClusterId> cluster = () -> Parameters.clusterId("cluster_id", body.clusterId());
        Supplier<MemberId> member = () -> Parameters.memberId("member_id", body.memberId());
        return switch (maintenance.bootstrap(context(http), cluster, member)) {
            case NodeAdmin.Bootstrap.Done(ClusterId formed) ->
                new Formed(formed.toString(), member.get().toString(), 1);
            case NodeAdmin.Bootstrap.Rejected(String text) ->
                throw new ProblemException(Problem.bootstrapRejected(text));
        };
    }

    /** Changes the zone, the host or the leader priority of this node, until it restarts. */
    @PATCH
    @Path("/placement")
    @Consumes(MediaType.APPLICATION_JSON)
    public Placed place(RoutingContext http, AdminWire.Place body) {
        String id = body.memberId();
        return services.overview()
                .placements()
                .place(context(http), () -> id == null ? MemberId.NONE : Parameters.memberId("member_id", id), body);
    }

    /** Starts to read all stored data of this node, to find damage. */
    @POST
    @Path("/scrub")
    public RestResponse<Scrub> scrub(RoutingContext http) {
        maintenance.scrub(context(http));
        return RestResponse.accepted(new Scrub(true));
    }

    /** Deletes the history below a revision. The space is freed later, in the background. */
    @POST
    @Path("/compactions")
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("compact")
    public CompletionStage<Compacted> compact(RoutingContext http, Compaction body) {
        return maintenance
                .compact(context(http), body.revision())
                .thenApply(now -> new Compacted(body.revision(), now))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof StoreException rejected
                                        && rejected.failure().code() == ErrorCode.COMPACTED
                                ? new ProblemException(Problem.alreadyCompacted(body.revision()))
                                : failure));
    }

    /** Returns a hash of all data at a revision, by default the current one, to compare nodes. Reads the whole store. */
    @GET
    @Path("/hash")
    @Measured("hash")
    public CompletionStage<Hash> hash(RoutingContext http) {
        RequestTarget target = Exchange.of(http).onlyReads().target();
        String member = services.status().member().toString();
        return maintenance
                .hash(context(http), target.consistency(), target.positive("revision", 0))
                .thenApply(hash ->
                        new Hash(Parameters.hex(hash.value()), hash.revision(), hash.compactRevision(), member));
    }

    /** Returns how far the move from an etcd is. The read is linearizable. */
    @GET
    @Path("/follow")
    public CompletionStage<FollowProgress> follow(RoutingContext http) {
        return services.following().progress(Exchange.of(http).onlyReads().context());
    }
}
