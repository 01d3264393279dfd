package dev.paxoskv.client.model;

import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster.
 *
 * @param role {@code voter} or {@code learner}
 * @param progress null unless the leader answered
 */
public record MemberInfo(
        String memberId,
        String name,
        String role,
        String peerAddress,
        String httpAddress,
        String grpcAddress,
        @Nullable Progress progress) {
    /**
     * What the leader knows about a member.
     *
     * @param connected whether it has answered recently
     * @param commitIndex the last log index that it knows to be committed
     * @param durableIndex the last log index that it has on disk
     * @param lag the number of committed log entries that it lacks
     */
    public record Progress(boolean connected, long commitIndex, long durableIndex, long lag, int protocolVersion) {}
}
