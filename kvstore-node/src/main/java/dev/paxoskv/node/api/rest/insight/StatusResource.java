package dev.paxoskv.node.api.rest.insight;

import static dev.paxoskv.node.api.rest.request.Exchange.context;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.admin.ClusterJson;
import dev.paxoskv.node.api.rest.admin.ClusterJson.Named;
import dev.paxoskv.node.api.rest.request.Measured;
import dev.paxoskv.node.insight.Alarm;
import dev.paxoskv.node.insight.ClusterStatus;
import dev.paxoskv.node.insight.MemberStatus;
import dev.paxoskv.node.service.Overview;
import dev.paxoskv.node.service.Services;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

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

    record Collected(
            @Nullable String clusterId,
            String collectedBy,
            String health,
            @Nullable Named leader,
            MemberStatus.Promise ballot,
            int voters,
            int reachableVoters,
            int quorum,
            long revision,
            @Nullable History history,
            List<Alarm> alarms,
            List<Alarm> notices,
            List<Described> members) {
        Collected(ClusterStatus all, Overview.@Nullable History history) {
            this(
                    ClusterJson.clusterId(all.node()).orElse(null),
                    all.node().member().toString(),
                    all.health(),
                    all.leader().map(leader -> new Named(leader.member())).orElse(null),
                    all.ballot(),
                    all.voters(),
                    all.reachableVoters(),
                    all.quorum(),
                    all.revision(),
                    history == null ? null : new History(history),
                    all.alarms(),
                    all.notices(),
                    all.members().stream().map(each -> new Described(each, all)).toList());
        }
    }

    record History(long oldestRevision, @Nullable String oldestTime) {
        History(Overview.History history) {
            this(
                    history.revision(),
                    history.millis() == null
                            ? null
                            : Instant.ofEpochMilli(history.millis()).toString());
        }
    }

    record Described(
            @JsonUnwrapped ClusterJson.Details member,
            boolean reachable,
            @Nullable String error,
            @Nullable Own status) {
        Described(ClusterStatus.Reported reported, ClusterStatus all) {
            MemberStatus status = reported.status();
            this(
                    new ClusterJson.Details(reported.member()),
                    reported.reachable(),
                    reported.error(),
                    status == null ? null : new Own(status, all.lag(status)));
        }
    }

    record Own(@JsonUnwrapped MemberStatus status, long lag) {}

    /** Asks all members. Needs no quorum. */
    @GET
    public CompletionStage<Collected> status(RoutingContext http) {
        Queries.of(http);
        return services.overview()
                .status(context(http))
                .thenApply(status -> new Collected(status.cluster(), status.history()));
    }
}
