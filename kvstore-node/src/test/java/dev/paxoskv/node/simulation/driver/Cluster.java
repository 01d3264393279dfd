package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Three founding members, hosts that may join later, and the links between them. */
final class Cluster {
    static final int NODES = 3;

    private final Scheduler scheduler;
    private final Plan plan;
    private final @Nullable List<String> notes;
    private final List<Host> hosts = new ArrayList<>();
    private final List<List<Link>> links = new ArrayList<>();
    private final Statistics statistics = new Statistics();
    private final List<Observer> observers = new ArrayList<>();
    private @Nullable Violation violation;

    /** Receives events of the nodes, on their threads. */
    interface Observer {
        /** A new process serves. */
        default void serves(Host host, Replica replica) {}

        /** A node knows that this configuration is chosen. */
        default void configured(Host host, Configuration configuration) {}
    }

    /** Counts events, so that a test can check that they occurred. */
    static final class Statistics {
        long installs;
        long starts;
    }

    /**
     * Creates a formed cluster whose nodes do not run yet.
     *
     * @param spares the number of hosts that are no members yet
     * @param notes receives a readable trace, or null
     */
    Cluster(Scheduler scheduler, SeededRandom dice, Plan plan, int spares, @Nullable List<String> notes) {
        this.scheduler = scheduler;
        this.plan = plan;
        this.notes = notes;
        List<FormedVolumes.Formed> volumes = FormedVolumes.of(NODES, spares);
        Jdk.use(scheduler);
        for (int i = 0; i < volumes.size(); i++) {
            hosts.add(new Host(this, dice.split(), i, volumes.get(i)));
        }
        for (Host from : hosts) {
            List<Link> outgoing = new ArrayList<>();
            hosts.forEach(to -> outgoing.add(new Link(scheduler, dice.split(), from, to, plan.networkNanos())));
            links.add(outgoing);
        }
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Plan plan() {
        return plan;
    }

    Statistics statistics() {
        return statistics;
    }

    List<Host> hosts() {
        return hosts;
    }

    List<Observer> observers() {
        return observers;
    }

    Host host(MemberId id) {
        return hosts.stream().filter(host -> host.id().equals(id)).findFirst().orElseThrow();
    }

    Link link(Host from, MemberId to) {
        return links.get(from.index()).get(host(to).index());
    }

    /** The links from and to a host. */
    List<Link> linksOf(Host host) {
        List<Link> touching = new ArrayList<>();
        for (Host other : hosts) {
            if (other != host) {
                touching.add(link(host, other.id()));
                touching.add(link(other, host.id()));
            }
        }
        return touching;
    }

    /** Adds a line to the trace. */
    void note(int host, String what) {
        scheduler.trace(host);
        if (notes != null) {
            notes.add("%9.3f ms  n%d %s".formatted(scheduler.now() / 1e6, host, what));
        }
    }

    /** Runs a task of the simulator on a simulated thread. An exception ends the run. */
    void guarded(Runnable task) {
        try {
            task.run();
        } catch (Violation found) {
            violated(found);
        } catch (RuntimeException | Error failure) {
            violated(new Violation("exception", String.valueOf(failure), failure));
        }
    }

    void violated(String oracle, String seen) {
        violated(new Violation(oracle, seen));
    }

    private void violated(Violation found) {
        if (violation == null) {
            violation = found;
        }
    }

    /** Whether an oracle has found a violation. */
    boolean isViolated() {
        return violation != null;
    }

    /** Throws the first violation, if there was one. */
    void check() {
        if (violation != null) {
            throw violation;
        }
    }
}
