package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** The gauges of a move from or to etcd. Those of a following cluster are 0 once the cut-over is complete, which ends their alerts. */
record FollowMetrics(MeterRegistry registry, ReplicatedStore store) {
    private static final double MILLIS = 1000;

    void register() {
        Gauge.builder("paxoskv.fenced", () -> flag(view -> view.fence() != 0))
                .description("1 while an administrator has fenced the cluster")
                .register(registry);
        Gauge.builder(
                        "paxoskv.follow.incomplete",
                        () -> flag(view -> view.follow().cutover().holdsLeases()))
                .description("1 while the cluster is live after a cut-over, but keeps the copied leases"
                        + " from expiring until etcd has stopped")
                .register(registry);
        gauge("paxoskv.follow.active", "1 while the cluster follows an etcd, until the cut-over makes it live", _ -> 1);
        gauge("paxoskv.follow.sealed", "1 during a cut-over", state -> state.phase() == Phase.SEALED ? 1 : 0);
        gauge("paxoskv.follow.failed", "1 if the copy of etcd is unusable", state -> state.hasFailed() ? 1 : 0);
        gauge(
                "paxoskv.follow.obstacles",
                "Number of problems that prevent a cut-over, in the follower's last report",
                state -> state.report().obstacles().size());
        gauge(
                "paxoskv.follow.lag.seconds",
                "Lag of the copy behind etcd, in the follower's last report",
                state -> state.report().lagMillis() / MILLIS);
        gauge(
                "paxoskv.follow.report.timestamp.seconds",
                "Time of the follower's last report, in seconds since 1970; 0 if there was none",
                state -> state.report().millis() / MILLIS);
        gauge(
                "paxoskv.follow.comparison.timestamp.seconds",
                "When etcd and its copy were last found equal, in seconds since 1970; 0 if they never were",
                state -> state.comparedMillis() / MILLIS);
    }

    private int flag(Predicate<ReadView> condition) {
        ReadView view = store.applied();
        return view != null && condition.test(view) ? 1 : 0;
    }

    private void gauge(String name, String description, ToDoubleFunction<FollowState> value) {
        Gauge.builder(name, () -> read(value)).description(description).register(registry);
    }

    private double read(ToDoubleFunction<FollowState> value) {
        ReadView view = store.applied();
        return view == null || view.follow().isLive() ? 0 : value.applyAsDouble(view.follow());
    }
}
