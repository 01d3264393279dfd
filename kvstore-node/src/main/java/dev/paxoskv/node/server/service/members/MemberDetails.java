package dev.paxoskv.node.server.service.members;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeAdmin.NodeIdentity;
import dev.paxoskv.node.server.service.members.AdminException.Kind;
import java.util.List;

/**
 * The details of a member to add or update. Missing details are empty strings, or {@link MemberId#NONE}.
 *
 * @param member its id
 * @param name its name
 * @param peerAddress host:port for peers
 * @param httpAddress host:port for REST clients
 * @param grpcAddress host:port for gRPC clients
 */
public record MemberDetails(MemberId member, String name, String peerAddress, String httpAddress, String grpcAddress) {

    /**
     * Checks the format of the details.
     *
     * @throws AdminException if a name or an address is invalid
     */
    public MemberDetails {
        if (!name.isEmpty() && !Member.isName(name)) {
            throw new AdminException(
                    Kind.INVALID, "'" + name + "' is not a valid member name: use " + Member.NAME_RULE);
        }
        check("peer", peerAddress);
        check("http", httpAddress);
        check("grpc", grpcAddress);
    }

    private static void check(String what, String address) {
        if (!address.isEmpty() && !Hosts.isHostAndPort(address)) {
            throw new AdminException(
                    Kind.INVALID,
                    "'" + address + "' is not a valid address for " + what
                            + ": expected host:port with a host name or an IP address, such as node-4:3000");
        }
    }

    boolean isComplete() {
        return !member.equals(MemberId.NONE)
                && !name.isEmpty()
                && !peerAddress.isEmpty()
                && !httpAddress.isEmpty()
                && !grpcAddress.isEmpty();
    }

    /** Fills missing details with those that the node reported. */
    MemberDetails orElse(NodeIdentity found) {
        return new MemberDetails(
                member.equals(MemberId.NONE) ? found.member() : member,
                or(name, found.name()),
                peerAddress,
                or(httpAddress, found.httpAddress()),
                or(grpcAddress, found.grpcAddress()));
    }

    /** Returns the member with the given details changed. */
    Member changed(Member present) {
        String grpc = or(grpcAddress, present.grpcAddress());
        return new Member(
                present.id(),
                or(name, present.name()),
                present.role(),
                or(peerAddress, present.peerAddress()),
                or(httpAddress, present.httpAddress()),
                grpc,
                grpc.equals(present.grpcAddress()) ? present.clientUrls() : List.of(),
                present.reservation());
    }

    Member asLearner() {
        return new Member(member, name, Member.Role.LEARNER, peerAddress, httpAddress, grpcAddress);
    }

    private static String or(String said, String otherwise) {
        return said.isEmpty() ? otherwise : said;
    }
}
