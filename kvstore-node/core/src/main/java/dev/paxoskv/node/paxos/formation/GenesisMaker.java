package dev.paxoskv.node.paxos.formation;

import static dev.paxoskv.node.paxos.formation.ListedPeer.withHost;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates a genesis, from the responses of all nodes of a list or for a single node. */
final class GenesisMaker {
    private final MemberId self;
    private final FormationPlan plan;

    GenesisMaker(MemberId self, FormationPlan plan) {
        this.self = self;
        this.plan = plan;
    }

    /**
     * Returns the genesis of the whole list, if every other node has responded. Each must have no cluster, have the
     * same list and be pledged to this node.
     */
    Optional<Genesis> ofList(ClusterId cluster, Map<Integer, Introduction> answers) {
        PeerList merged = plan.list();
        for (ListedPeer peer : plan.list().peers()) {
            if (peer.label() != plan.label()) {
                Introduction answer = answers.get(peer.label());
                if (answer == null
                        || answer.membership() != null
                        || !answer.pledgedTo().equals(self)) {
                    return Optional.empty();
                }
                Optional<PeerList> both = merged.merge(answer.list());
                if (both.isEmpty()) {
                    return Optional.empty();
                }
                merged = both.get();
            }
        }
        List<Member> members = new ArrayList<>();
        for (ListedPeer line : merged.peers()) {
            Introduction answer = answers.get(line.label());
            members.add(answer == null ? own(line) : other(answer, line));
        }
        return Optional.of(genesis(cluster, members, firstLevel(answers.values())));
    }

    /**
     * Returns the newest level that all founders support. A single founder starts at the base level, which tells its cluster from
     * a {@linkplain Genesis#isRestored restored} one, and raises the level as soon as it leads.
     */
    private static int firstLevel(Collection<Introduction> otherFounders) {
        return otherFounders.stream()
                .mapToInt(founder ->
                        Math.min(founder.version(), FeatureLevel.newest().number()))
                .min()
                .orElse(Configuration.BASE_LEVEL);
    }

    /** Returns the genesis of a cluster with only this node. */
    Genesis alone(ClusterId cluster) {
        return genesis(cluster, List.of(own(plan.own())), firstLevel(List.of()));
    }

    private Genesis genesis(ClusterId cluster, List<Member> members, int featureLevel) {
        return new Genesis(cluster, plan.alpha(), new Configuration(1, members, List.of(), featureLevel));
    }

    private Member own(ListedPeer agreed) {
        return voter(self, plan.name(), agreed, plan.own());
    }

    private static Member other(Introduction answer, ListedPeer agreed) {
        return voter(answer.member(), answer.name(), agreed, answer.line().orElse(agreed));
    }

    /** Returns a member with the peer address of the list, and the other addresses that the node itself reported. */
    private static Member voter(MemberId id, String name, ListedPeer agreed, ListedPeer own) {
        String known = ListedPeer.host(agreed.peer());
        String host = known.isEmpty() ? "localhost" : known;
        return new Member(
                id,
                name,
                Member.Role.VOTER,
                withHost(agreed.peer(), host),
                withHost(own.http(), host),
                withHost(own.grpc(), host));
    }
}
