package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.ClusterView;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.simulation.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An administrator who replaces a random voter with each spare host, through any node. Removed members keep running. All
 * nodes must know the same configuration for each epoch, and a change that is reported as done must be in its epoch.
 */
final class Replacements implements Cluster.Observer {
    private static final long PAUSE_NANOS = 200_000_000;

    private final Cluster cluster;
    private final Caller caller;
    private final SeededRandom dice;
    private final List<Host> voters;
    private final Map<Long, Configuration> byEpoch = new TreeMap<>();
    private final Map<Long, Configuration> reportedAsDone = new TreeMap<>();
    private final boolean demotes;
    private long changes;

    /** A node with an older configuration can show a role that the member has had before. */
    private long shownEpoch;

    Replacements(Cluster cluster, Caller caller, SeededRandom dice, boolean demotes) {
        this.demotes = demotes;
        this.cluster = cluster;
        this.caller = caller;
        this.dice = dice;
        this.voters = new ArrayList<>(cluster.hosts().subList(0, Cluster.NODES));
    }

    /** The voters after the completed changes. */
    List<Host> voters() {
        return voters;
    }

    /** The number of completed changes. */
    long changes() {
        return changes;
    }

    @Override
    public void configured(Host host, Configuration configuration) {
        Configuration known = byEpoch.putIfAbsent(configuration.epoch(), configuration);
        if (known != null && !known.equals(configuration)) {
            cluster.violated("configurations", "n" + host.index() + " has " + configuration + " and not " + known);
        }
    }

    /** Returns when all spares are voters. */
    void run() {
        for (Host spare : cluster.hosts().subList(Cluster.NODES, cluster.hosts().size())) {
            caller.pause(cluster.plan().faultNanos() / 2);
            Host old = dice.oneOf(voters);
            if (dice.chance(0.5)) {
                remove(old);
                add(spare);
            } else {
                add(spare);
                remove(old);
            }
        }
    }

    private void add(Host spare) {
        MemberId id = spare.id();
        change(
                new Change.AddLearner(FormedVolumes.member(id, spare.index())),
                now -> now.member(id).isPresent());
        spare.admit();
        change(new Change.Promote(id), now -> now.isVoter(id));
        voters.add(spare);
    }

    private void remove(Host old) {
        if (demotes) {
            change(new Change.Demote(old.id()), now -> !now.isVoter(old.id()));
            change(new Change.Promote(old.id()), now -> now.isVoter(old.id()));
            change(new Change.Demote(old.id()), now -> !now.isVoter(old.id()));
        }
        change(new Change.Remove(old.id()), now -> now.isRemoved(old.id()));
        voters.remove(old);
    }

    /** Repeats a change until a node shows it. */
    private void change(Change change, Predicate<Configuration> isDone) {
        while (true) {
            caller.pause(PAUSE_NANOS);
            Host host = caller.anyHost();
            ClusterView view = caller.ask(host, Replica::view);
            Configuration known = view == null ? null : view.configuration().orElseThrow();
            if (known != null && known.epoch() >= shownEpoch && isDone.test(known)) {
                shownEpoch = known.epoch();
                cluster.note(host.index(), "shows " + change);
                changes++;
                return;
            } else if (known != null) {
                request(host, known, change);
            }
        }
    }

    private void request(Host host, Configuration known, Change change) {
        ChangeOutcome outcome = caller.ask(
                host, replica -> replica.change(known.epoch(), change).join());
        if (outcome instanceof ChangeOutcome.Done) {
            reportedAsDone.put(known.epoch() + 1, known.after(change));
        } else if (outcome instanceof ChangeOutcome.Rejected(ChangeOutcome.Reason reason, String _)
                && reason == ChangeOutcome.Reason.IS_LEADER) {
            caller.ask(host, replica -> replica.transfer(MemberId.NONE).join());
        }
    }

    /** Checks the configuration that the members have at the end. */
    void check(Configuration last) {
        List<MemberId> expected = voters.stream().map(Host::id).sorted().toList();
        require(
                last.voters().equals(expected) && last.members().size() == expected.size(),
                "configurations",
                () -> "the members must be the voters " + expected + ", and there is " + last);
        reportedAsDone.forEach((epoch, done) -> require(
                done.equals(byEpoch.getOrDefault(epoch, done)),
                "configurations",
                () -> done + " was reported as done, and the nodes have " + byEpoch.get(epoch)));
    }
}
