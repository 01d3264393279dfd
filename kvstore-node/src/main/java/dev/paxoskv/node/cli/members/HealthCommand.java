package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.ClusterIds;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Survey;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.members.ClusterInfo;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv health}: checks that each endpoint serves a linearizable read, which requires a quorum. */
@Command(name = "health", description = "Check that each endpoint serves linearizable reads.", footer = """
                The command times a linearizable read of the key 'health', which does not have to exist. Such a read \
                needs a quorum, so the result shows whether the cluster serves clients. The command asks all \
                endpoints at the same time, and waits up to --timeout for each.

                It exits with 5 if a read fails. It also exits with 5 if the endpoints belong to different clusters, \
                and then prints each cluster id with its endpoints.

                Examples:
                  paxoskv health
                  paxoskv health --cluster --timeout 2   # all members
                """)
public final class HealthCommand extends ClientCommand {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    @Option(names = "--cluster", description = "Check all members of the cluster, at their announced HTTP addresses.")
    private boolean wholeCluster;

    @Mixin
    private Output output = new Output();

    public HealthCommand(Console console) {
        super(console);
    }

    /** The result of one check; {@code error} is empty if the endpoint is healthy, and {@code clusterId} if it is unknown. */
    private record Health(URI endpoint, long millis, String error, String clusterId) {
        boolean isHealthy() {
            return error.isEmpty();
        }
    }

    @Override
    public Integer call() {
        ClusterIds clusters = new ClusterIds();
        List<URI> nodes = wholeCluster ? members(clusters) : endpoints.addresses();
        boolean compares = wholeCluster || nodes.size() > 1;
        List<Health> all = endpoints.askEach(nodes, node -> check(node, compares));
        all.forEach(health -> clusters.add(health.endpoint(), health.clusterId()));
        output.print(console, table(all), () -> json(all));
        boolean split = clusters.reportDifference(console);
        return !split && all.stream().allMatch(Health::isHealthy) ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    /** A node that is not ready may list former members, so it counts only if no endpoint is ready. */
    private List<URI> members(ClusterIds clusters) {
        Map<URI, ClusterInfo> answers = Survey.of(endpoints, node -> ClusterInfo.of(node.send(ClusterCalls.VIEW)))
                .answers();
        answers.forEach((endpoint, info) -> clusters.add(endpoint, info.node().clusterId()));
        boolean anyReady =
                answers.values().stream().anyMatch(info -> info.node().ready());
        List<URI> members = answers.values().stream()
                .filter(info -> info.node().ready() || !anyReady)
                .flatMap(info -> info.members().stream())
                .filter(member -> !member.httpAddress().isEmpty())
                .map(member -> endpoints.member(member.httpAddress()))
                .distinct()
                .toList();
        return members.isEmpty() ? endpoints.addresses() : members;
    }

    private Health check(URI endpoint, boolean compares) {
        long start = System.nanoTime();
        try {
            Answer answer =
                    endpoints.ask(endpoint, KeyCalls.inPath(Bytes.of("health")).get());
            return new Health(endpoint, millisSince(start), errorOf(answer), compares ? clusterOf(endpoint) : "");
        } catch (IOException e) {
            return new Health(endpoint, millisSince(start), Causes.of(e), "");
        } catch (CommandFailure | PaxosKvException e) {
            return new Health(endpoint, millisSince(start), String.valueOf(e.getMessage()), "");
        }
    }

    private static long millisSince(long start) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private static String errorOf(Answer answer) {
        boolean missing =
                answer.status() == NOT_FOUND && !answer.header("X-KV-Revision").isEmpty();
        // the node has checked the permissions at the revision of the read, so it has a quorum
        boolean forbidden = answer.status() == FORBIDDEN && answer.isProblem();
        return answer.isSuccess() || missing || forbidden
                ? ""
                : Problem.of(answer).summary();
    }

    private String clusterOf(URI endpoint) {
        try (RestClient node = endpoints.connect(endpoint)) {
            return ClusterInfo.of(node.send(ClusterCalls.VIEW)).node().clusterId();
        } catch (CommandFailure | PaxosKvException unanswered) {
            return ""; // a proxy may pass on only the routes of keys
        }
    }

    private static TextTable table(List<Health> all) {
        TextTable table = new TextTable("ENDPOINT", "HEALTHY", "TOOK", "ERROR");
        for (Health health : all) {
            table.add(
                    health.endpoint().toString(),
                    health.isHealthy() ? "yes" : "no",
                    health.millis() + " ms",
                    health.isHealthy() ? "-" : health.error());
        }
        return table;
    }

    private static ArrayNode json(List<Health> all) {
        ArrayNode array = OutputJson.object().arrayNode();
        for (Health health : all) {
            var json = array.addObject()
                    .put("endpoint", health.endpoint().toString())
                    .put("healthy", health.isHealthy())
                    .put("milliseconds", health.millis());
            if (!health.isHealthy()) {
                json.put("error", health.error());
            }
        }
        return array;
    }
}
