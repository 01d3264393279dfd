package dev.paxoskv.node.server.runtime;

import static dev.paxoskv.node.paxos.formation.ListedPeer.withHost;

import dev.paxoskv.node.data.peer.PeerIdentify;
import dev.paxoskv.node.paxos.formation.BootstrapOutcome;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.transport.formation.FormationRunner;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The administration of this node, available once its data directory is open. */
final class LocalAdmin implements NodeAdmin {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final FormationRunner formation;
    private final PeerIdentify peers;
    private final Runnable scrub;
    private final NodeConfig config;
    private final Predicate<MemberId> steady;
    private final Predicate<MemberId> connected;

    LocalAdmin(
            FormationRunner formation,
            PeerIdentify peers,
            Runnable scrub,
            NodeConfig config,
            Predicate<MemberId> steady,
            Predicate<MemberId> connected) {
        this.connected = connected;
        this.steady = steady;
        this.config = config;
        this.scrub = scrub;
        this.formation = formation;
        this.peers = peers;
    }

    @Override
    public NodeIdentity identity() {
        return identity(formation.introduction(), "");
    }

    @Override
    public boolean admitsRemoteClientsWithoutCertificate() {
        return config.admitsRemoteClientsWithoutCertificate();
    }

    @Override
    public boolean isSteady(MemberId member) {
        return !config.isStrictReconfig() || steady.test(member);
    }

    @Override
    public boolean isConnected(MemberId member) {
        return connected.test(member);
    }

    @Override
    public CompletableFuture<NodeIdentity> identify(String peerAddress) {
        CompletableFuture<NodeIdentity> identity = new CompletableFuture<>();
        var _ = peers.ask(peerAddress, formation.introduction().asStranger(), PATIENCE)
                .whenComplete((answer, failure) -> {
                    if (answer == null) {
                        identity.completeExceptionally(new RequestException(
                                RequestException.Kind.NOT_SERVING,
                                "cannot reach a node at the peer address " + peerAddress + ": "
                                        + failure.getMessage()));
                    } else {
                        identity.complete(identity(answer, ListedPeer.host(peerAddress)));
                    }
                });
        return identity;
    }

    /** If a node does not know its own host, uses the host of the request. */
    private static NodeIdentity identity(Introduction node, String host) {
        ListedPeer line = node.line().orElseGet(() -> new ListedPeer(node.label(), "", "", ""));
        return new NodeIdentity(
                node.member(),
                node.name(),
                withHost(line.peer(), host),
                withHost(line.http(), host),
                withHost(line.grpc(), host),
                Optional.ofNullable(node.membership())
                        .map(membership -> membership.genesis().cluster()));
    }

    @Override
    public void scrub() {
        scrub.run();
    }

    @Override
    public Bootstrap bootstrap(ClusterId cluster, MemberId member) {
        return switch (formation.bootstrap(cluster, member)) {
            case BootstrapOutcome.Done done -> new Bootstrap.Done(done.genesis().cluster());
            case BootstrapOutcome.Rejected rejected -> new Bootstrap.Rejected(rejected.text());
            case BootstrapOutcome.Store _ -> throw new IllegalStateException("the runner stores before it responds");
        };
    }
}
