package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;
import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Simulates three real nodes with the default settings on slow {@link Hardware}, and checks the time limits of elections,
 * writes, leases and request timeouts. The events of the outcome are the measured times in milliseconds.
 */
public final class SlowRun implements BiFunction<Long, Boolean, Outcome> {
    private static final long MINUTE = 60 * SECOND;

    /** The request timeout, and a pause of the process before and after it. */
    private static final long TIMEOUT_NANOS = 9 * SECOND;

    /** Creates a run. */
    public SlowRun() {}

    @Override
    public Outcome apply(Long seed, Boolean traced) {
        List<String> notes = new ArrayList<>();
        SeededRandom dice = new SeededRandom(seed);
        Plan plan = new Plan(
                ReplicaOptions.defaults(),
                new SpaceLimits(Long.MAX_VALUE, 1 << 20),
                0,
                SECOND / 200,
                SECOND / 1000,
                2,
                4,
                0,
                2 * SECOND,
                0,
                0);
        Scheduler scheduler = new Scheduler(new SplittableRandom(dice.any()), plan.preemption());
        Cluster cluster = new Cluster(scheduler, dice.split(), plan, 0, traced ? notes : null);
        Clients clients = new Clients(cluster, dice.split());
        Map<String, Long> times = new TreeMap<>();
        String oracle = "";
        String seen = "";
        try {
            new Run(cluster, new Timeline(cluster), clients, Hardware.of(seed), dice.split(), times).run();
        } catch (Violation violation) {
            oracle = violation.oracle();
            seen = Hardware.of(seed) + ": " + DriverRun.text(violation);
        }
        int calls = clients.history().calls().size();
        return new Outcome(seed, oracle, seen, scheduler.hash(), scheduler.steps(), calls, 0, 0, 0, 0, times, notes);
    }

    private record Run(
            Cluster cluster,
            Timeline timeline,
            Clients clients,
            Hardware hardware,
            SeededRandom dice,
            Map<String, Long> times) {
        void run() {
            LeaseHolders leases = new LeaseHolders(cluster);
            start();
            if (hardware != Hardware.HEALTHY && hardware != Hardware.STARVED_AT_FAILOVER) {
                timeline.advance(MINUTE, () -> false);
                keepsLeaderWhileLeasesExpire(leases);
            }
            if (hardware == Hardware.SLOW_DISKS || hardware == Hardware.SLOWEST_DISKS) {
                transfersWithOneBallot();
            }
            timeline.advance(dice.between(SECOND, 2 * SECOND), () -> false);
            cluster.host(ballot().member()).kill();
            if (hardware == Hardware.STARVED_AT_FAILOVER) {
                running().forEach(host -> Hardware.STARVED.apply(cluster.scheduler(), host, dice));
            }
            Ballot lost = ballot();
            requireProgress("failover", hardware.recoveryNanos(), lost);
            requireAcknowledgedWrites();
            requestTimesOutWithoutQuorum();
        }

        /** The hardware is slow from the start, or becomes slow under a leader. */
        private void start() {
            cluster.hosts().forEach(host -> cluster.linksOf(host).forEach(Link::reset));
            cluster.hosts().forEach(Host::start);
            clients.start();
            if (dice.chance(0.5)) {
                timeline.advance(3 * SECOND, () -> false);
            }
            cluster.hosts().forEach(host -> hardware.apply(cluster.scheduler(), host, dice.split()));
            timeline.require(MINUTE, () -> running().count() == Cluster.NODES, "all nodes open their data");
            requireProgress("start", hardware.recoveryNanos() + 2 * SECOND, Ballot.ZERO);
            requireAcknowledgedWrites();
        }

        private void keepsLeaderWhileLeasesExpire(LeaseHolders leases) {
            Ballot before = ballot();
            leases.start(dice);
            timeline.require(MINUTE, leases::allAreRenewed, "all leases are renewed");
            timeline.advance(LeaseHolders.TTL_SECONDS * SECOND, () -> false);
            leases.abandonSome();
            measure("expiry", hardware.leaseLifeNanos(LeaseHolders.TTL_SECONDS), leases::abandonedHaveExpired);
            require(ballot().equals(before), "stable leadership", () -> ballot() + " has replaced " + before);
        }

        private void transfersWithOneBallot() {
            Ballot before = ballot();
            Host leader = cluster.host(before.member());
            MemberId target = statuses()
                    .map(NodeStatus::member)
                    .filter(member -> !member.equals(before.member()))
                    .findFirst()
                    .orElseThrow();
            leader.run(() -> {
                var _ = replica(leader).transfer(target);
            });
            requireProgress("transfer", hardware.recoveryNanos(), before);
            requireAcknowledgedWrites();
            Ballot wanted = new Ballot(before.round() + 1, target);
            require(ballot().equals(wanted), "stable leadership", () -> ballot() + " has replaced " + wanted);
        }

        /** Requires that all running nodes are ready, and apply a write under a ballot above this one. */
        private void requireProgress(String what, long limit, Ballot above) {
            long begun = cluster.scheduler().now();
            running().forEach(host -> clients.writeUntilDone(host, "probe", () -> {}));
            measure("ballot of " + what, hardware.ballotNanos(), () -> ballot().isAbove(above));
            long revision = statuses().mapToLong(NodeStatus::revision).max().orElseThrow();
            poll(
                    what,
                    begun + limit - cluster.scheduler().now(),
                    () -> statuses().allMatch(each -> each.isReady() && each.revision() > revision));
            times.put(what, (cluster.scheduler().now() - begun) / 1_000_000);
        }

        private void requireAcknowledgedWrites() {
            List<Host> waiting = new ArrayList<>(running().toList());
            running().forEach(host -> clients.writeUntilDone(host, "probe", () -> waiting.remove(host)));
            measure("acknowledgement", MINUTE, waiting::isEmpty);
        }

        private void requestTimesOutWithoutQuorum() {
            running().findFirst().orElseThrow().kill();
            Host last = running().findFirst().orElseThrow();
            AtomicBoolean failed = new AtomicBoolean();
            last.run(() -> {
                var _ = replica(last)
                        .read(Consistency.LINEARIZABLE)
                        .whenComplete((view, _) -> failed.set(view == null));
            });
            measure("timeout", TIMEOUT_NANOS, failed::get);
        }

        private void measure(String what, long limit, BooleanSupplier condition) {
            long begun = cluster.scheduler().now();
            poll(what, limit, condition);
            times.merge(what, (cluster.scheduler().now() - begun) / 1_000_000, Math::max);
        }

        /** Checks every 10 ms, because a check after each step would take most of the run's time. */
        private void poll(String what, long limit, BooleanSupplier condition) {
            long end = cluster.scheduler().now() + limit;
            while (!condition.getAsBoolean()) {
                require(
                        cluster.scheduler().now() < end,
                        "progress",
                        () -> what + " is late: " + statuses().toList());
                timeline.advance(SECOND / 100, () -> false);
            }
        }

        private Ballot ballot() {
            return statuses().map(NodeStatus::promised).reduce(Ballot.ZERO, Ballot::max);
        }

        private Stream<NodeStatus> statuses() {
            return running().map(host -> replica(host).status());
        }

        private Stream<Host> running() {
            return cluster.hosts().stream().filter(Host::isUp);
        }

        private static Replica replica(Host host) {
            return Objects.requireNonNull(host.replica());
        }
    }
}
