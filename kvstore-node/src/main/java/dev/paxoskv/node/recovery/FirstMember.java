package dev.paxoskv.node.recovery;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.Member.Role;
import dev.paxoskv.node.paxos.model.MemberId;
import org.jspecify.annotations.Nullable;

/**
 * The name and addresses of a new cluster's only member.
 *
 * @param name its name
 * @param peerAddress host:port for other members
 * @param httpAddress host:port for REST clients
 * @param grpcAddress host:port for gRPC clients
 * @param replaces the cluster whose members it tells to stop serving; null for none
 */
public record FirstMember(
        String name,
        String peerAddress,
        String httpAddress,
        String grpcAddress,
        @Nullable ClusterId replaces) {

    /** Describes the member of a cluster that replaces none. */
    public FirstMember(String name, String peerAddress, String httpAddress, String grpcAddress) {
        this(name, peerAddress, httpAddress, grpcAddress, null);
    }

    /** Returns this member for a cluster that replaces another one. */
    public FirstMember replacing(ClusterId cluster) {
        return new FirstMember(name, peerAddress, httpAddress, grpcAddress, cluster);
    }

    /** Uses the name and addresses of a member of the current cluster. */
    static FirstMember like(Member member) {
        return new FirstMember(member.name(), member.peerAddress(), member.httpAddress(), member.grpcAddress());
    }

    Member as(MemberId id) {
        return new Member(id, name, Role.VOTER, peerAddress, httpAddress, grpcAddress);
    }
}
