package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.client.model.MemberList;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.plan.Exclusion;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.NodeReport;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts the answers of nodes to the types of the planner. */
final class NodeViews {

    /** A member is caught up if its lag is below this number of log indexes. */
    private static final long MAX_LAG = 1_000;

    private NodeViews() {}

    static NodeReport report(String cluster, AdminWire.Status status) {
        List<Integer> ordinals = status.configuration().members().stream()
                .map(member -> Names.ordinalOfPod(cluster, member.name()))
                .filter(ordinal -> ordinal >= 0)
                .toList();
        String clusterId = "".equals(status.clusterId()) ? null : status.clusterId();
        return new NodeReport(
                status.memberId(), clusterId, status.ready(), status.appliedIndex(), ordinals, exclusion(status));
    }

    /** Why a node is out; null if it is not. */
    static @Nullable Exclusion exclusion(AdminWire.Status status) {
        return status.ready() ? null : Exclusion.of(status.excluded());
    }

    static Membership membership(String cluster, Cluster answer) {
        MemberList configuration = answer.configuration();
        List<Membership.Member> members = configuration.members().stream()
                .map(member -> member(cluster, answer, member))
                .toList();
        return new Membership(
                answer.clusterId(),
                configuration.configEpoch(),
                configuration.configCommitted(),
                members,
                Set.copyOf(configuration.removed()));
    }

    static List<Integer> withoutSpace(String cluster, Cluster answer) {
        Cluster.Space space = answer.space();
        return answer.configuration().members().stream()
                .filter(member -> space != null && space.fullMembers().contains(member.memberId()))
                .map(member -> Names.ordinalOfPod(cluster, member.name()))
                .filter(ordinal -> ordinal >= 0)
                .toList();
    }

    /** Whether the leader answered. Only the leader knows which members are caught up. */
    static boolean isFromLeader(Cluster answer) {
        return leads(answer, answer.memberId());
    }

    private static Membership.Member member(String cluster, Cluster answer, MemberInfo member) {
        MemberInfo.Progress progress = member.progress();
        boolean near = progress != null && progress.connected() && progress.lag() < MAX_LAG;
        boolean leader = leads(answer, member.memberId());
        return new Membership.Member(
                member.memberId(),
                Names.ordinalOfPod(cluster, member.name()),
                member.role().equals("voter"),
                isFromLeader(answer) && (leader || near),
                leader);
    }

    private static boolean leads(Cluster answer, String memberId) {
        return answer.leader() != null && answer.leader().memberId().equals(memberId);
    }
}
