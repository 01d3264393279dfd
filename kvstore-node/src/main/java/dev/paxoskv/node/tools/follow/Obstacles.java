package dev.paxoskv.node.tools.follow;

import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.etcd.AlarmMember;
import dev.paxoskv.etcd.AlarmRequest;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.node.platform.input.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds what prevents a cut-over, apart from the state of the copy. */
public record Obstacles(Source source, Target target, RestClient client) {
    static final Duration LONGEST_LAG = Duration.ofSeconds(1);
    static final String USERS_DIFFER = "etcd's users, roles or authentication have changed, and are not copied yet";

    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);

    /** etcd tells idle watchers the revision every ten minutes, and they resume there. */
    private static final Duration WANTED_HISTORY = Duration.ofMinutes(30);

    List<String> all() {
        List<String> found = new ArrayList<>(inEtcd());
        target.store()
                .call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance())
                .getAlarmsList()
                .forEach(alarm -> found.add("the cluster has " + describe(alarm)));
        StatusReport cluster = client.send(ClusterCalls.STATUS, StatusReport.class);
        if (cluster.reachableVoters() < cluster.voters()) {
            found.add("only " + cluster.reachableVoters() + " of the cluster's " + cluster.voters()
                    + " voters are reachable");
        }
        return found;
    }

    /** Returns those that can also arise behind the fence. */
    List<String> inEtcd() {
        List<String> found = new ArrayList<>();
        source.alarms().stream()
                .filter(alarm -> !source.isFence(alarm))
                .forEach(alarm -> found.add("etcd has " + describe(alarm)));
        if (!UserCopy.version(source.store()).equals(UserCopy.version(target.store()))) {
            found.add(USERS_DIFFER);
        }
        return found;
    }

    public static String describe(AlarmMember alarm) {
        return "the alarm " + alarm.getAlarm() + " for the member " + Long.toHexString(alarm.getMemberID());
    }

    /** Returns what does not prevent a cut-over, but may hurt after it. */
    List<String> risks() {
        List<String> found = new ArrayList<>(warnings(target.usableStatus()));
        StatusReport cluster = client.send(ClusterCalls.STATUS, StatusReport.class);
        if (cluster.voters() == 1) {
            found.add("the cluster has a single voter, so it survives no failure. Add members first");
        }
        return found;
    }

    public static List<String> warnings(FollowStatus status) {
        Stage stage = Stage.of(status);
        if (stage.isLive()) {
            return afterwards(stage);
        }
        List<String> found = new ArrayList<>();
        Duration history = Duration.ofMillis(status.getHistoryMillis());
        if (status.getCompactRevision() > 1 && history.compareTo(WANTED_HISTORY) < 0) {
            found.add("the history is known to reach back only " + Times.span(history)
                    + ". With less than 30m, idle watchers may have to list again after the cut-over");
        }
        return found;
    }

    /** Describes the writes that etcd has accepted, and that would fail after a cut-over. */
    static List<String> ofLimits(FollowStatus status) {
        List<String> found = new ArrayList<>();
        if (status.getMostPuts() > status.getMaxTxnOps()) {
            found.add("etcd has accepted a transaction with " + status.getMostPuts() + " puts, but max-txn-ops is "
                    + status.getMaxTxnOps() + ". Raise it on all nodes");
        }
        if (status.getMostPutBytes() > status.getMaxWriteBytes()) {
            found.add("etcd has accepted a write of " + status.getMostPutBytes() + " bytes, but max-request-bytes is "
                    + status.getMaxWriteBytes() + ". Raise it on all nodes");
        }
        return found;
    }

    /** Returns what is left to do in a live cluster. */
    public static List<String> afterwards(Stage live) {
        List<String> found = new ArrayList<>();
        if (live.disarmed()) {
            found.add(Promotion.disarmed(live));
        }
        if (live.holdsLeases()) {
            found.add(
                    "the cut-over is not complete, so no copied lease expires."
                            + " Unless a running command is completing it, stop etcd for good, and run 'paxoskv follow complete'");
        }
        return found;
    }

    public static String unfinished(Stage sealed) {
        if (sealed.disarmed()) {
            return Promotion.disarmed(sealed) + ". " + Promotion.GO_BACK;
        }
        return "attempt " + sealed.attempt()
                + " is unfinished, so etcd may reject writes. Unless 'paxoskv follow cutover'"
                + " still runs, repeat it, or run 'paxoskv follow abort'";
    }

    /** Returns the obstacles that the cluster knows from its stage and the reports of followers. */
    public static List<String> reported(FollowStatus status) {
        Stage stage = Stage.of(status);
        FollowReport report = status.getReport();
        if (!stage.isFollowing()) {
            return stage.isLive() ? List.of() : List.of(unfinished(stage));
        }
        if (!report.getFailure().isEmpty()) {
            return List.of(Target.unusable(report.getFailure()));
        }
        List<String> all = new ArrayList<>(report.getObstaclesList());
        all.addAll(ofLimits(status));
        if (status.getReportAgeMillis() < 0 || status.getReportAgeMillis() > LONGEST_SILENCE.toMillis()) {
            all.add("no follower reports. Start 'paxoskv follow run'");
        } else if (report.getLagMillis() > LONGEST_LAG.toMillis()) {
            all.add("the copy is more than a second behind etcd");
        }
        if (status.getComparisonAgeMillis() < 0) {
            all.add("the follower has not compared the stores yet");
        }
        return List.copyOf(all);
    }
}
