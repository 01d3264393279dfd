package dev.paxoskv.node.server.api.rest.v1.overview;

import static dev.paxoskv.node.server.api.rest.request.Exchange.context;

import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.server.api.rest.request.Measured;
import dev.paxoskv.node.server.api.rest.request.Queries;
import dev.paxoskv.node.server.api.rest.v1.admin.ClusterJson;
import dev.paxoskv.node.server.insight.ClusterStatus;
import dev.paxoskv.node.server.service.Overview;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.undo.Reach;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** The status of all members, collected by this node. */
@Singleton
@Path("/api/v1/cluster/status")
@Produces(MediaType.APPLICATION_JSON)
@Measured("cluster_status")
public class StatusResource {
    private final Services services;

    StatusResource(Services services) {
        this.services = services;
    }

    /** Asks all members. Needs no quorum. */
    @GET
    public CompletionStage<StatusReport> status(RoutingContext http) {
        Queries.of(http);
        return services.overview().status(context(http)).thenApply(StatusResource::encode);
    }

    private static StatusReport encode(Overview.Status status) {
        ClusterStatus all = status.cluster();
        Overview.History history = status.history();
        return new StatusReport(
                ClusterJson.clusterId(all.node()).orElse(null),
                all.node().member().toString(),
                all.health(),
                all.leader().map(leader -> ClusterJson.leader(leader.member())).orElse(null),
                all.ballot(),
                all.voters(),
                all.reachableVoters(),
                all.quorum(),
                all.revision(),
                history == null ? null : history(history),
                history == null ? null : undo(history.undo()),
                all.alarms(),
                status.notices(),
                all.members().stream().map(each -> member(each, all)).toList());
    }

    private static StatusReport.Undo undo(Reach reach) {
        Long millis = reach.millis();
        return new StatusReport.Undo(
                reach.revision(),
                millis == null ? null : Instant.ofEpochMilli(millis),
                reach.limitedBy(),
                reach.reason(),
                reach.bytes());
    }

    private static StatusReport.History history(Overview.History oldest) {
        return new StatusReport.History(
                oldest.revision(), oldest.millis() == null ? null : Instant.ofEpochMilli(oldest.millis()));
    }

    private static StatusReport.Reported member(ClusterStatus.Reported reported, ClusterStatus all) {
        Member member = reported.member();
        MemberStatus status = reported.status();
        return new StatusReport.Reported(
                member.id().toString(),
                member.name(),
                ClusterJson.lowerCase(member.role()),
                member.peerAddress(),
                member.httpAddress(),
                member.grpcAddress(),
                reported.reachable(),
                reported.error(),
                all.placements().get(member.id()),
                status == null ? null : new StatusReport.Own(status, all.lag(status)));
    }
}
