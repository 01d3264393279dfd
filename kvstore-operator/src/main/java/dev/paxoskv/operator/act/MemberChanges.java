package dev.paxoskv.operator.act;

import dev.paxoskv.client.internal.wire.MemberWire.NewMember;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.observe.Observed;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Membership;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Changes the members of a cluster with requests to the leader. */
final class MemberChanges {

    /** The codes of rejections which mean that the leader knows more than the observation. They are no reason to warn. */
    private static final List<String> PASSING = List.of("not_caught_up:", "change_in_progress:", "epoch_mismatch:");

    private final NodeAdmin admin;
    private final PaxosKVCluster cluster;
    private final Observed seen;

    MemberChanges(NodeAdmin admin, PaxosKVCluster cluster, Observed seen) {
        this.admin = admin;
        this.cluster = cluster;
        this.seen = seen;
    }

    Outcome bootstrap(Action.Bootstrap change) {
        NodeAddress host = seen.hosts().get(change.ordinal());
        return host == null
                ? Outcome.outdated()
                : outcome(admin.bootstrap(host, change.clusterId(), change.memberId()));
    }

    Outcome add(Action.AddLearner change) {
        String name = cluster.getMetadata().getName();
        String host = Names.host(name, change.ordinal(), cluster.getMetadata().getNamespace());
        NewMember member = new NewMember(
                change.memberId(),
                Names.pod(name, change.ordinal()),
                host + ":" + Names.PEER_PORT,
                host + ":" + Names.HTTP_PORT,
                host + ":" + Names.GRPC_PORT);
        return sendToLeader(leader -> admin.addLearner(leader, change.epoch(), member));
    }

    Outcome promote(Action.Promote change) {
        return sendToLeader(leader -> admin.promote(leader, change.epoch(), change.memberId()));
    }

    Outcome remove(Action.Remove change) {
        return sendToLeader(leader -> admin.remove(leader, change.epoch(), change.memberId()));
    }

    Outcome transfer(Action.TransferLeader change) {
        return sendToLeader(leader -> admin.transferLeader(leader, change.memberId()));
    }

    private Outcome sendToLeader(Function<NodeAddress, Reply> request) {
        Membership membership = seen.observation().membership();
        Optional<NodeAddress> leader = membership == null
                ? Optional.empty()
                : membership.leader().map(member -> seen.hosts().get(member.ordinal()));
        return leader.map(request).map(MemberChanges::outcome).orElseGet(Outcome::outdated);
    }

    static Outcome outcome(Reply reply) {
        if (reply.done()) {
            return Outcome.done();
        }
        return PASSING.stream().anyMatch(reply.text()::startsWith)
                ? new Outcome(Outcome.Result.OUTDATED, reply.text() + "; retrying", null)
                : Outcome.rejected(reply.text());
    }
}
