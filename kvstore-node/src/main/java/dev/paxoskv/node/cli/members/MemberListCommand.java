package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.PlacementReport;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.tools.members.ClusterInfo;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv member list}: prints the members and their progress as the leader sees it. */
@Command(name = "list", description = "List the members, as the leader sees them.", footer = """
                CONNECTED shows whether the leader has heard from the member within an election timeout. LAG is the \
                number of log entries that the leader has committed, but that the member does not know to be \
                committed yet. A dash means that the command could not reach the leader at its announced HTTP address.

                Examples:
                  paxoskv member list
                  paxoskv member list -o wide             # with all addresses
                """)
public final class MemberListCommand extends ClientCommand {
    @Mixin
    private Output output = new Output();

    MemberListCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        List<Answer> answers = new ArrayList<>();
        try (RestClient client = endpoints.connect().observed(answers::add)) {
            ClusterInfo cluster = new Leadership(client, endpoints).view();
            PlacementReport placements =
                    PlacementReport.ask(endpoints, answers.getLast().endpoint());
            output.print(console, placements.addTo(table(cluster)), () -> json(cluster, placements));
            if (output.isText()) {
                console.out().println(summary(cluster));
            }
        }
        return ExitCode.OK;
    }

    private static TextTable table(ClusterInfo cluster) {
        TextTable table = new TextTable("NAME", "MEMBER", "ROLE", "LEADER", "CONNECTED", "LAG", "PEER", "HTTP", "GRPC")
                .onlyWide("PEER", "GRPC");
        for (MemberInfo member : cluster.members()) {
            String id = member.memberId();
            boolean leads = id.equals(cluster.leader());
            MemberInfo.Progress progress = member.progress();
            table.add(
                    member.httpAddress().isEmpty() ? "(unstarted)" : member.name(),
                    id,
                    member.role(),
                    leads ? "yes" : "no",
                    progress == null ? "-" : progress.connected() ? "yes" : "no",
                    progress == null ? "-" : Long.toString(progress.lag()),
                    member.peerAddress(),
                    member.httpAddress(),
                    member.grpcAddress());
        }
        return table;
    }

    private static String summary(ClusterInfo cluster) {
        return "epoch " + cluster.epoch() + (cluster.committed() ? ", committed" : ", pending")
                + ", feature level "
                + cluster.node().featureLevel();
    }

    /** The output has these parts of the answer, and the placements. */
    private static ObjectNode json(ClusterInfo cluster, PlacementReport placements) {
        ObjectNode json = OutputJson.object();
        for (String field : new String[] {
            "cluster_id", "config_epoch", "config_committed", "feature_level", "leader", "members", "removed"
        }) {
            if (cluster.json().has(field)) {
                json.set(field, cluster.json().get(field));
            }
        }
        json.path("members")
                .forEach(member -> placements.addTo(
                        (ObjectNode) member, member.path("member_id").asText()));
        return json;
    }
}
