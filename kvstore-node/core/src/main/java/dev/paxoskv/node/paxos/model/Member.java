package dev.paxoskv.node.paxos.model;

/**
 * A member of a configuration.
 *
 * @param id the member's id
 * @param name its name, unique in a configuration
 * @param role whether it votes
 * @param peerAddress host:port for other members
 * @param httpAddress host:port for REST clients
 * @param grpcAddress host:port for gRPC clients
 */
public record Member(MemberId id, String name, Role role, String peerAddress, String httpAddress, String grpcAddress) {

    /** Whether a member's votes count. */
    public enum Role {
        /** Its promises and accepts count for a majority. */
        VOTER,
        /** It receives the log, but its votes do not count. */
        LEARNER
    }

    /** Returns this member with another role. */
    public Member as(Role other) {
        return new Member(id, name, other, peerAddress, httpAddress, grpcAddress);
    }
}
