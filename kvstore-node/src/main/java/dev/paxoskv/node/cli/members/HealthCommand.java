package dev.paxoskv.node.cli.members;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.common.Causes;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv health}: checks that each endpoint serves a linearizable read, which requires a quorum. */
@Command(
        name = "health",
        description = "Check that every endpoint serves linearizable reads. Exit code 5 if one does not.",
        footer = {
            "",
            "The command reads the key \"health\", which does not have to exist.",
            "",
            "Examples:",
            "  paxoskv health",
            "  paxoskv health --cluster --timeout 2   # all members"
        })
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

    /** The result of one check; {@code error} is empty if the endpoint is healthy. */
    private record Health(URI endpoint, long millis, String error) {
        boolean isHealthy() {
            return error.isEmpty();
        }
    }

    @Override
    public Integer call() {
        List<Health> all = endpoints.askEach(wholeCluster ? endpoints.members() : endpoints.addresses(), this::check);
        output.print(console, table(all), () -> json(all));
        return all.stream().allMatch(Health::isHealthy) ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private Health check(URI endpoint) {
        long start = System.nanoTime();
        String error = errorOf(endpoint);
        return new Health(endpoint, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start), error);
    }

    private String errorOf(URI endpoint) {
        try {
            Answer answer = endpoints.ask(endpoint, Call.get(RestPaths.ofKey("health")));
            boolean missing = answer.status() == NOT_FOUND
                    && !answer.header("X-KV-Revision").isEmpty();
            // the node has checked the permissions at the revision of the read, so it has a quorum
            boolean forbidden = answer.status() == FORBIDDEN && answer.isProblem();
            return answer.isSuccess() || missing || forbidden
                    ? ""
                    : Problem.of(answer).summary();
        } catch (IOException e) {
            return Causes.of(e);
        } catch (CommandFailure | PaxosKvException e) {
            return String.valueOf(e.getMessage());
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
