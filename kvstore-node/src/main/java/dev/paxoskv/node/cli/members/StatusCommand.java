package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.wire.StatusReport;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.ClusterIds;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.PlacementReport;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.tools.members.ClusterInfo;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv status}: prints the status of all endpoints, which it asks in parallel. */
@Command(name = "status", description = "Show the status of each endpoint.", footer = """
                The command asks all endpoints at the same time, and waits up to --timeout for each. It prints one \
                line per node, with the reason if the node does not answer. The columns are fields of the REST route \
                '/api/v1/cluster':

                - LAG is the number of committed log entries that the node has not applied yet.
                - CONFIG (with -o wide) is 'pending' during a membership change.
                - LEVEL (with -o wide) is the feature level.

                After the table, it says how far back undo reaches at one ready endpoint. In JSON, that endpoint has \
                the field 'undo'.

                The command exits with 5 if an endpoint does not answer or is not ready. It also exits with 5 if the \
                endpoints belong to different clusters, and then prints each cluster id with its endpoints.

                Examples:
                  paxoskv status
                  paxoskv status --cluster -o wide        # all members, all columns
                  paxoskv status --certificates           # during the rotation of a CA
                """)
public final class StatusCommand extends ClientCommand {
    @Option(
            names = "--cluster",
            description = "Ask all members that the endpoints know, at their announced HTTP addresses.")
    private boolean wholeCluster;

    @Option(
            names = "--certificates",
            description = "List the certificate and the CAs that each member has loaded, in place of the status.")
    private boolean certificates;

    @Mixin
    private Output output = new Output();

    public StatusCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        List<EndpointStatus> all = ask(endpoints.addresses());
        if (certificates) {
            return listCertificates(all);
        }
        ClusterIds clusters = new ClusterIds();
        all.forEach(status -> clusters.add(status.endpoint(), status.cluster().clusterId()));
        if (wholeCluster) {
            all = ask(memberAddresses(all)).stream()
                    .sorted(Comparator.comparing(EndpointStatus::name))
                    .toList();
            all.forEach(
                    status -> clusters.add(status.endpoint(), status.cluster().clusterId()));
        }
        List<EndpointStatus> shown = all;
        Optional<EndpointStatus> asked = shown.stream()
                .filter(status -> status.error().isEmpty())
                .max(Comparator.comparing(EndpointStatus::isReady));
        Optional<StatusReport> report = asked.flatMap(status -> PlacementReport.statusAt(endpoints, status.endpoint()));
        PlacementReport placements = report.map(PlacementReport::of).orElse(PlacementReport.NONE);
        Optional<StatusReport.Undo> undo = report.map(StatusReport::undo);
        String cluster = asked.map(status -> status.cluster().clusterId()).orElse("");
        output.print(console, placements.addTo(table(shown)), () -> {
            ArrayNode json = array(shown, cluster, placements);
            undo.ifPresent(reach -> ((ObjectNode) json.get(shown.indexOf(asked.orElseThrow())))
                    .set("undo", Wire.tree(Wire.write(reach))));
            return json;
        });
        if (output.isText()) {
            console.out().flush();
            undo.ifPresent(this::explainReach);
            report.flatMap(known -> new CertificateReport(known.members()).firstExpiry())
                    .ifPresent(time -> console.err()
                            .println("the loaded certificates are valid until " + time
                                    + " or later; --certificates lists them"));
            shown.forEach(this::explainIfNotReady);
            warnOfOpenAccess(shown);
            placements
                    .warnings()
                    .forEach(each ->
                            console.err().println("warning: " + OneLine.of(each.problem() + " " + each.action())));
        }
        boolean split = clusters.reportDifference(console);
        return !split && all.stream().allMatch(EndpointStatus::isReady) ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private int listCertificates(List<EndpointStatus> answers) {
        URI node = answers.stream()
                .filter(status -> status.error().isEmpty())
                .max(Comparator.comparing(EndpointStatus::isReady))
                .orElseThrow(() -> noMembers(answers))
                .endpoint();
        CertificateReport report = new CertificateReport(PlacementReport.statusAt(endpoints, node)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.UNAVAILABLE,
                        node + " did not return the status of its members; paxoskv diagnose shows why"))
                .members());
        output.print(console, report.table(output.isWide()), report::json);
        return report.isComplete() ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private void explainReach(StatusReport.Undo undo) {
        Instant time = undo.oldestTime();
        console.err()
                .println("undo reaches back to revision " + undo.oldestRevision()
                        + (time == null ? "" : " and " + Times.withAge(time.toEpochMilli())) + ": "
                        + Visible.line(undo.reason()));
    }

    private void explainIfNotReady(EndpointStatus status) {
        String detail = status.cluster().detail();
        if (!status.isReady() && !detail.isEmpty()) {
            console.err().println(status.endpoint() + " is not ready: " + detail);
        }
    }

    private void warnOfOpenAccess(List<EndpointStatus> all) {
        List<String> open = all.stream()
                .filter(status -> status.cluster().openAccess())
                .map(EndpointStatus::name)
                .distinct()
                .toList();
        if (!open.isEmpty()) {
            console.err()
                    .println("warning: other machines can read and change all data without authentication at "
                            + String.join(", ", open) + ": enable authentication, or use TLS with --client-cert-auth");
        }
    }

    private List<EndpointStatus> ask(List<URI> addresses) {
        return endpoints.askEach(addresses, this::askOne);
    }

    private EndpointStatus askOne(URI address) {
        try {
            Answer answer = endpoints.ask(address, ClusterCalls.VIEW);
            if (answer.isSuccess()) {
                return new EndpointStatus(address, ClusterInfo.of(answer), "");
            }
            return EndpointStatus.failed(address, Problem.of(answer).summary());
        } catch (java.net.ConnectException e) {
            return EndpointStatus.failed(address, "cannot connect; check that the node is running");
        } catch (IOException e) {
            return EndpointStatus.failed(address, Causes.of(e));
        } catch (CommandFailure | PaxosKvException e) {
            return EndpointStatus.failed(address, String.valueOf(e.getMessage()));
        }
    }

    private List<URI> memberAddresses(List<EndpointStatus> answers) {
        Set<URI> addresses = new LinkedHashSet<>();
        for (EndpointStatus answer : answers) {
            for (MemberInfo member : answer.info().members()) {
                if (!member.httpAddress().isEmpty()) { // it has started
                    addresses.add(endpoints.member(member.httpAddress()));
                }
            }
        }
        if (addresses.isEmpty()) {
            throw noMembers(answers);
        }
        return List.copyOf(addresses);
    }

    private static CommandFailure noMembers(List<EndpointStatus> answers) {
        StringBuilder message = new StringBuilder("no endpoint returned the members of its cluster");
        for (EndpointStatus answer : answers) {
            String reason = answer.error().isEmpty() ? "the node is not in a cluster yet" : answer.error();
            message.append("\n  ").append(answer.endpoint()).append(": ").append(reason);
        }
        return new CommandFailure(ExitCode.UNAVAILABLE, message.toString());
    }

    private static TextTable table(List<EndpointStatus> all) {
        TextTable table = new TextTable(
                        "ENDPOINT",
                        "NODE",
                        "MEMBER",
                        "ROLE",
                        "LEADER",
                        "BALLOT",
                        "COMMITTED",
                        "APPLIED",
                        "LAG",
                        "REVISION",
                        "EPOCH",
                        "CONFIG",
                        "LEVEL",
                        "SPACE",
                        "READY",
                        "VERSION")
                .onlyWide("MEMBER", "BALLOT", "COMMITTED", "APPLIED", "EPOCH", "CONFIG", "LEVEL");
        Map<String, Long> newest = all.stream()
                .collect(Collectors.toMap(
                        status -> status.cluster().clusterId(), EndpointStatus::commitIndex, Math::max));
        for (EndpointStatus status : all) {
            if (status.error().isEmpty()) {
                table.add(status.cells(newest.getOrDefault(status.cluster().clusterId(), 0L)));
            } else {
                table.add(status.endpoint().toString(), status.error());
            }
        }
        return table;
    }

    private static ArrayNode array(List<EndpointStatus> all, String cluster, PlacementReport placements) {
        ArrayNode array = OutputJson.object().arrayNode();
        all.forEach(status -> array.add(
                status.toJson(status.cluster().clusterId().equals(cluster) ? placements : PlacementReport.NONE)));
        return array;
    }

    /** The response of one endpoint, or the reason why there is none; {@code info} is empty then. */
    record EndpointStatus(URI endpoint, ClusterInfo info, String error) {
        static EndpointStatus failed(URI endpoint, String error) {
            ObjectNode empty = OutputJson.object();
            return new EndpointStatus(endpoint, new ClusterInfo(Wire.read(empty, Cluster.class), empty), error);
        }

        Cluster cluster() {
            return info.node();
        }

        String name() {
            return cluster().name();
        }

        boolean isReady() {
            return cluster().ready();
        }

        long commitIndex() {
            return cluster().commitIndex();
        }

        /** To the protocol, learners are followers; users need to see the difference. */
        private String role() {
            boolean learns = info.member(cluster().memberId())
                    .filter(self -> self.role().equals("learner"))
                    .isPresent();
            return learns ? "learner" : cluster().role();
        }

        /** An answer that names no member has no figures either. */
        private String figure(Object value) {
            return cluster().memberId().isEmpty() ? "" : value.toString();
        }

        /** The lag counts the log entries up to {@code newest}, the highest commit index in its cluster. */
        String[] cells(long newest) {
            Cluster node = cluster();
            return Stream.of(
                            endpoint.toString(),
                            node.name(),
                            node.memberId(),
                            role(),
                            node.leader() == null ? "" : node.leader().name(),
                            figure(node.ballot().round()),
                            figure(node.commitIndex()),
                            figure(node.appliedIndex()),
                            figure(Math.max(0, newest - node.appliedIndex())),
                            figure(node.revision()),
                            figure(info.epoch()),
                            figure(info.committed() ? "committed" : "pending"),
                            figure(node.featureLevel()),
                            node.space() == null ? "" : node.space().state(),
                            isReady() ? "yes" : "no",
                            node.version())
                    .map(cell -> cell.isEmpty() ? "-" : cell)
                    .toArray(String[]::new);
        }

        ObjectNode toJson(PlacementReport placements) {
            ObjectNode json = OutputJson.object();
            json.put("endpoint", endpoint.toString());
            if (error.isEmpty()) {
                json.set("cluster", info.json());
                placements.addTo(json, cluster().memberId());
                placements
                        .warnings()
                        .forEach(each -> json.withArrayProperty("warnings").add(Wire.tree(Wire.write(each))));
            } else {
                json.put("error", error);
            }
            return json;
        }
    }
}
