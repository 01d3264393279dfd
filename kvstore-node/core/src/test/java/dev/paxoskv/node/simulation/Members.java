package dev.paxoskv.node.simulation;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * All past, present and future members of the simulated cluster, with their names (letters) and member ids. A node that
 * restarts with an empty disk is a new member.
 */
public final class Members {
    /** The maximum number of nodes in a run. */
    public static final int MAX_NODES = 26;

    private final Genesis genesis;
    private final List<MemberId> ids = new ArrayList<>();
    private final TreeMap<MemberId, Integer> indexes = new TreeMap<>();

    /** Creates a cluster with these first members, named A, B, C and so on. */
    Members(ClusterId cluster, int alpha, List<MemberId> founders, int featureLevel) {
        founders.forEach(this::join);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            members.add(member(i, Member.Role.VOTER));
        }
        genesis = new Genesis(cluster, alpha, new Configuration(1, members, List.of(), featureLevel));
    }

    /** Creates a cluster with random member ids: their order is not that of the names. */
    static Members draw(SeededRandom dice, int size, int alpha, int featureLevel) {
        List<MemberId> ids = new ArrayList<>();
        while (ids.size() < size) {
            MemberId id = new MemberId(dice.any());
            if (!id.equals(MemberId.NONE) && !ids.contains(id)) {
                ids.add(id);
            }
        }
        return new Members(new ClusterId(dice.any() | 1), alpha, ids, featureLevel);
    }

    /** Creates a cluster whose member ids are in the order of the names. */
    static Members ordered(int size, int alpha, int featureLevel) {
        List<MemberId> ids = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            ids.add(new MemberId(0xA + i));
        }
        return new Members(new ClusterId(0xC1), alpha, ids, featureLevel);
    }

    /** Adds a node with an empty disk that belongs to no cluster yet. Returns its number. */
    int join(MemberId id) {
        indexes.put(id, ids.size());
        ids.add(id);
        return ids.size() - 1;
    }

    public Genesis genesis() {
        return genesis;
    }

    /** The number of nodes, including those that are not members. */
    public int size() {
        return ids.size();
    }

    /** A member as a configuration lists it. */
    public Member member(int index, Member.Role role) {
        String name = name(index);
        return new Member(ids.get(index), name, role, name + ":3000", name + ":4000", name + ":5000");
    }

    MemberId id(int index) {
        return ids.get(index);
    }

    public int index(MemberId id) {
        return indexes.getOrDefault(id, -1);
    }

    public String name(MemberId id) {
        int index = index(id);
        return index < 0 ? "?" : name(index);
    }

    public static String name(int index) {
        return String.valueOf((char) ('A' + index));
    }
}
