package dev.paxoskv.node.simulation.faults;

import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.NodeProcess;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.simulation.clients.Clients;
import dev.paxoskv.node.simulation.oracles.MembershipOracle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * The nodes that continue in the second phase: a random majority of every configuration that may still matter, with
 * some learners and some removed members. The latest configuration at the end decides which of them must converge.
 */
public final class Survivors {
    private final World world;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Node> hanging = new ArrayList<>();

    public Survivors(World world, Losses losses, SeededRandom dice) {
        this.world = world;
        List<SortedSet<MemberId>> needed = losses.inForce();
        for (Node node : dice.shuffled(world.nodes())) {
            if (node.isIntact() && (isNeeded(node, needed) || isExtra(node, dice))) {
                nodes.add(node);
            }
        }
        for (SortedSet<MemberId> voters : needed) {
            Violation.require(hasMajority(voters), "simulator", () -> "too many disks are lost");
        }
        nodes.sort(Comparator.comparingInt(Node::index));
    }

    private boolean isNeeded(Node node, List<SortedSet<MemberId>> needed) {
        return needed.stream().anyMatch(voters -> voters.contains(node.id()) && !hasMajority(voters));
    }

    private boolean hasMajority(SortedSet<MemberId> voters) {
        long among = nodes.stream().filter(node -> voters.contains(node.id())).count();
        return 2 * among > voters.size();
    }

    /** Whether to add a node that no majority needs: a member or a removed one. */
    private boolean isExtra(Node node, SeededRandom dice) {
        return world.oracles().membership().wasMember(node.id()) && dice.chance(0.5);
    }

    public List<Node> nodes() {
        return nodes;
    }

    /**
     * Adds a node whose disk hangs. It is no survivor, but communicates with them, and may lead as long as nothing is
     * written.
     */
    public void hangs(Node node) {
        hanging.add(node);
    }

    public boolean contains(Node node) {
        return nodes.contains(node);
    }

    public String names() {
        return nodes.stream().map(Node::name).toList().toString();
    }

    /** The survivors that are members, including learners. */
    private List<Node> members() {
        return nodes.stream()
                .filter(node ->
                        world.oracles().membership().latest().member(node.id()).isPresent())
                .toList();
    }

    /** Whether the members serve all clients and have caught up, and the removed ones know that they were removed. */
    public boolean areConverged() {
        return hasLeader() && isAnswered() && isCaughtUp() && world.oracles().isSettled() && removedMembersKnow();
    }

    /** Whether this node must serve clients. */
    public boolean serves(Node node) {
        return members().contains(node);
    }

    /** Whether the members have answered all requests. */
    private boolean isAnswered() {
        for (Node node : members()) {
            NodeProcess process = node.process();
            if (process == null || process.waiting() > 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether one node leads, all members follow it, and no other node believes that it leads. */
    private boolean hasLeader() {
        List<Node> leaders = Stream.concat(nodes.stream(), hanging.stream())
                .filter(Node::leads)
                .toList();
        return leaders.size() == 1 && isFollowed(leaders.getFirst());
    }

    private boolean isFollowed(Node leader) {
        for (Node node : members()) {
            NodeProcess process = node.process();
            if (process == null || !process.status().leader().member().equals(leader.id())) {
                return false;
            }
        }
        return world.oracles()
                .membership()
                .latest()
                .member(leader.id())
                .filter(member -> member.role() == Member.Role.VOTER)
                .isPresent();
    }

    private boolean isCaughtUp() {
        long prefix = world.oracles().agreement().chosenPrefix();
        for (Node node : members()) {
            if (node.process() == null || node.appliedSlot() != prefix) {
                return false;
            }
        }
        return true;
    }

    /** The largest number of slots that a member lags behind. */
    public long maxLag() {
        long prefix = world.oracles().agreement().chosenPrefix();
        return members().stream()
                .mapToLong(node -> prefix - node.appliedSlot())
                .max()
                .orElse(0);
    }

    private boolean removedMembersKnow() {
        for (Node node : nodes) {
            boolean removed = world.oracles().membership().isRemoved(node.id());
            if (removed && !node.knowsItIsRemoved() && knowsAMember(node)) {
                return false;
            }
        }
        return true;
    }

    /** Whether this node knows a running member. Only members can tell it that it was removed. */
    private boolean knowsAMember(Node node) {
        NodeProcess process = node.process();
        return process == null
                || members().stream()
                        .anyMatch(member -> process.status()
                                        .configuration()
                                        .member(member.id())
                                        .isPresent()
                                || process.status().latest().member(member.id()).isPresent());
    }

    /** The number of times that the members have reported a new role or another leader. */
    public int leadershipChanges() {
        int changes = 0;
        for (Node node : members()) {
            NodeProcess process = node.process();
            changes += process == null ? 0 : process.leadershipChanges();
        }
        return changes;
    }

    /** Describes the survivors, for the message of a violation. */
    public String state(List<Clients.Probe> probes) {
        MembershipOracle membership = world.oracles().membership();
        StringBuilder text = new StringBuilder("chosen ")
                .append(world.oracles().agreement().chosenPrefix())
                .append(", ")
                .append(world.describe().configuration(membership.latest()))
                .append(world.oracles().isSettled() ? " settled" : " not settled");
        for (int i = 0; i < nodes.size(); i++) {
            NodeProcess process = nodes.get(i).process();
            text.append("; ").append(nodes.get(i).name());
            if (process == null) {
                text.append(" is not running");
                continue;
            }
            text.append(' ').append(process.role()).append(" of ");
            text.append(world.describe().ballot(process.status().leader()));
            text.append(", chosen ").append(process.status().chosenUpTo());
            text.append(", applied ").append(process.state().appliedSlot());
            text.append(", waiting ").append(process.waiting());
            text.append(", session ").append(process.isSessionOpen() ? "open" : "closed");
            text.append(nodes.get(i).knowsItIsRemoved() ? ", removed" : "");
            text.append(", request ").append(probes.get(i).succeeded() ? "done" : "not done");
        }
        return text.toString();
    }
}
