package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;
import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.statemachine.command.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Simulates three real nodes whose checkpoints, loads or pauses are long, as with a large state. The seed selects which. */
public final class HousekeepingRun implements BiFunction<Long, Boolean, Outcome> {
    static final List<Consumer<Run>> STORIES = List.of(
            Run::longCheckpoints, Run::loadAtStart, Run::loadAfterSnapshot, Run::stopsDuringLoad, Run::recurringPauses);

    /** Creates a run. */
    public HousekeepingRun() {}

    @Override
    public Outcome apply(Long seed, Boolean traced) {
        List<String> notes = new ArrayList<>();
        SeededRandom dice = new SeededRandom(seed);
        ReplicaOptions options = new ReplicaOptions(
                Tuning.defaults(),
                Duration.ofMillis(20),
                Limits.DEFAULT,
                Duration.ofSeconds(2),
                20_000,
                Duration.ofSeconds(1),
                new ReplicaOptions.Tail(100, 1 << 20),
                1_000);
        Plan plan = new Plan(
                options,
                new SpaceLimits(Long.MAX_VALUE, 1 << 20),
                0.01,
                SECOND / 500,
                SECOND / 1000,
                2,
                4,
                0,
                SECOND / 2,
                0,
                0);
        Scheduler scheduler = new Scheduler(new SplittableRandom(dice.any()), plan.preemption());
        Cluster cluster = new Cluster(scheduler, dice.split(), plan, 0, traced ? notes : null);
        Clients clients = new Clients(cluster, dice.split());
        String oracle = "";
        String seen = "";
        try {
            new Run(cluster, new Timeline(cluster), clients, dice.split())
                    .tell(STORIES.get(Math.floorMod(seed, STORIES.size())));
        } catch (Violation violation) {
            oracle = violation.oracle();
            seen = DriverRun.text(violation);
        }
        int calls = clients.history().calls().size();
        return new Outcome(seed, oracle, seen, scheduler.hash(), scheduler.steps(), calls, 0, 0, 0, 0, Map.of(), notes);
    }

    record Run(Cluster cluster, Timeline timeline, Clients clients, SeededRandom dice) {
        void tell(Consumer<Run> story) {
            cluster.hosts().forEach(host -> cluster.linksOf(host).forEach(Link::reset));
            cluster.hosts().forEach(Host::start);
            clients.start();
            pass(4 * SECOND);
            story.accept(this);
            clients.stop();
            cluster.hosts().forEach(host -> host.holdLoads(false));
            cluster.hosts().forEach(Host::heal);
            cluster.hosts().forEach(host -> write(host, 20 * SECOND));
            pass(3 * SECOND);
            Judge judge = new Judge(clients);
            cluster.hosts().forEach(host -> host.run(() -> judge.read(host)));
            timeline.require(SECOND, judge::hasAll, "all nodes can be read");
            judge.check();
        }

        private void longCheckpoints() {
            Ballot before = ballot();
            cluster.hosts().forEach(host -> host.disk().slowCheckpoints(4 * SECOND));
            for (int i = 0; i < 40; i++) {
                write(dice.oneOf(cluster.hosts()), SECOND);
                pass(SECOND / 5);
            }
            requireBallot(before);
        }

        /** The loading member is needed for an election, and for each write. Two of them elect no leader. */
        private void loadAtStart() {
            Host loading = follower();
            loading.kill();
            startLoading(loading);
            requireOnlyVotes(loading, State.STARTING);
            require(
                    replica(loading).read(Consistency.STALE).isCompletedExceptionally(),
                    "load",
                    () -> "serves a state without keys");
            Host other = third(loading);
            leader().kill();
            write(other, 3 * SECOND);
            writeMany(other, 50);
            requireOnlyVotes(loading, State.STARTING);
            Ballot last = ballot();
            other.kill();
            startLoading(other);
            pass(3 * SECOND);
            requireBallot(last);
        }

        /** An acceptor without the snapshot would accept only four windows above its chosen prefix. */
        private void loadAfterSnapshot() {
            Host lagging = follower();
            lagging.holdLoads(true);
            cluster.linksOf(lagging).forEach(Link::cut);
            writeMany(leader(), 5 * Tuning.defaults().windowSlots());
            cluster.linksOf(lagging).forEach(Link::reset);
            lagging.heal();
            timeline.require(20 * SECOND, lagging::isLoading, "a snapshot is installed");
            pass(SECOND / 2);
            third(lagging).kill();
            writeMany(leader(), 50);
            requireOnlyVotes(lagging, State.SERVING);
            if (dice.chance(0.5)) {
                lagging.losePower();
            } else {
                // a stop waits for open requests, and those from before the load end only with their timeout
                timeline.require(
                        2 * SECOND,
                        () -> replica(lagging).status().pendingReads()
                                        + replica(lagging).status().pendingWrites()
                                == 0,
                        "the requests from before the load end");
                stop(lagging);
            }
        }

        /** A load ends with its node, and a transfer does not choose the loading member. */
        private void stopsDuringLoad() {
            Host loading = follower();
            stop(loading);
            startLoading(loading);
            stop(loading);
            startLoading(loading);
            Host other = third(loading);
            Ballot wanted = new Ballot(ballot().round() + 1, other.id());
            Host leader = leader();
            leader.run(() -> {
                var _ = replica(leader).transfer(MemberId.NONE);
            });
            pass(SECOND);
            requireBallot(wanted);
        }

        private void recurringPauses() {
            Ballot first = ballot();
            for (int i = 0; i < 5 && ballot().equals(first); i++) {
                pauseLeader();
            }
            Ballot second = ballot();
            require(second.isAbove(first), "progress", () -> "no pause has caused an election");
            for (int i = 0; i < 3; i++) {
                pauseLeader();
            }
            requireBallot(second);
            Host other = follower();
            leader().pause();
            write(other, 3 * SECOND);
        }

        private void pauseLeader() {
            Host leader = leader();
            leader.pause();
            pass(dice.between(SECOND * 7 / 10, SECOND));
            leader.resume();
            pass(15 * SECOND);
        }

        private void startLoading(Host host) {
            host.holdLoads(true);
            host.start();
            timeline.require(SECOND, host::isLoading, "the load begins");
            pass(SECOND);
        }

        private void stop(Host host) {
            host.stop();
            timeline.require(SECOND, () -> !host.isUp(), "the node stops");
        }

        private static void requireOnlyVotes(Host host, State state) {
            NodeStatus status = replica(host).status();
            boolean isLoading = status.state() == state && status.detail().equals(Failures.LOADING);
            require(isLoading && !status.isReady() && status.role() == Role.FOLLOWER, "load", status::toString);
        }

        private void requireBallot(Ballot wanted) {
            require(ballot().equals(wanted), "stable leadership", () -> ballot() + " instead of " + wanted);
        }

        private void writeMany(Host host, int count) {
            for (int i = 0; i < count; i++) {
                write(host, SECOND);
            }
        }

        private void write(Host host, long limit) {
            AtomicBoolean done = new AtomicBoolean();
            clients.writeUntilDone(host, "probe" + dice.between(1, 20), () -> done.set(true));
            timeline.require(limit, done::get, "a write succeeds through n" + host.index());
        }

        private void pass(long nanos) {
            timeline.advance(nanos, () -> false);
        }

        private Ballot ballot() {
            return cluster.hosts().stream()
                    .filter(Host::isUp)
                    .map(host -> replica(host).status().promised())
                    .reduce(Ballot.ZERO, Ballot::max);
        }

        private Host leader() {
            return cluster.host(ballot().member());
        }

        private Host follower() {
            return third(leader());
        }

        /** A follower other than this host. */
        private Host third(Host except) {
            return dice.oneOf(cluster.hosts().stream()
                    .filter(host -> host != except && host != leader())
                    .toList());
        }

        private static Replica replica(Host host) {
            return Objects.requireNonNull(host.replica());
        }
    }
}
