package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.data.storage.mvstore.SimulatedVolume;
import dev.paxoskv.node.paxos.formation.JournalHistory;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.formation.MemberLocations;
import dev.paxoskv.node.paxos.formation.MemberLocations.Claim;
import dev.paxoskv.node.paxos.formation.MemberLocations.Origin;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.simulation.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A model of the transport's handshakes around the real rules for copies and rollbacks. It also repeats old marks, and
 * reports an alarm about a directory that was not rolled back.
 */
final class IdentityGate implements Gate, Cluster.Observer {
    private final Cluster cluster;
    private final SeededRandom dice;
    private final Map<Integer, Running> processes = new TreeMap<>();
    private final List<Machine> machines = new ArrayList<>();
    private final List<JournalMark> past = new ArrayList<>();
    private long handshakes;

    /** A copy of all files of a data directory. */
    record Directory(SimulatedVolume volume, JournalHistory.State history) {}

    private static final class Machine {
        JournalHistory.State file = JournalHistory.State.empty();
        boolean elsewhere;
        boolean outdated;
    }

    /** @param answers whether calls to the member's address reach this process */
    private record Running(
            Replica replica, Claim claim, boolean answers, JournalHistory history, MemberLocations locations) {}

    IdentityGate(Cluster cluster, SeededRandom dice) {
        this.cluster = cluster;
        this.dice = dice;
        cluster.hosts().forEach(_ -> machines.add(new Machine()));
    }

    Directory copy(Host host) {
        return new Directory(host.copyVolume(), machine(host).file);
    }

    /** Kills the process. The next one finds this older directory, at the member's address or at another one. */
    void restore(Host host, Directory directory, boolean elsewhere) {
        host.kill();
        host.replaceVolume(directory.volume());
        machine(host).file = directory.history();
        machine(host).elsewhere = elsewhere;
        machine(host).outdated = true;
        past.clear(); // no absent member must get evidence by chance
    }

    boolean isRolledBack(Host host) {
        return running(host).history().isRolledBack();
    }

    long handshakes() {
        return handshakes;
    }

    @Override
    public void serves(Host host, Replica replica) {
        Machine machine = machine(host);
        long id = dice.any() | 1;
        boolean wildcard = dice.chance(0.3);
        boolean staleDns = !wildcard && dice.chance(0.3);
        String named = machine.elsewhere ? "copy:3000" : listed(host);
        Running process = new Running(
                replica,
                new Claim(host.id(), id, wildcard ? ":3000" : named, Origin.UNKNOWN),
                !machine.elsewhere && !staleDns,
                new JournalHistory(host.id(), machine.file, id, host.journalEnd()),
                new MemberLocations());
        processes.values().forEach(other -> other.locations().disconnected(host.id()));
        processes.put(host.index(), process);
        saveLater(host, process);
    }

    /** A process may end before its first save, or before it knows that a save is complete. */
    private void saveLater(Host host, Running process) {
        cluster.scheduler().after(dice.between(1_000L, SECOND), () -> {
            if (process.replica().equals(host.replica())) {
                machine(host).file = process.history().state();
                cluster.scheduler().after(dice.between(1_000L, SECOND / 10), process.history()::saved);
                saveLater(host, process);
            }
        });
    }

    /** If the callee does not answer at its address, the caller finds it at the IP address of its connections. */
    @Override
    public boolean connects(Host from, Host to) {
        Running caller = running(from);
        Running callee = running(to);
        if (callee.answers()) {
            caller.locations().answered(to.id(), listed(to), callee.claim().process());
        }
        if (!callee.locations().isMember(caller.claim(), listed(from))
                || !caller.locations().isMember(callee.claim(), listed(to))) {
            return false;
        }
        handshakes++;
        return tell(to, caller.history().marksOf(to.id()))
                && tell(from, callee.history().marksOf(from.id()));
    }

    @Override
    public BooleanSupplier frame(Host from, Host to) {
        JournalHistory sender = running(from).history();
        List<JournalMark> marks = new ArrayList<>(List.of(sender.own(from.journalEnd())));
        if (dice.chance(0.05)) { // as with a probe
            past.add(marks.getFirst());
            marks.addAll(sender.marks());
            marks.add(dice.oneOf(past));
        }
        return sender.isRolledBack() ? () -> false : () -> tell(to, marks);
    }

    /** Returns whether the node still takes part. */
    private boolean tell(Host host, List<JournalMark> marks) {
        marks.forEach(mark -> running(host).history().heard(mark, host.journalEnd()));
        if (isRolledBack(host) && !machine(host).outdated) {
            cluster.violated("false alarm", "n" + host.index() + " at " + host.journalEnd() + " heard " + marks);
        }
        return !isRolledBack(host);
    }

    private static String listed(Host host) {
        return "n" + host.index() + ":3000";
    }

    private Machine machine(Host host) {
        return machines.get(host.index());
    }

    private Running running(Host host) {
        return Objects.requireNonNull(processes.get(host.index()));
    }
}
