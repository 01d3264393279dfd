package dev.paxoskv.node.api.rest.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ProblemException;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.ClusterView;
import dev.paxoskv.node.replica.ClusterView.Progress;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.replica.space.SpaceStatus;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cluster and its members in answers. Ids are 16 hexadecimal digits. Programs that were written against a release read the
 * deprecated fields {@code chosen_slot}, {@code applied_slot}, {@code durable_slot}, {@code slot}, {@code settled} and
 * {@code heard}, which repeat others.
 */
public final class ClusterJson {
    private ClusterJson() {}

    /** The newest configuration that a node knows. */
    record Configured(
            long configEpoch, boolean configCommitted, boolean settled, List<Described> members, List<String> removed) {
        Configured(ClusterView view) {
            this(
                    view.epoch(),
                    view.configCommitted(),
                    view.configCommitted(),
                    view.configuration().stream()
                            .flatMap(newest -> newest.members().stream())
                            .map(member -> new Described(member, view))
                            .toList(),
                    view.configuration().stream()
                            .flatMap(newest -> newest.removed().stream())
                            .map(MemberId::toString)
                            .toList());
        }
    }

    /** A member as the configuration has it. */
    public record Details(
            String memberId, String name, String role, String peerAddress, String httpAddress, String grpcAddress) {
        public Details(Member member) {
            this(
                    member.id().toString(),
                    member.name(),
                    lowerCase(member.role()),
                    member.peerAddress(),
                    member.httpAddress(),
                    member.grpcAddress());
        }
    }

    /** A member; on the leader with its progress. */
    record Described(
            @JsonUnwrapped Details member, @Nullable Lag progress) {
        Described(Member member, ClusterView view) {
            this(
                    new Details(member),
                    Lag.of(view.peers().get(member.id()), view.node().commitIndex()));
        }
    }

    record Lag(
            boolean connected,
            boolean heard,
            long commitIndex,
            long chosenSlot,
            long durableIndex,
            long durableSlot,
            long lag,
            int protocolVersion) {
        static @Nullable Lag of(@Nullable Progress peer, long leaderIndex) {
            if (peer == null) {
                return null;
            }
            long commit = peer.commitIndex();
            long durable = peer.durableIndex();
            long lag = Math.max(0, leaderIndex - commit);
            return new Lag(peer.heard(), peer.heard(), commit, commit, durable, durable, lag, peer.version());
        }
    }

    /** What the status of a node and that of its cluster have in common. */
    record Node(
            String memberId,
            String name,
            String role,
            String state,
            String detail,
            boolean ready,
            long commitIndex,
            long chosenSlot,
            long appliedIndex,
            long appliedSlot,
            long revision) {
        Node(NodeStatus node) {
            this(
                    node.member().toString(),
                    node.name(),
                    node.genesis().isEmpty() ? "unformed" : lowerCase(node.role()), // whatever its core reports
                    lowerCase(node.state()),
                    node.detail(),
                    node.isReady(),
                    node.commitIndex(),
                    node.commitIndex(),
                    node.appliedIndex(),
                    node.appliedIndex(),
                    node.revision());
        }
    }

    record Space(
            String state,
            long freeBytes,
            long usedBytes,
            long quotaBytes,
            long reserveBytes,
            List<String> fullMembers) {
        Space(SpaceStatus space) {
            this(
                    lowerCase(space.state()),
                    space.freeBytes(),
                    space.usedBytes(),
                    space.quotaBytes(),
                    space.reserveBytes(),
                    space.fullMembers().stream().map(MemberId::toString).toList());
        }
    }

    public record Named(String memberId, String name) {
        public Named(Member member) {
            this(member.id().toString(), member.name());
        }
    }

    /** A completed change. */
    record Changed(long configEpoch, long logIndex, long slot) {
        /** Throws a {@link ProblemException} if the change failed or its outcome is unknown. */
        static Changed of(ChangeOutcome outcome) {
            return switch (outcome) {
                case ChangeOutcome.Done done -> new Changed(done.epoch(), done.slot(), done.slot());
                case ChangeOutcome.Rejected rejected -> throw new ProblemException(Problem.of(rejected));
                case ChangeOutcome.Unknown _ -> throw new ProblemException(Problem.ofUnknownChange());
            };
        }
    }

    public static Optional<String> clusterId(NodeStatus node) {
        return node.genesis().map(genesis -> genesis.cluster().toString());
    }

    static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
