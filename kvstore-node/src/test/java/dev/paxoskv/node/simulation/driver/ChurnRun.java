package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Simulates real nodes with one seed while everything in the cluster is short-lived: keys, leases, revisions and members.
 * After the faults, the members must agree, leases must expire with their keys, and a compaction must free the dead keys.
 */
public final class ChurnRun implements BiFunction<Long, Boolean, Outcome> {
    private static final int SPARES = 2;
    private static final int WORKERS = 3;
    private static final long WORK_PAUSE_NANOS = SECOND / 10;
    private static final long AUDIT_PAUSE_NANOS = SECOND / 4;

    /** The maximum time after the faults until all members are replaced and all clients have their answers. */
    private static final long FINISH_NANOS = 60 * SECOND;

    /** A compaction waits for a checkpoint, for views (10 s), and for the captures of snapshots (a minute). */
    private static final long SETTLE_NANOS = 100 * SECOND;

    private final boolean demotes;

    /** Creates a run. */
    public ChurnRun() {
        this(false);
    }

    private ChurnRun(boolean demotes) {
        this.demotes = demotes;
    }

    /** A run in which a voter is demoted, promoted and demoted again before it is removed. */
    public static final class WithDemotions implements BiFunction<Long, Boolean, Outcome> {
        @Override
        public Outcome apply(Long seed, Boolean traced) {
            return new ChurnRun(true).apply(seed, traced);
        }
    }

    @Override
    public Outcome apply(Long seed, Boolean traced) {
        List<String> notes = new ArrayList<>();
        SeededRandom dice = new SeededRandom(seed);
        Plan plan = Plan.of(dice.split());
        Scheduler scheduler = new Scheduler(new SplittableRandom(dice.any()), plan.preemption());
        Cluster cluster = new Cluster(scheduler, dice.split(), plan, SPARES, traced ? notes : null);
        Run run = new Run(cluster, dice.split(), demotes);
        String oracle = "";
        String seen = "";
        try {
            run.run();
        } catch (Violation violation) {
            oracle = violation.oracle();
            seen = DriverRun.text(violation);
        }
        return new Outcome(
                seed,
                oracle,
                seen,
                scheduler.hash(),
                scheduler.steps(),
                run.caller.calls(),
                0,
                cluster.statistics().installs,
                plan.faults(),
                0,
                run.events(),
                notes);
    }

    private static final class Run {
        private final Cluster cluster;
        private final SeededRandom dice;
        private final Timeline timeline;
        private final Caller caller;
        private final Replacements replacements;
        private final Churn churn;
        private final Auditor auditor;
        private boolean stopped;

        Run(Cluster cluster, SeededRandom dice, boolean demotes) {
            this.cluster = cluster;
            this.dice = dice;
            timeline = new Timeline(cluster);
            caller = new Caller(cluster, dice.split());
            replacements = new Replacements(cluster, caller, dice.split(), demotes);
            LeaseKeepers keepers = new LeaseKeepers(cluster.scheduler());
            Lifetimes lifetimes = new Lifetimes();
            churn = new Churn(cluster, caller, keepers, lifetimes, dice.split());
            auditor = new Auditor(cluster.scheduler(), caller, churn, lifetimes, dice.split());
            cluster.observers().addAll(List.of(keepers, replacements));
        }

        Map<String, Long> events() {
            Map<String, Long> events = new TreeMap<>(churn.events());
            events.put("membership changes", replacements.changes());
            events.put("checked states", auditor.audits());
            return events;
        }

        void run() {
            cluster.hosts().forEach(host -> cluster.linksOf(host).forEach(Link::reset));
            cluster.hosts().forEach(Host::start);
            List<CompletableFuture<Void>> clients = new ArrayList<>();
            for (int i = 0; i < WORKERS; i++) {
                clients.add(repeat(churn::work, WORK_PAUSE_NANOS));
            }
            clients.add(repeat(auditor::audit, AUDIT_PAUSE_NANOS));
            CompletableFuture<Void> administrator = caller.start(replacements::run);
            timeline.runWithFaults(dice.split());
            cluster.hosts().forEach(Host::heal);
            timeline.require(FINISH_NANOS, administrator::isDone, "the members are replaced");
            stopped = true;
            for (CompletableFuture<Void> client : clients) {
                timeline.require(FINISH_NANOS, client::isDone, "all clients get their answers");
            }
            CompletableFuture<Void> end = caller.start(this::settle);
            timeline.require(FINISH_NANOS + SETTLE_NANOS, end::isDone, "the last compaction is answered");
        }

        private CompletableFuture<Void> repeat(Runnable job, long pauseNanos) {
            return caller.start(() -> {
                while (!stopped) {
                    caller.pause(pauseNanos);
                    job.run();
                }
            });
        }

        /** Compacts until the members are as they must be, because leases that expire meanwhile leave more dead keys. */
        private void settle() {
            long end = cluster.scheduler().now() + SETTLE_NANOS;
            while (true) {
                churn.compactAll();
                Violation left = auditor.unsettled(replacements.voters(), replacements);
                if (left == null) {
                    return;
                } else if (cluster.scheduler().now() >= end) {
                    throw left;
                }
                cluster.scheduler().sleep(2 * SECOND);
            }
        }
    }
}
