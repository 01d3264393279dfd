package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Turns;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Floods one of three real nodes, which the seed selects, while each node has a quiet client. Small entries and slow syncs make
 * the flood a backlog of seconds. A negative seed runs without {@link Turns}. The events of the outcome are the measurements.
 */
public final class FloodRun implements BiFunction<Long, Boolean, Outcome> {
    private static final int OPEN_WRITES = 256;

    /** Creates a run. */
    public FloodRun() {}

    @Override
    public Outcome apply(Long seed, Boolean traced) {
        SeededRandom dice = new SeededRandom(Math.abs(seed));
        ReplicaOptions usual = ReplicaOptions.defaults();
        Tuning tuning = new Tuning(5, 3, 10, 64 << 10, 256, 16 << 20, 8 << 20, 64 << 20, 65_536, 16_384, 1 << 20);
        ReplicaOptions options = new ReplicaOptions(
                tuning,
                usual.tick(),
                usual.limits(),
                usual.requestTimeout(),
                usual.checkpointBytes(),
                usual.checkpointInterval(),
                usual.tail(),
                usual.applyQueueBytes());
        Plan plan = new Plan(
                options,
                new SpaceLimits(Long.MAX_VALUE, 1 << 20),
                0,
                SECOND / 200,
                SECOND / 1000,
                0,
                1,
                0,
                SECOND,
                0,
                0);
        Scheduler scheduler = new Scheduler(new SplittableRandom(dice.any()), plan.preemption());
        Cluster cluster = new Cluster(scheduler, dice.split(), plan, 0, null);
        Timeline timeline = new Timeline(cluster);
        cluster.hosts().forEach(host -> cluster.linksOf(host).forEach(Link::reset));
        cluster.hosts().forEach(Host::start);
        timeline.require(
                60 * SECOND,
                () -> cluster.hosts().stream()
                        .allMatch(host -> host.isUp() && replica(host).status().isReady()),
                "all nodes are ready");
        Map<String, Long> figures = new TreeMap<>();
        for (Host host : cluster.hosts()) {
            host.disk().slow(SECOND / 40);
            Turns turns = new Turns(
                    replica(host),
                    options,
                    scheduler::now,
                    tick -> scheduler.after(SECOND / 100, () -> host.run(tick)));
            new Writer(cluster, host, seed < 0 ? null : turns, "quiet" + host.index(), 100, figures).write();
            for (int i = 0; i < OPEN_WRITES && host.index() == Math.abs(seed) % Cluster.NODES; i++) {
                new Writer(cluster, host, seed < 0 ? null : turns, "flood", 20_000, figures).write();
            }
        }
        timeline.advance(5 * SECOND, () -> false);
        return new Outcome(seed, "", "", scheduler.hash(), scheduler.steps(), 0, 0, 0, 0, 0, figures, List.of());
    }

    private static Replica replica(Host host) {
        return Objects.requireNonNull(host.replica());
    }

    /** Sends one write after the other, and counts them under its name. */
    private record Writer(
            Cluster cluster, Host host, @Nullable Turns turns, String name, int bytes, Map<String, Long> figures) {
        void write() {
            Operation put = Operation.Put.of(name.getBytes(StandardCharsets.UTF_8), new byte[bytes]);
            host.run(() -> {
                var reply =
                        turns == null ? replica(host).write(put) : turns.write(new RequestContext().from(name), put);
                var _ = reply.whenComplete((done, _) -> {
                    figures.merge(done instanceof Reply.PutReply ? name : "failed", 1L, Long::sum);
                    cluster.scheduler().after(SECOND / 1000, this::write);
                });
            });
        }
    }
}
