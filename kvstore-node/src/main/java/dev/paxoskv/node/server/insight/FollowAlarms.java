package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.command.FollowOperation.Phase;
import dev.paxoskv.node.statemachine.command.FollowOperation.Report;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What the status says about a cluster that follows an etcd. */
public final class FollowAlarms {
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private FollowAlarms() {}

    /** What needs an administrator. Every user sees these, so they quote nothing of the follower. */
    public static List<Alarm> of(FollowState state, long nowMillis) {
        if (state.isLive() && !state.cutover().holdsLeases()) {
            return List.of();
        }
        if (state.cutover().disarmed()) {
            return List.of(Alarm.critical(
                    "follow_disarmed",
                    "Somebody has disarmed the alarm that fenced etcd, so etcd may have writes that this cluster lacks.",
                    state.isLive()
                            ? "Stop etcd, keep its data, and run paxoskv follow complete."
                            : "Move the clients back, and run paxoskv follow abort."));
        }
        if (state.isLive()) {
            return List.of(Alarm.warning(
                    "follow_incomplete",
                    "The cut-over from etcd is not complete, so no copied lease expires, and a dead owner keeps its lock.",
                    "Stop etcd for good, and run paxoskv follow complete."));
        }
        if (state.phase() == Phase.SEALED) {
            return List.of(Alarm.warning(
                    "follow_sealed",
                    "A cut-over from etcd is not finished, so both stores may reject writes.",
                    "If the command has ended, repeat paxoskv follow cutover, or run paxoskv follow abort."));
        }
        if (state.hasFailed()) {
            return List.of(Alarm.warning(
                    "follow_failed",
                    "The copy of etcd is unusable.",
                    "Save it with paxoskv snapshot save, because it may have writes that etcd has lost."
                            + " Then read the cause in paxoskv follow status."));
        }
        return nowMillis - state.report().millis() <= SILENCE.toMillis()
                ? List.of()
                : List.of(Alarm.warning(
                        "follow_stale",
                        "No follower has reported in the last minute, so the copy of etcd falls behind.",
                        "Start paxoskv follow run before etcd compacts the missing revisions."));
    }

    /** The progress. Only administrators get the texts of the follower, which can name keys. */
    public static Stream<Alarm> notices(FollowState state, long nowMillis, boolean isAdministrator) {
        if (state.isLive()) {
            return Stream.empty();
        }
        Report report = state.report();
        String lag = report.millis() == 0
                ? "The lag is unknown."
                : "The lag was " + report.lagMillis() + " ms, " + ago(report.millis(), nowMillis);
        String comparison = state.comparedMillis() == 0
                ? "No comparison has passed yet."
                : "The stores were equal at revision " + report.comparedRevision() + ", "
                        + ago(state.comparedMillis(), nowMillis);
        Alarm progress = Alarm.warning(
                "following",
                "The cluster follows an etcd, and accepts no writes. " + lag + " " + comparison,
                "To move the clients here, run paxoskv follow cutover.");
        Stream<Alarm> obstacles = Stream.concat(Stream.of(report.failure()), report.obstacles().stream())
                .filter(text -> isAdministrator && !text.isEmpty())
                .distinct()
                .map(text -> Alarm.warning(
                        "follow_obstacle",
                        "This prevents a cut-over: " + text,
                        "The log of paxoskv follow run has more."));
        return Stream.concat(Stream.of(progress), obstacles);
    }

    private static String ago(long millis, long nowMillis) {
        return Times.span(Duration.ofMillis(Math.max(0, nowMillis - millis))) + " ago.";
    }
}
