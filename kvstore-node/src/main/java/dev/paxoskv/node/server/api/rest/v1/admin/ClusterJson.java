package dev.paxoskv.node.server.api.rest.v1.admin;

import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.ClusterChange;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.ProblemException;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.ClusterView.Progress;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.util.Locale;
import java.util.Optional;

/** Converts the cluster and its members to the records of answers. */
public final class ClusterJson {
    private ClusterJson() {}

    /** The newest configuration that a node knows. */
    static MemberList members(ClusterView view) {
        return new MemberList(
                view.epoch(),
                view.configCommitted(),
                view.configuration().stream()
                        .flatMap(newest -> newest.members().stream())
                        .map(member -> member(member, view))
                        .toList(),
                view.configuration().stream()
                        .flatMap(newest -> newest.removed().stream())
                        .map(MemberId::toString)
                        .toList());
    }

    /** A member; on the leader with its progress. */
    static MemberInfo member(Member member, ClusterView view) {
        Progress peer = view.peers().get(member.id());
        return new MemberInfo(
                member.id().toString(),
                member.name(),
                lowerCase(member.role()),
                member.peerAddress(),
                member.httpAddress(),
                member.grpcAddress(),
                peer == null ? null : progress(peer, view.node().commitIndex()));
    }

    private static MemberInfo.Progress progress(Progress peer, long leaderIndex) {
        long lag = Math.max(0, leaderIndex - peer.commitIndex());
        return new MemberInfo.Progress(peer.heard(), peer.commitIndex(), peer.durableIndex(), lag, peer.version());
    }

    static String role(NodeStatus node) {
        return node.genesis().isEmpty() ? "unformed" : lowerCase(node.role()); // whatever its core reports
    }

    static Cluster.Space space(SpaceStatus space) {
        return new Cluster.Space(
                lowerCase(space.state()),
                space.freeBytes(),
                space.usedBytes(),
                space.quotaBytes(),
                space.reserveBytes(),
                space.fullMembers().stream().map(MemberId::toString).toList());
    }

    public static Cluster.Leader leader(Member member) {
        return new Cluster.Leader(member.id().toString(), member.name());
    }

    /** Throws a {@link ProblemException} if the change failed or its outcome is unknown. */
    static ClusterChange change(ChangeOutcome outcome) {
        return switch (outcome) {
            case ChangeOutcome.Done done -> new ClusterChange(done.epoch(), done.slot());
            case ChangeOutcome.Rejected rejected -> throw new ProblemException(Problem.of(rejected));
            case ChangeOutcome.Unknown _ -> throw new ProblemException(Problem.ofUnknownChange());
        };
    }

    public static Optional<String> clusterId(NodeStatus node) {
        return node.genesis().map(genesis -> genesis.cluster().toString());
    }

    public static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
