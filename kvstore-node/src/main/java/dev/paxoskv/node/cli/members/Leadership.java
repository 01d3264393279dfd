package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.tools.members.ClusterInfo;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/** Finds the leader's view of the cluster, the only one that includes the progress of the members. Used by one thread. */
final class Leadership {
    private final RestClient client;
    private final EndpointOptions endpoints;

    Leadership(RestClient client, EndpointOptions endpoints) {
        this.client = client;
        this.endpoints = endpoints;
    }

    /** Returns the view of the leader, or that of the endpoint if the leader is unknown or unreachable. */
    ClusterInfo view() {
        ClusterInfo near = near();
        String self = near.node().memberId();
        Optional<MemberInfo> leader =
                near.member(near.leader()).filter(each -> !each.memberId().equals(self));
        if (leader.isEmpty()) {
            return near;
        }
        try {
            URI address = endpoints.member(leader.get().httpAddress());
            Answer answer = endpoints.ask(address, ClusterCalls.VIEW);
            return answer.isSuccess() ? ClusterInfo.of(answer) : near;
        } catch (IOException | CommandFailure | PaxosKvException notReached) {
            return near;
        }
    }

    /** Prefers endpoints that are members and reach a quorum. */
    private ClusterInfo near() {
        try {
            return ClusterInfo.of(client.send(ClusterCalls.CONFIRMED_VIEW));
        } catch (UnavailableException unconfirmed) {
            return ClusterInfo.of(client.send(ClusterCalls.VIEW));
        }
    }
}
