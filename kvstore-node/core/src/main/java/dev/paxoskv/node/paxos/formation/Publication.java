package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Member;
import java.util.List;
import java.util.Optional;

/**
 * What a member tells its cluster about itself when it starts. Its peer address is not among it: only an administrator
 * moves a member, or a copy of its directory could take its place.
 *
 * @param http its address for REST clients; without a host if it is that of its peer address
 * @param grpc the same for gRPC clients
 * @param clientUrls see {@link Member#clientUrls}
 */
public record Publication(String name, String http, String grpc, List<String> clientUrls) {

    /** Returns the publication that changes no detail of a member. */
    public static Publication of(Member listed) {
        return new Publication(listed.name(), listed.httpAddress(), listed.grpcAddress(), listed.clientUrls());
    }

    /** Returns the next change that a started member asks for; empty if it needs none. */
    public Optional<Change> next(Member listed) {
        if (listed.awaitsPromotion()) {
            return Optional.of(new Change.Promote(listed.id()));
        }
        String host = ListedPeer.host(listed.peerAddress());
        Member wanted = new Member(
                listed.id(),
                name,
                listed.role(),
                listed.peerAddress(),
                ListedPeer.withHost(http, host),
                ListedPeer.withHost(grpc, host),
                clientUrls,
                listed.reservation(),
                listed.demoted());
        return wanted.equals(listed) ? Optional.empty() : Optional.of(new Change.Update(wanted));
    }
}
