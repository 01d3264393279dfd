package dev.paxoskv.node.server.api.rest.v1.admin;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.MemberWire.NewMember;
import dev.paxoskv.client.internal.wire.MemberWire.Transfer;
import dev.paxoskv.client.internal.wire.MemberWire.Update;
import dev.paxoskv.client.model.AddedMember;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.ClusterChange;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Parameters;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.service.Members;
import dev.paxoskv.node.server.service.Members.Given;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.members.MemberDetails;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.resteasy.reactive.RestPath;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.Nullable;

/**
 * The cluster and its members. Without {@code confirmed} a read needs no other node and works in every state. With it, the
 * configuration is no older than the request.
 *
 * <p>Each change names the epoch of the configuration that it applies to, and is rejected if the configuration has changed. So
 * only one of two concurrent changes succeeds, and a retried change is made once.
 */
@Singleton
@Path("/api/v1/cluster")
@Produces(MediaType.APPLICATION_JSON)
public class ClusterResource {
    private static final String EPOCH = "expected_epoch";

    private final Members members;
    private final String version;

    ClusterResource(Services services, @ConfigProperty(name = "quarkus.application.version") String version) {
        members = services.members();
        this.version = version;
    }

    /** Returns the state of the node and its cluster. */
    @GET
    @Measured("cluster")
    public CompletionStage<Cluster> cluster(RoutingContext http, @RestQuery @Nullable String confirmed) {
        return view(http, confirmed).thenApply(view -> {
            NodeStatus node = view.node();
            return new Cluster(
                    ClusterJson.clusterId(node).orElse(""),
                    node.member().toString(),
                    node.name(),
                    ClusterJson.role(node),
                    ClusterJson.lowerCase(node.state()),
                    node.detail(),
                    node.isReady(),
                    node.commitIndex(),
                    node.appliedIndex(),
                    node.revision(),
                    node.leaderMember().map(ClusterJson::leader).orElse(null),
                    new Cluster.Ballot(
                            node.promised().round(), node.promised().member().toString()),
                    ClusterJson.members(view),
                    view.featureLevel(),
                    ClusterJson.space(node.space()),
                    version,
                    members.isOpenToAnyone());
        });
    }

    /** Lists the members of the newest configuration. */
    @GET
    @Path("/members")
    @Measured("members")
    public CompletionStage<MemberList> members(RoutingContext http, @RestQuery @Nullable String confirmed) {
        return view(http, confirmed).thenApply(ClusterJson::members);
    }

    /** Returns one member. */
    @GET
    @Path("/members/{id}")
    @Measured("members")
    public CompletionStage<MemberInfo> member(
            RoutingContext http, @RestPath String id, @RestQuery @Nullable String confirmed) {
        MemberId member = memberId(id);
        return view(http, confirmed)
                .thenApply(view -> view.configuration()
                        .flatMap(configuration -> configuration.member(member))
                        .map(found -> ClusterJson.member(found, view))
                        .orElseThrow(() -> new ProblemException(Problem.of(Members.noSuchMember(member)))));
    }

    private CompletionStage<ClusterView> view(RoutingContext http, @Nullable String confirmed) {
        return members.view(Exchange.of(http).onlyReads().context(), Parameters.flag("confirmed", confirmed));
    }

    /** Transfers the leadership to a member, or without one to the most up-to-date follower. */
    @PUT
    @Path("/leader")
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("leader_transfer")
    public CompletionStage<ClusterChange> transfer(RoutingContext http, Transfer body) {
        return members.transfer(context(http), () -> optionalId(body.memberId()))
                .thenApply(ClusterJson::change);
    }

    /** Adds a learner. */
    @POST
    @Path("/members")
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("member_add")
    public CompletionStage<RestResponse<AddedMember>> add(
            RoutingContext http, @RestQuery(EPOCH) @Nullable String epoch, NewMember body) {
        Supplier<MemberDetails> node = () -> new MemberDetails(
                optionalId(body.memberId()), body.name(), body.peerAddress(), body.httpAddress(), body.grpcAddress());
        return members.add(context(http), () -> Parameters.expectedEpoch(epoch), node)
                .thenApply(added -> RestResponse.ResponseBuilder.create(
                                RestResponse.Status.CREATED,
                                new AddedMember(
                                        ClusterJson.change(added.outcome()),
                                        added.member().id().toString(),
                                        added.member().name()))
                        .header(
                                "Location",
                                "/api/v1/cluster/members/" + added.member().id())
                        .build());
    }

    /** Changes the name or the addresses of a member. */
    @PATCH
    @Path("/members/{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Measured("member_update")
    public CompletionStage<ClusterChange> update(
            RoutingContext http, @RestPath String id, @RestQuery(EPOCH) @Nullable String epoch, Update body) {
        Supplier<MemberDetails> changes = () -> new MemberDetails(
                memberId(id), body.name(), body.peerAddress(), body.httpAddress(), body.grpcAddress());
        return members.update(
                        context(http),
                        epoch(epoch),
                        new Given<>(id, changes),
                        () -> Exchange.of(http).target().flag("force"))
                .thenApply(ClusterJson::change);
    }

    /** Promotes a learner that has caught up to a voter. */
    @POST
    @Path("/members/{id}/promote")
    @Measured("member_promote")
    public CompletionStage<ClusterChange> promote(
            RoutingContext http, @RestPath String id, @RestQuery(EPOCH) @Nullable String epoch) {
        return members.promote(context(http), epoch(epoch), new Given<>(id, () -> memberId(id)))
                .thenApply(ClusterJson::change);
    }

    /** Makes a voter a learner. If it leads, transfers the leadership first. */
    @POST
    @Path("/members/{id}/demote")
    @Measured("member_demote")
    public CompletionStage<ClusterChange> demote(
            RoutingContext http, @RestPath String id, @RestQuery(EPOCH) @Nullable String epoch) {
        return members.demote(context(http), epoch(epoch), new Given<>(id, () -> memberId(id)))
                .thenApply(ClusterJson::change);
    }

    /** Removes a member permanently. If it leads, transfers the leadership first. */
    @DELETE
    @Path("/members/{id}")
    @Measured("member_remove")
    public CompletionStage<ClusterChange> remove(
            RoutingContext http, @RestPath String id, @RestQuery(EPOCH) @Nullable String epoch) {
        return members.remove(context(http), epoch(epoch), new Given<>(id, () -> memberId(id)))
                .thenApply(ClusterJson::change);
    }

    private static LongSupplier epoch(@Nullable String text) {
        return () -> Parameters.expectedEpoch(text);
    }

    private static MemberId memberId(String id) {
        return Parameters.memberId("the member id", id);
    }

    private static MemberId optionalId(String field) {
        return field.isEmpty() ? MemberId.NONE : Parameters.memberId("member_id", field);
    }
}
