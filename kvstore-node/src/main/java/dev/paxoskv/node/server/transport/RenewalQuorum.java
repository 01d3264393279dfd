package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Asks other voters to remember renewals of leases: as few as form a quorum together with this member. A cluster works
 * only with a quorum, and two quorums share a voter. So a working cluster has a member that was told the renewals.
 *
 * <p>Thread-safe.
 */
final class RenewalQuorum {
    private final MemberId self;

    /** The members that failed to remember renewals. The one that failed last is at the end, and is asked last. */
    private final List<MemberId> failed = new ArrayList<>();

    RenewalQuorum(MemberId self) {
        this.self = self;
    }

    /**
     * Asks the voters. Does not block.
     *
     * @param configurations each of them needs a quorum
     * @param connected the other members that can be asked
     * @return whether the quorum remembers the renewals. False for the only voter: its restart would lose them
     */
    CompletableFuture<Boolean> remember(
            List<Configuration> configurations, Map<MemberId, PeerLink> connected, List<Long> leases, long renewals) {
        List<MemberId> asked = choose(configurations, new ArrayList<>(connected.keySet()));
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(!asked.isEmpty());
        for (Map.Entry<MemberId, PeerLink> link : connected.entrySet()) {
            if (asked.contains(link.getKey())) {
                CompletableFuture<Boolean> answer = link.getValue()
                        .remember(leases, renewals)
                        .thenApply(remembered -> answered(link.getKey(), remembered));
                all = all.thenCombine(answer, Boolean::logicalAnd);
            }
        }
        return all;
    }

    /** Returns the members to ask; none if the candidates are too few. */
    private synchronized List<MemberId> choose(List<Configuration> configurations, List<MemberId> candidates) {
        failed.retainAll(candidates);
        candidates.sort(Comparator.comparingInt(failed::indexOf));
        List<MemberId> quorum = new ArrayList<>(List.of(self));
        for (MemberId candidate : candidates) {
            if (configurations.stream().anyMatch(each -> each.isVoter(candidate) && !each.isMajority(quorum))) {
                quorum.add(candidate);
            }
        }
        boolean enough = configurations.stream().allMatch(each -> each.isMajority(quorum));
        return enough ? quorum.subList(1, quorum.size()) : List.of();
    }

    private synchronized boolean answered(MemberId member, boolean remembered) {
        if (!remembered) {
            failed.remove(member);
            failed.add(member);
        }
        return remembered;
    }
}
