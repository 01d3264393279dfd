package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.Member.Role;
import dev.paxoskv.node.paxos.model.MemberId;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name and addresses of a new cluster's only member.
 *
 * @param name its name
 * @param peerAddress host:port for other members
 * @param httpAddress host:port for REST clients
 * @param grpcAddress host:port for gRPC clients
 * @param replaces the cluster whose members it tells to stop serving; null for none
 * @param invited the reserved members with which its cluster begins
 */
public record FirstMember(
        String name,
        String peerAddress,
        String httpAddress,
        String grpcAddress,
        @Nullable ClusterId replaces,
        List<Member> invited) {

    /** Describes the member of a cluster that replaces none. */
    public FirstMember(String name, String peerAddress, String httpAddress, String grpcAddress) {
        this(name, peerAddress, httpAddress, grpcAddress, null, List.of());
    }

    /** Returns this member for a cluster that replaces another one. */
    public FirstMember replacing(ClusterId cluster) {
        return new FirstMember(name, peerAddress, httpAddress, grpcAddress, cluster, invited);
    }

    /** Returns this member with a reservation for each old member at another address, in its role but with a new id. */
    public FirstMember inviting(Configuration old) {
        SecureRandom random = new SecureRandom();
        List<Member> reserved = old.members().stream()
                .filter(member -> !ListedPeer.same(member.peerAddress(), peerAddress))
                .map(member -> new Change.Reserve(
                                new MemberId(random.nextLong() | 1),
                                member.peerAddress(),
                                member.role() == Role.VOTER || member.awaitsPromotion())
                        .member())
                .toList();
        return new FirstMember(name, peerAddress, httpAddress, grpcAddress, replaces, reserved);
    }

    /** Returns the first configuration, in which this member is the only voter. */
    Configuration configuration(MemberId id, long epoch, int featureLevel) {
        return new Configuration(
                epoch,
                Stream.concat(Stream.of(as(id)), invited.stream()).toList(),
                List.of(),
                invited.isEmpty() ? featureLevel : Math.max(featureLevel, FeatureLevel.RESERVATIONS.number()));
    }

    /** Uses the name and addresses of a member of the current cluster. */
    static FirstMember like(Member member) {
        return new FirstMember(member.name(), member.peerAddress(), member.httpAddress(), member.grpcAddress());
    }

    Member as(MemberId id) {
        return new Member(id, name, Role.VOTER, peerAddress, httpAddress, grpcAddress);
    }
}
