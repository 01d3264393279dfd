package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clusters to which this node gives way (protocol, "Second clusters"). Their ids keep the members apart, but clients know
 * only addresses, and would use both stores as one. Only answers to this node's own questions count. Not thread-safe.
 */
public final class OtherClusters {
    private static final int MAX_RIVALS = Configuration.MAX_MEMBERS;

    private final Map<ClusterId, Rival> rivals = new LinkedHashMap<>();
    private final List<ClusterId> ignored;
    private final @Nullable ClusterId replaced;
    private boolean served;

    /**
     * A cluster to which this node gives way.
     *
     * @param addresses where its members may still run
     * @param untilQuorum whether this node gives way only until it reaches a quorum of its own cluster
     */
    public record Rival(ClusterId cluster, List<String> addresses, String text, boolean untilQuorum) {
        Rival at(List<String> current) {
            return new Rival(cluster, current, text, untilQuorum);
        }
    }

    /**
     * What outlives a process.
     *
     * @param ignored the clusters beside which an administrator has told this node to serve
     * @param replaced the cluster from which this one was recovered
     * @param served whether this node was ever ready, so that it may have writes of its own
     */
    public record State(
            List<Rival> rivals,
            List<ClusterId> ignored,
            @Nullable ClusterId replaced,
            boolean served) {
        State ignoringAll() {
            return new State(
                    List.of(),
                    Stream.concat(ignored.stream(), rivals.stream().map(Rival::cluster))
                            .toList(),
                    replaced,
                    served);
        }
    }

    OtherClusters(State saved) {
        saved.rivals().forEach(rival -> rivals.put(rival.cluster(), rival));
        ignored = saved.ignored();
        replaced = saved.replaced();
        served = saved.served();
    }

    State state() {
        return new State(List.copyOf(rivals.values()), ignored, replaced, served);
    }

    /** The cluster from which this one was recovered. */
    public Optional<ClusterId> replaced() {
        return Optional.ofNullable(replaced);
    }

    /** The addresses to ask whether the other clusters still exist. */
    public List<String> addresses() {
        return rivals.values().stream()
                .flatMap(rival -> rival.addresses().stream())
                .toList();
    }

    /** Whether a cluster may exist by mistake. One that has had a second member is intended, and so is a managed one. */
    public static boolean isLone(FormationPlan plan, Membership own) {
        return plan.mode() != FormationPlan.Mode.MANAGED
                && own.latest().members().size() == 1
                && own.latest().removed().isEmpty();
    }

    /** This node is ready for clients. */
    public void serves() {
        served = true;
    }

    void reachedQuorum() {
        rivals.values().removeIf(Rival::untilQuorum);
    }

    void answered(FormationPlan plan, Introduction self, boolean hasQuorum, String address, Introduction answer) {
        Membership own = Objects.requireNonNull(self.membership());
        Membership theirs = answer.membership();
        ClusterId cluster = theirs == null ? null : theirs.genesis().cluster();
        rivals.replaceAll(
                (id, rival) -> id.equals(cluster) ? rival : rival.at(without(rival.addresses().stream(), address)));
        rivals.values().removeIf(rival -> rival.addresses().isEmpty());
        if (theirs == null
                || cluster == null
                || cluster.equals(own.genesis().cluster())
                || cluster.equals(replaced)
                || ignored.contains(cluster)) {
            return;
        }
        Meeting meeting = new Meeting(plan, self, own, address, answer, theirs);
        Optional.ofNullable(rivals.get(cluster))
                .or(() -> meeting.reasonToGiveWay(served || self.serves())
                        .map(text -> new Rival(cluster, List.of(), text, false)))
                .or(() -> hasQuorum ? Optional.empty() : meeting.successor())
                .filter(_ -> rivals.size() < MAX_RIVALS)
                .ifPresent(rival -> rivals.put(cluster, rival.at(meeting.theirAddresses())));
    }

    Optional<String> reason() {
        return rivals.isEmpty()
                ? Optional.empty()
                : Optional.of(rivals.values().iterator().next().text());
    }

    private static List<String> without(Stream<String> addresses, String address) {
        return addresses
                .filter(each -> !ListedPeer.same(each, address))
                .distinct()
                .toList();
    }

    private record Meeting(
            FormationPlan plan,
            Introduction self,
            Membership own,
            String address,
            Introduction answer,
            Membership theirs) {
        Optional<String> reasonToGiveWay(boolean hasServed) {
            ClusterId cluster = theirs.genesis().cluster();
            if (own.genesis().cluster().equals(answer.replaced()) && includes(addresses(own), address)) {
                return Optional.of(Advice.replaced(address, cluster));
            }
            if (!isLone(plan, own)) {
                return Optional.empty();
            }
            if (!isRestored(own)) {
                return theirs.latest()
                        .named(own.latest().members().getFirst().name())
                        .filter(lost -> ListedPeer.same(lost.peerAddress(), ownAddress()))
                        .map(lost -> Advice.founded(address, cluster, lost));
            }
            // a leftover without a quorum stops no restore, and only a node that serves stops one that may have writes
            boolean conflicts = (answer.serves() && expectsThisNode()) || (!hasServed && isListed() && isSibling());
            return conflicts ? Optional.of(Advice.restored(address, cluster, isSibling())) : Optional.empty();
        }

        /** A restored cluster that serves in the place of a member. */
        Optional<Rival> successor() {
            ClusterId cluster = theirs.genesis().cluster();
            return answer.serves() && includes(addresses(own), address) && isRestored(theirs)
                    ? Optional.of(new Rival(cluster, List.of(), Advice.leftOver(address, cluster), true))
                    : Optional.empty();
        }

        private boolean expectsThisNode() {
            return includes(addresses(theirs), ownAddress())
                    || (isListed() && includes(answer.list().peers().stream().map(ListedPeer::peer), ownAddress()));
        }

        private boolean isListed() {
            return includes(plan.contacts().stream(), address);
        }

        /** A restore continues the epochs of its snapshot, so an ancestor has begun with a lower one. */
        private boolean isSibling() {
            return isRestored(theirs)
                    && theirs.genesis().configuration().epoch()
                            == own.genesis().configuration().epoch();
        }

        List<String> theirAddresses() {
            return without(Stream.concat(Stream.of(address), addresses(theirs)), ownAddress());
        }

        private String ownAddress() {
            return own.latest()
                    .member(self.member())
                    .map(Member::peerAddress)
                    .orElse(plan.own().peer());
        }

        private static boolean isRestored(Membership cluster) {
            Configuration first = cluster.genesis().configuration();
            return first.epoch() > 1 || first.featureLevel() > Configuration.BASE_LEVEL;
        }

        private static Stream<String> addresses(Membership cluster) {
            return cluster.latest().members().stream().map(Member::peerAddress);
        }

        private static boolean includes(Stream<String> addresses, String wanted) {
            return addresses.anyMatch(each -> ListedPeer.same(each, wanted));
        }
    }
}
