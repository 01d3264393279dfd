package dev.paxoskv.node.simulation.faults;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.simulation.oracles.MembershipOracle;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Limits the number of lost or damaged disks to a minority of every configuration that is in force or requested. With
 * more losses, no protocol could keep acknowledged writes.
 */
public final class Losses {
    private final World world;
    private final List<Request> requests = new ArrayList<>();

    /** A requested change: the epoch before it, and the voters after it. */
    private record Request(long epoch, SortedSet<MemberId> voters) {}

    public Losses(World world) {
        this.world = world;
    }

    /** An administrator requests a change. It may take effect until the cluster has left the epoch of the request. */
    public void requested(Configuration known, Change change) {
        requests.add(new Request(known.epoch(), after(known, change)));
    }

    /** The voters after a change. */
    public SortedSet<MemberId> after(Configuration known, Change change) {
        SortedSet<MemberId> voters = new TreeSet<>(known.voters());
        switch (change) {
            case Change.Promote(MemberId member) -> voters.add(member);
            case Change.Demote(MemberId member) -> voters.remove(member);
            case Change.Remove(MemberId member) -> voters.remove(member);
            case Change.AddLearner(Member member) -> {}
            case Change.Reserve _, Change.Claim _ -> {}
            case Change.Update(Member member) -> {}
            case Change.RaiseFeatures(int level) -> {}
        }
        return voters;
    }

    /** The voters of all configurations that are in force or requested. */
    List<SortedSet<MemberId>> inForce() {
        MembershipOracle membership = world.oracles().membership();
        List<SortedSet<MemberId>> all = new ArrayList<>();
        membership
                .inForce(world.oracles().isSettled())
                .forEach(configuration -> all.add(new TreeSet<>(configuration.voters())));
        requests.removeIf(request -> request.epoch() < membership.latest().epoch());
        requests.forEach(request -> all.add(request.voters()));
        return all;
    }

    /** Whether a majority of these voters has an intact disk. */
    public boolean leavesMajority(SortedSet<MemberId> voters) {
        return 2 * voters.stream().filter(this::isIntact).count() > voters.size();
    }

    private boolean isIntact(MemberId member) {
        return world.node(member).isIntact();
    }

    /** Whether this node's disk may be lost or damaged now. */
    public boolean mayLose(Node node) {
        for (SortedSet<MemberId> voters : inForce()) {
            long intact = voters.stream()
                    .filter(voter -> !voter.equals(node.id()) && isIntact(voter))
                    .count();
            if (voters.contains(node.id()) && 2 * intact <= voters.size()) {
                return false;
            }
        }
        return true;
    }
}
