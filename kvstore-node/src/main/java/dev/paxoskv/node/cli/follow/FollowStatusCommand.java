package dev.paxoskv.node.cli.follow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.FollowStatus;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.follow.Obstacles;
import dev.paxoskv.node.tools.follow.Stage;
import dev.paxoskv.node.tools.follow.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

/** {@code paxoskv follow status}: what the followers have reported to the cluster. */
@Command(
        name = "status",
        description = "Show the state, the lag, the last comparison, and what prevents a cut-over.",
        footer = """
                The command exits with 1 if it shows an obstacle. It does not ask etcd, so only \
                'paxoskv follow cutover --dry-run' makes all checks.

                JSON fields: state, complete, disarmed, attempt, revision, final_revision, history_millis, \
                obstacles, warnings. After the first report of 'paxoskv follow run', there are also \
                'source_cluster_id', 'source_revision', 'lag_millis' and 'report_age_millis'. After the first \
                comparison, there are also 'compared_revision' and 'comparison_age_millis'.

                Examples:
                  paxoskv follow status -o json
                """)
final class FollowStatusCommand extends TargetCommand {
    FollowStatusCommand(Console console) {
        super(console);
    }

    @Override
    int run(Target target) {
        FollowStatus status = target.status();
        output.print(console, lines(status), () -> json(status));
        return Obstacles.reported(status).isEmpty() ? ExitCode.OK : ExitCode.ERROR;
    }

    private static List<String> lines(FollowStatus status) {
        FollowReport report = status.getReport();
        List<String> lines = new ArrayList<>();
        lines.add("state:       " + state(status));
        lines.add("revision:    " + status.getRevision());
        if (status.getFinalRevision() != 0) {
            lines.add("etcd:        " + (status.getDisarmed() ? "disarmed after" : "fenced at") + " revision "
                    + status.getFinalRevision());
            lines.add("cut-over:    " + (isComplete(status) ? "complete" : "not complete"));
        } else if (status.getReportAgeMillis() >= 0) {
            lines.add("etcd:        revision " + report.getSourceRevision() + ago(status.getReportAgeMillis())
                    + " (the follower's last report)");
            lines.add("lag:         " + report.getLagMillis() + " ms");
        }
        if (status.getComparisonAgeMillis() >= 0) {
            lines.add("comparison:  equal at revision " + report.getComparedRevision()
                    + ago(status.getComparisonAgeMillis()) + " (by the follower)");
        }
        Obstacles.reported(status).forEach(obstacle -> lines.add("obstacle:    " + obstacle));
        Obstacles.warnings(status).forEach(warning -> lines.add("warning:     " + warning));
        return lines;
    }

    private static String state(FollowStatus status) {
        return status.getPhase().name().toLowerCase(Locale.ROOT);
    }

    private static boolean isComplete(FollowStatus status) {
        return Stage.of(status).isLive() && !status.getHoldsLeases();
    }

    private static String ago(long millis) {
        return ", " + Times.span(Duration.ofMillis(millis)) + " ago";
    }

    private static ObjectNode json(FollowStatus status) {
        FollowReport report = status.getReport();
        ObjectNode json = OutputJson.object()
                .put("state", state(status))
                .put("complete", isComplete(status))
                .put("disarmed", status.getDisarmed())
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
        Obstacles.reported(status).forEach(json.putArray("obstacles")::add);
        Obstacles.warnings(status).forEach(json.putArray("warnings")::add);
        return json;
    }
}
