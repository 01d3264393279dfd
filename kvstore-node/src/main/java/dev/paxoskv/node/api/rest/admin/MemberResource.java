package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.admin.Candidate;
import dev.paxoskv.node.api.admin.Membership;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.DeprecatedNames;
import dev.paxoskv.node.api.rest.request.JsonBody;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.api.rest.request.Recorded;
import dev.paxoskv.node.paxos.model.MemberId;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster. Each change names the epoch of the configuration that it applies to, and is rejected if the
 * configuration has changed. So only one of two concurrent changes succeeds, and a retried change is made once.
 */
@Singleton
@Path("/api/v1/cluster/members")
@Produces(MediaType.APPLICATION_JSON)
public class MemberResource {

    private static final String EPOCH = "expected_epoch";

    /** The deprecated aliases of {@code peer_address}, {@code http_address} and {@code grpc_address}. */
    private static final Set<String> DEPRECATED_IN_UPDATE = Set.of("peer", "http", "grpc");

    /** The epoch in the body is a deprecated alias of the parameter. */
    private static final Set<String> DEPRECATED_IN_ADD = Set.of(EPOCH, "peer", "http", "grpc");

    private final ClientStore clients;
    private final Membership membership;
    private final Recorder views;
    private final Recorder additions;
    private final Recorder promotions;
    private final Recorder removals;
    private final Recorder updates;

    MemberResource(ClientStore clients, Membership membership, RequestMetrics metrics) {
        this.clients = clients;
        this.membership = membership;
        views = metrics.recorder("rest", "members");
        additions = metrics.recorder("rest", "member_add");
        promotions = metrics.recorder("rest", "member_promote");
        removals = metrics.recorder("rest", "member_remove");
        updates = metrics.recorder("rest", "member_update");
    }

    /** Lists the members of the newest configuration. */
    @GET
    public CompletionStage<JsonObject> members(@QueryParam("confirmed") @Nullable String confirmed) {
        return Recorded.by(views, () -> {
            clients.rights().requireLogin();
            return ClusterAnswers.view(membership, confirmed)
                    .thenApply(view -> DeprecatedNames.addTo(new JsonObject()
                            .put("config_epoch", Long.toString(view.epoch()))
                            .put("config_committed", view.configCommitted())
                            .put("members", ClusterJson.members(view))
                            .put("removed", ClusterJson.removed(view))));
        });
    }

    /** Returns one member. */
    @GET
    @Path("/{id}")
    public CompletionStage<JsonObject> member(
            @PathParam("id") String id, @QueryParam("confirmed") @Nullable String confirmed) {
        return Recorded.by(views, () -> {
            clients.rights().requireLogin();
            MemberId member = memberId(id);
            return ClusterAnswers.view(membership, confirmed)
                    .thenApply(view -> view.configuration()
                            .flatMap(configuration -> configuration.member(member))
                            .map(found -> ClusterJson.member(found, view))
                            .orElseThrow(() -> new ProblemException(Problem.of(Membership.noSuchMember(member)))));
        });
    }

    /** Adds a learner. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<RestResponse<JsonObject>> add(@QueryParam(EPOCH) @Nullable String epoch, byte[] body) {
        return Recorded.by(
                additions,
                () -> clients.administerCluster("add a member").thenCompose(_ -> {
                    JsonBody json = JsonBody.of(
                            body,
                            DEPRECATED_IN_ADD,
                            "member_id",
                            "name",
                            "peer_address",
                            "http_address",
                            "grpc_address");
                    return membership
                            .add(expectedEpoch(epoch, json), candidate(json, json.memberId("member_id")))
                            .thenApply(MemberResource::added);
                }));
    }

    private static long expectedEpoch(@Nullable String parameter, JsonBody json) {
        String field = json.text(EPOCH);
        if (parameter != null && !field.isEmpty()) {
            throw new ProblemException(Problem.badRequest("give " + EPOCH + " in the query or in the body, not both"));
        }
        return Parameters.expectedEpoch(parameter == null ? field : parameter);
    }

    private static RestResponse<JsonObject> added(Membership.Added added) {
        JsonObject answer = ClusterAnswers.answer(added.outcome()).mergeIn(ClusterJson.named(added.member()));
        return RestResponse.ResponseBuilder.create(RestResponse.Status.CREATED, answer)
                .header("Location", "/api/v1/cluster/members/" + added.member().id())
                .build();
    }

    private static Candidate candidate(JsonBody json, MemberId member) {
        return new Candidate(
                member,
                json.text("name"),
                json.text("peer_address", "peer"),
                json.text("http_address", "http"),
                json.text("grpc_address", "grpc"));
    }

    /** Changes the name or the addresses of a member. */
    @PATCH
    @Path("/{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    public CompletionStage<JsonObject> update(
            @PathParam("id") String id, @QueryParam(EPOCH) @Nullable String epoch, byte[] body) {
        return Recorded.by(
                updates,
                () -> clients.administerCluster("update member " + id).thenCompose(_ -> {
                    JsonBody json = JsonBody.of(
                            body, DEPRECATED_IN_UPDATE, "name", "peer_address", "http_address", "grpc_address");
                    return membership
                            .update(Parameters.expectedEpoch(epoch), candidate(json, memberId(id)))
                            .thenApply(ClusterAnswers::answer);
                }));
    }

    /** Promotes a learner that has caught up to a voter. */
    @POST
    @Path("/{id}/promote")
    public CompletionStage<JsonObject> promote(@PathParam("id") String id, @QueryParam(EPOCH) @Nullable String epoch) {
        return Recorded.by(
                promotions,
                () -> clients.administerCluster("promote member " + id)
                        .thenCompose(_ -> membership.promote(Parameters.expectedEpoch(epoch), memberId(id)))
                        .thenApply(ClusterAnswers::answer));
    }

    /** Removes a member permanently. If it leads, transfers the leadership first. */
    @DELETE
    @Path("/{id}")
    public CompletionStage<JsonObject> remove(@PathParam("id") String id, @QueryParam(EPOCH) @Nullable String epoch) {
        return Recorded.by(
                removals,
                () -> clients.administerCluster("remove member " + id)
                        .thenCompose(_ -> membership.remove(Parameters.expectedEpoch(epoch), memberId(id)))
                        .thenApply(ClusterAnswers::answer));
    }

    private static MemberId memberId(String id) {
        return Parameters.memberId("the member id", id);
    }
}
