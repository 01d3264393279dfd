package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.Answer;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.Problem;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.Causes;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.console.TextTable;
import java.io.IOException;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv status}: prints the status of all endpoints, which it asks in parallel. */
@Command(
        name = "status",
        description = "Show endpoint status. Exit code 5 if an endpoint does not respond or is not ready.",
        footer = {
            "",
            "Examples:",
            "  paxoskv status",
            "  paxoskv status --cluster -o wide        # all members, all columns"
        })
public final class StatusCommand extends ClientCommand {
    @Option(
            names = "--cluster",
            description = "Ask all members that the endpoints know, at their announced HTTP addresses.")
    private boolean wholeCluster;

    @Mixin
    private Output output = new Output();

    public StatusCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        List<EndpointStatus> all = ask(endpoints.addresses());
        if (wholeCluster) {
            all = ask(memberAddresses(all)).stream()
                    .sorted(Comparator.comparing(EndpointStatus::name))
                    .toList();
        }
        List<EndpointStatus> shown = all;
        output.print(console, table(shown), () -> array(shown));
        if (output.isText()) {
            shown.forEach(this::explainIfNotReady);
            warnOfOpenAccess(shown);
        }
        return all.stream().allMatch(EndpointStatus::isReady) ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private void explainIfNotReady(EndpointStatus status) {
        String detail = status.cluster().path("detail").asText();
        if (!status.isReady() && !detail.isEmpty()) {
            console.err().println(status.endpoint() + " is not ready: " + detail);
        }
    }

    private void warnOfOpenAccess(List<EndpointStatus> all) {
        List<String> open = all.stream()
                .filter(status -> status.cluster().path("open_access").asBoolean())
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
            Answer answer = endpoints.ask(address, RestPaths.CLUSTER);
            if (answer.isSuccess()) {
                return new EndpointStatus(address, Json.objectOf(answer), "");
            }
            return EndpointStatus.failed(address, Problem.of(answer).summary());
        } catch (java.net.ConnectException e) {
            return EndpointStatus.failed(address, "cannot connect; check that the node is running");
        } catch (IOException e) {
            return EndpointStatus.failed(address, Causes.of(e));
        } catch (CommandFailure e) {
            return EndpointStatus.failed(address, String.valueOf(e.getMessage()));
        }
    }

    private List<URI> memberAddresses(List<EndpointStatus> answers) {
        Set<URI> addresses = new LinkedHashSet<>();
        for (EndpointStatus answer : answers) {
            for (JsonNode member : answer.cluster().path("members")) {
                addresses.add(endpoints.member(member.path("http_address").asText()));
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
        long newest = all.stream().mapToLong(EndpointStatus::commitIndex).max().orElse(0);
        for (EndpointStatus status : all) {
            if (status.error().isEmpty()) {
                table.add(status.cells(newest));
            } else {
                table.add(status.endpoint().toString(), status.error());
            }
        }
        return table;
    }

    private static ArrayNode array(List<EndpointStatus> all) {
        ArrayNode array = Json.object().arrayNode();
        all.forEach(status -> array.add(status.toJson()));
        return array;
    }

    /** The response of one endpoint, or the reason why there is none; {@code cluster} is an empty object then. */
    record EndpointStatus(URI endpoint, JsonNode cluster, String error) {
        static EndpointStatus failed(URI endpoint, String error) {
            return new EndpointStatus(endpoint, Json.object(), error);
        }

        String name() {
            return cluster.path("name").asText();
        }

        boolean isReady() {
            return cluster.path("ready").asBoolean();
        }

        long commitIndex() {
            return cluster.path("commit_index").asLong();
        }

        /** The number of log entries that the endpoint lags behind the highest commit index of all endpoints. */
        private String lag(long newest) {
            return cluster.has("applied_index")
                    ? Long.toString(newest - cluster.path("applied_index").asLong())
                    : "-";
        }

        /** To the protocol, learners are followers; users need to see the difference. */
        private String role() {
            for (JsonNode member : cluster.path("members")) {
                boolean self = member.path("member_id").equals(cluster.path("member_id"));
                if (self && member.path("role").asText().equals("learner")) {
                    return "learner";
                }
            }
            return cluster.path("role").asText("-");
        }

        private String configuration() {
            JsonNode committed = cluster.path("config_committed");
            return committed.isMissingNode() ? "-" : committed.asBoolean() ? "committed" : "pending";
        }

        String[] cells(long newest) {
            Function<String, String> text = pointer -> {
                String value = cluster.at(pointer).asText();
                return value.isEmpty() ? "-" : value;
            };
            return new String[] {
                endpoint.toString(),
                text.apply("/name"),
                text.apply("/member_id"),
                role(),
                text.apply("/leader/name"),
                text.apply("/ballot/round"),
                text.apply("/commit_index"),
                text.apply("/applied_index"),
                lag(newest),
                text.apply("/revision"),
                text.apply("/config_epoch"),
                configuration(),
                text.apply("/feature_level"),
                text.apply("/space/state"),
                isReady() ? "yes" : "no",
                text.apply("/version")
            };
        }

        ObjectNode toJson() {
            ObjectNode json = Json.object();
            json.put("endpoint", endpoint.toString());
            if (error.isEmpty()) {
                json.set("cluster", cluster);
            } else {
                json.put("error", error);
            }
            return json;
        }
    }
}
