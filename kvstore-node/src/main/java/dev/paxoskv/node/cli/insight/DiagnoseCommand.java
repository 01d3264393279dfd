package dev.paxoskv.node.cli.insight;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.TimelineReport;
import dev.paxoskv.client.internal.wire.TimelineReport.Deleted;
import dev.paxoskv.client.internal.wire.TimelineReport.Happened;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.PlacementReport;
import dev.paxoskv.node.cli.client.Survey;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.platform.input.Times;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv diagnose}: prints the {@link Diagnosis} of all endpoints, and the recent events. */
@Command(name = "diagnose", description = "Show what is wrong with the cluster, and what to do.", footer = """
                The command needs only one reachable node, and no quorum. It prints the state of each member, the \
                alarms and notices with their remedies, the last ten events, and the last five large deletions with \
                the commands that undo them. The line 'Archive:' says when an archiver last reported, or that no \
                member knows one. The exit code is 5 if there is an alarm, but not for a notice.

                Give the command all endpoints that your clients use. It asks them at the same time, and waits up to \
                --timeout for each. It prefers the report of a member that has a quorum, because a node that is cut \
                off sees even a working cluster as lost. It adds the results of these checks to the report, also \
                with -o json:

                - 'different_clusters' (alarm): the endpoints have different cluster ids. The alarm lists each id \
                with its endpoints.
                - 'endpoint_not_serving' (alarm): an endpoint is cut off, is excluded, or belongs to no cluster. The \
                alarm has the node's own explanation, even if the node is not a member.
                - 'endpoint_failed' (notice): an endpoint does not answer, or rejects the request.

                Examples:
                  paxoskv diagnose
                """)
public final class DiagnoseCommand extends ClientCommand {

    private static final int EVENTS = 10;
    private static final int DELETIONS = 5;

    @Mixin
    private Output output = new Output();

    public DiagnoseCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Diagnosis diagnosis = Diagnosis.of(Survey.of(endpoints, Diagnosis.View::ask));
        StatusReport status = diagnosis.report().value();
        output.print(console, PlacementReport.of(status).addTo(table(status)), diagnosis.report()::json);
        if (output.isText()) {
            console.out().println();
            console.out().println(summary(status));
            space(status).ifPresent(console.out()::println);
            console.out().println(archive(status));
            Stream.concat(status.alarms().stream(), status.notices().stream())
                    .forEach(alarm -> console.out().println(problem(alarm) + "\n  " + Cells.text(alarm.action())));
            printEvents(diagnosis.judge());
        }
        return status.alarms().isEmpty() ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private void printEvents(URI node) {
        List<Happened> events;
        try (RestClient client = endpoints.connect(node)) {
            events = client.send(ClusterCalls.timeline(1), TimelineReport.class).events();
        } catch (CommandFailure | PaxosKvException olderNode) {
            return; // the status is complete without them
        }
        if (!events.isEmpty()) {
            console.out().println("\nRecent events:");
        }
        lines(events).forEach(console.out()::println);
    }

    /** Deletions have their own limit, because the events of one rolling restart would hide them. */
    static List<String> lines(List<Happened> events) {
        List<String> lines = new ArrayList<>();
        int deletions = 0;
        int others = 0;
        for (Happened event : events) {
            if (event.deletion() != null && deletions++ < DELETIONS) {
                lines.add(event(event));
                lines.add("    To undo: paxoskv revert " + undo(event.deletion()));
            } else if (event.deletion() == null && others++ < EVENTS) {
                lines.add(event(event));
            }
        }
        if (deletions > 0) {
            lines.add("After a compaction, revert also needs --archive LOCATION, which is an archive or a snapshot.");
        }
        return lines;
    }

    /** People paste this into a shell, so it names only a prefix that needs no quotes. */
    private static String undo(Deleted deletion) {
        long first = deletion.firstRevision();
        String prefix = deletion.prefix() == null ? "" : deletion.prefix().text();
        boolean isPlain = prefix.matches("[\\w/][\\w/.:-]*");
        return first == deletion.revision()
                ? (isPlain ? "--prefix " + prefix + " " : "") + "--undo " + first
                : "--prefix " + (isPlain ? prefix : "PREFIX") + " --to " + (first - 1) + " --only-deleted";
    }

    private static String event(Happened event) {
        Deleted deletion = event.deletion();
        return "  " + Times.withAge(event.time().toEpochMilli()) + "  "
                + (event.kind().equals("resolved") ? "Resolved: " : "") + Cells.text(event.text())
                + (deletion == null || deletion.prefix() == null ? "" : " Keys: " + Cells.prefix(deletion.prefix()))
                + (deletion == null || deletion.user() == null ? "" : ", user: " + Cells.text(deletion.user()));
    }

    /** What takes the space of the member that uses the most. One whose directory is gone cannot tell. */
    static Optional<String> space(StatusReport status) {
        return status.members().stream()
                .flatMap(member -> Stream.ofNullable(member.status()))
                .map(own -> own.report().space())
                .filter(space -> space.shares() != null && space.usedBytes() > 0)
                .max(Comparator.comparingLong(MemberStatus.Space::usedBytes))
                .map(MemberStatus.Space::shares)
                .map(shares -> "Space: %s current data, %s history, %s log, %s dead"
                        .formatted(
                                Cells.bytes(shares.dataBytes()),
                                Cells.bytes(shares.historyBytes()),
                                Cells.bytes(shares.logBytes()),
                                Cells.bytes(shares.deadBytes())));
    }

    /** No alarm covers an archiver that has never started, because the members cannot know that one should run. */
    static String archive(StatusReport status) {
        return status.members().stream()
                .flatMap(member -> Stream.ofNullable(member.status()))
                .flatMap(own -> Stream.ofNullable(own.report().archiver()))
                .map(MemberStatus.Archiver::seenMillisAgo)
                .min(Comparator.naturalOrder())
                .map(millis -> "Archive: an archiver reported " + millis / 1000 + " s ago")
                .orElse("Archive: no reachable member knows an archiver. If you have set one up, check its log.");
    }

    static String summary(StatusReport status) {
        String leader = status.leader() == null
                ? "no leader"
                : "leader " + Cells.text(status.leader().name());
        return "Cluster %s: %s, %s of %s voters reachable, revision %s"
                .formatted(
                        Cells.text(status.health()),
                        leader,
                        status.reachableVoters(),
                        status.voters(),
                        status.revision());
    }

    static String problem(Alarm alarm) {
        return Cells.text(alarm.severity()) + ": " + Cells.text(alarm.problem());
    }

    private static TextTable table(StatusReport all) {
        TextTable table = new TextTable(
                        "NODE", "MEMBER", "ROLE", "BALLOT", "LAG", "ROUND TRIP", "USED", "READY", "VERSION")
                .onlyWide("MEMBER");
        for (StatusReport.Reported member : all.members()) {
            StatusReport.Own own = member.status();
            if (own == null) {
                table.add(Cells.text(member.name()), Cells.text(member.error()));
            } else {
                MemberStatus status = own.report();
                table.add(
                        Cells.text(member.name()),
                        Cells.text(member.memberId()),
                        member.role().equals("learner") ? "learner" : Cells.text(status.role()),
                        Long.toString(status.ballot().round()),
                        Long.toString(own.lag()),
                        slowestRoundTrip(status),
                        Cells.bytes(status.space().usedBytes()),
                        status.ready() ? "yes" : "no",
                        Cells.text(status.version()));
            }
        }
        return table;
    }

    private static String slowestRoundTrip(MemberStatus status) {
        return status.roundTrips().stream()
                .map(MemberStatus.RoundTrip::millis)
                .max(Comparator.naturalOrder())
                .map(millis -> Cells.number(millis) + " ms")
                .orElse("-");
    }
}
