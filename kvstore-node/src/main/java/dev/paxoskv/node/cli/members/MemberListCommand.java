package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.ClusterInfo;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.console.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv member list}: prints the members and their progress as the leader sees it. */
@Command(
        name = "list",
        description = "List the members, as the leader sees them.",
        footer = {
            "",
            "CONNECTED: whether the leader receives messages from the member. LAG: the number of committed log entries"
                    + " that the member does not have yet. A"
                    + " dash: the command could not reach the leader at its announced HTTP address.",
            "",
            "Examples:",
            "  paxoskv member list",
            "  paxoskv member list -o wide             # with all addresses"
        })
public final class MemberListCommand extends ClientCommand {
    @Mixin
    private Output output = new Output();

    MemberListCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (RestClient client = endpoints.connect()) {
            ClusterInfo cluster = new Leadership(client, endpoints).view();
            output.print(console, table(cluster), () -> json(cluster));
            if (output.isText()) {
                console.out().println(summary(cluster));
            }
        }
        return ExitCode.OK;
    }

    private static TextTable table(ClusterInfo cluster) {
        TextTable table = new TextTable("NAME", "MEMBER", "ROLE", "LEADER", "CONNECTED", "LAG", "PEER", "HTTP", "GRPC")
                .onlyWide("PEER", "GRPC");
        for (JsonNode member : cluster.json().path("members")) {
            String id = member.path("member_id").asText();
            boolean leads = id.equals(cluster.leader());
            JsonNode progress = member.path("progress");
            table.add(
                    member.path("name").asText(),
                    id,
                    member.path("role").asText(),
                    leads ? "yes" : "no",
                    progress.isMissingNode() ? "-" : progress.path("connected").asBoolean() ? "yes" : "no",
                    progress.path("lag").asText("-"),
                    member.path("peer_address").asText(),
                    member.path("http_address").asText(),
                    member.path("grpc_address").asText());
        }
        return table;
    }

    private static String summary(ClusterInfo cluster) {
        return "epoch " + cluster.epoch() + (cluster.committed() ? ", committed" : ", pending")
                + ", feature level "
                + cluster.json().path("feature_level").asText("-");
    }

    private static ObjectNode json(ClusterInfo cluster) {
        ObjectNode json = Json.object();
        for (String field : new String[] {
            "cluster_id", "config_epoch", "config_committed", "settled", "feature_level", "leader", "members", "removed"
        }) {
            if (cluster.json().has(field)) {
                json.set(field, cluster.json().get(field));
            }
        }
        return json;
    }
}
