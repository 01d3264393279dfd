package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.paxos.formation.FormationStatus.Phase;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.shell.ShellWord;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The clusters that a node without a genesis has found, and whether one of them has added it. The newest configuration of
 * each cluster counts, so the response of a lagging member changes nothing.
 *
 * <p>New members are added as learners. If a configuration has this member as a voter or a demoted one, but the genesis did
 * not, then this disk once had promises that are lost. In this case the node does not join.
 */
final class Joining {

    /** The maximum number of clusters to remember; there should be one. */
    private static final int MAX_CLUSTERS = 8;

    private final MemberId self;
    private final FormationPlan plan;
    private final Map<Genesis, Membership> met = new LinkedHashMap<>();

    Joining(MemberId self, FormationPlan plan) {
        this.self = self;
        this.plan = plan;
    }

    /** Records a response of a cluster's member. */
    void heard(Membership told) {
        Genesis cluster = told.genesis();
        Membership known = met.get(cluster);
        if (known != null) {
            met.put(cluster, known.with(told.latest()));
        } else if (met.size() < MAX_CLUSTERS) {
            met.put(cluster, told);
        }
    }

    /** Forgets the earlier responses. */
    void forget() {
        met.clear();
    }

    /** The cluster that was found first. */
    Optional<ClusterId> cluster() {
        return met.keySet().stream().findFirst().map(Genesis::cluster);
    }

    /** All members of the clusters. */
    List<Member> members() {
        return met.values().stream()
                .flatMap(each -> each.latest().members().stream())
                .toList();
    }

    /** The cluster that this member belongs to, if one has added it. */
    Optional<Membership> home() {
        return met.values().stream()
                .filter(each -> standing(each).phase() == Phase.FORMED)
                .findFirst();
    }

    /** Describes the clusters, the most important problem first; empty if there are none. */
    Optional<FormationStatus> status() {
        return met.values().stream().map(this::standing).max(Comparator.comparing(FormationStatus::phase));
    }

    private FormationStatus standing(Membership membership) {
        Genesis genesis = membership.genesis();
        Configuration latest = membership.latest();
        ClusterId cluster = genesis.cluster();
        if (latest.isRemoved(self)) {
            return new FormationStatus(Phase.REMOVED, removed(cluster));
        }
        Optional<Member> listed = latest.ofDirectory(self);
        if (listed.isEmpty()) {
            return latest.members().stream()
                    .filter(member -> member.isStarted() && (member.name().equals(plan.name()) || isHere(member)))
                    .findFirst()
                    .map(other -> new FormationStatus(Phase.TAKEN, taken(cluster, other)))
                    .orElseGet(() -> new FormationStatus(Phase.JOINING, joining(cluster, latest)));
        }
        if (!listed.get().name().equals(plan.name())) {
            return new FormationStatus(Phase.MISMATCH, otherName(cluster, listed.get()));
        }
        boolean forgetful =
                (listed.get().role() == Member.Role.VOTER || listed.get().demoted())
                        && genesis.configuration().member(self).isEmpty();
        return forgetful
                ? new FormationStatus(
                        Phase.REJECTED, rejected(cluster, listed.get().id()))
                : new FormationStatus(Phase.FORMED, "member of cluster " + cluster);
    }

    private String removed(ClusterId cluster) {
        return "member " + self + " was removed from cluster " + cluster
                + ". To use this machine again, move the directory aside, start the node"
                + " with an empty data directory and add the new member";
    }

    private boolean isHere(Member member) {
        return ListedPeer.same(member.peerAddress(), plan.own().peer());
    }

    private String joining(ClusterId cluster, Configuration latest) {
        return latest.members().stream()
                .filter(this::isHere)
                .findFirst()
                .map(reserved -> plan.name() + " is claiming member " + reserved.id() + " of cluster " + cluster
                        + ". This needs a quorum, and a member that reaches this node at " + reserved.peerAddress())
                .orElseGet(() -> stranger(cluster) + ", and waits until it is added as member " + self
                        + ". Unless the Kubernetes operator adds it, run: " + addCommand());
    }

    private String taken(ClusterId cluster, Member other) {
        return stranger(cluster) + ", because member " + other.id() + " (" + other.name() + " at " + other.peerAddress()
                + ") has already started with another directory, which has its votes. "
                + (isHere(other) ? "Start" : "If that member still runs, give this node another name. Otherwise, start")
                + " the node with that directory. If it is lost, and unless the Kubernetes operator replaces the member, run: paxoskv member remove "
                + other.id() + ", start this node again if it has exited, and add it as member " + self + ": "
                + addCommand();
    }

    private String stranger(ClusterId cluster) {
        return plan.name() + " has a new data directory and is not a member of cluster " + cluster
                + ". It does not vote";
    }

    private String addCommand() {
        return "paxoskv member add "
                + ShellWord.of(ListedPeer.withHost(plan.own().http(), "HOST"));
    }

    private String otherName(ClusterId cluster, Member listed) {
        return "cluster " + cluster + " lists member " + listed.id() + " as " + listed.name() + ", but this node is "
                + plan.name() + ". Start it with --name " + ShellWord.of(listed.name());
    }

    private static String rejected(ClusterId cluster, MemberId member) {
        return "cluster " + cluster + " counts the votes of member " + member
                + ", but this data directory has lost the"
                + " promises of that member. Remove the member (paxoskv member remove " + member
                + "), move the directory aside, start this node with an empty data directory, and add it as a new member";
    }
}
