package dev.paxoskv.node.cli.follow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.input.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv follow status}: what the followers have reported to the cluster. */
@Command(
        name = "status",
        description = "Show the state, the lag, the last comparison, and what prevents a cut-over.",
        footer = {"", "The exit code is 1 if there is an obstacle.", "", "Example:", "  paxoskv follow status -o json"})
final class FollowStatusCommand extends TargetCommand {
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);

    @Mixin
    private Output output = new Output();

    FollowStatusCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        FollowStatus status = target.status();
        output.print(console, lines(status), () -> json(status));
        return obstacles(status).isEmpty() ? ExitCode.OK : ExitCode.ERROR;
    }

    static String unfinished(Stage sealed) {
        return "attempt " + sealed.attempt()
                + " is unfinished, so etcd may reject writes. Unless 'paxoskv follow cutover'"
                + " still runs, repeat it, or run 'paxoskv follow abort'";
    }

    private static List<String> obstacles(FollowStatus status) {
        Stage stage = Stage.of(status);
        FollowReport report = status.getReport();
        if (!stage.isFollowing()) {
            return stage.isLive() ? List.of() : List.of(unfinished(stage));
        }
        if (!report.getFailure().isEmpty()) {
            return List.of(Target.unusable(report.getFailure()));
        }
        List<String> all = new ArrayList<>(report.getObstaclesList());
        if (status.getReportAgeMillis() < 0 || status.getReportAgeMillis() > LONGEST_SILENCE.toMillis()) {
            all.add("no follower reports. Start 'paxoskv follow run'");
        } else if (report.getLagMillis() > Obstacles.LONGEST_LAG.toMillis()) {
            all.add("the copy is more than a second behind etcd");
        }
        if (status.getComparisonAgeMillis() < 0) {
            all.add("the follower has not compared the stores yet");
        }
        return all;
    }

    private static List<String> lines(FollowStatus status) {
        FollowReport report = status.getReport();
        List<String> lines = new ArrayList<>();
        lines.add("state:       " + state(status));
        lines.add("revision:    " + status.getRevision());
        if (status.getFinalRevision() != 0) {
            lines.add("etcd:        fenced at revision " + status.getFinalRevision());
        } else if (status.getReportAgeMillis() >= 0) {
            lines.add("etcd:        revision " + report.getSourceRevision() + ago(status.getReportAgeMillis()));
            lines.add("lag:         " + report.getLagMillis() + " ms");
        }
        if (status.getComparisonAgeMillis() >= 0) {
            lines.add("comparison:  equal at revision " + report.getComparedRevision()
                    + ago(status.getComparisonAgeMillis()));
        }
        obstacles(status).forEach(obstacle -> lines.add("obstacle:    " + obstacle));
        Obstacles.warnings(status).forEach(warning -> lines.add("warning:     " + warning));
        return lines;
    }

    private static String state(FollowStatus status) {
        return status.getPhase().name().toLowerCase(Locale.ROOT);
    }

    private static String ago(long millis) {
        return ", " + Times.span(Duration.ofMillis(millis)) + " ago";
    }

    private static ObjectNode json(FollowStatus status) {
        FollowReport report = status.getReport();
        ObjectNode json = OutputJson.object()
                .put("state", state(status))
                .put("attempt", status.getAttempt())
                .put("revision", status.getRevision())
                .put("final_revision", status.getFinalRevision())
                .put("history_millis", status.getHistoryMillis());
        if (status.getReportAgeMillis() >= 0) {
            json.put("source_cluster_id", HexFormat.of().toHexDigits(status.getSourceClusterId()))
                    .put("source_revision", report.getSourceRevision())
                    .put("lag_millis", report.getLagMillis())
                    .put("report_age_millis", status.getReportAgeMillis());
        }
        if (status.getComparisonAgeMillis() >= 0) {
            json.put("compared_revision", report.getComparedRevision())
                    .put("comparison_age_millis", status.getComparisonAgeMillis());
        }
        obstacles(status).forEach(json.putArray("obstacles")::add);
        Obstacles.warnings(status).forEach(json.putArray("warnings")::add);
        return json;
    }
}
