package dev.paxoskv.node.cli.members;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.Endpoints;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.MemberWire;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;

/**
 * A node that will become a member, from its admin status. If it does not know its own host, the host of the request is
 * used.
 *
 * @param id its member id
 * @param name its name
 * @param peer its address for peers
 * @param http its address for REST clients
 * @param grpc its address for gRPC clients
 * @param cluster the cluster that it belongs to; empty for none
 * @param appliedIndex the last applied log index
 * @param ready whether it serves requests
 */
record NewNode(
        String id,
        String name,
        String peer,
        String http,
        String grpc,
        String cluster,
        long appliedIndex,
        boolean ready) {

    /**
     * Reads the admin status of a node.
     *
     * @throws CommandFailure if the response is not that of a node
     */
    static NewNode at(URI address, EndpointOptions endpoints) {
        Answer answer = ask(address, endpoints);
        if (!answer.isSuccess()) {
            throw Problem.of(answer).asException(false);
        }
        AdminWire.Status status = answer.as(AdminWire.Status.class);
        NewNode node = new NewNode(
                status.memberId(),
                status.name(),
                withHost(status.peerAddress(), address),
                withHost(status.httpAddress(), address),
                withHost(status.grpcAddress(), address),
                Objects.requireNonNullElse(status.clusterId(), ""),
                status.appliedIndex(),
                status.ready());
        if (node.id.isEmpty() || node.peer.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.ERROR, address + " did not respond like a PaxosKV node; check the address");
        }
        return node;
    }

    private static Answer ask(URI address, EndpointOptions endpoints) {
        try {
            return endpoints.ask(address, ClusterCalls.NODE_STATUS);
        } catch (IOException e) {
            throw new UnavailableException(
                    "cannot reach the new node at " + address + ": " + Causes.of(e) + "; start it before you add it",
                    0,
                    "");
        }
    }

    private static String withHost(String announced, URI address) {
        return Hosts.withDefaultHost(announced, Endpoints.host(address));
    }

    MemberWire.NewMember asCandidate(String asName) {
        return new MemberWire.NewMember(id, asName, peer, http, grpc);
    }
}
