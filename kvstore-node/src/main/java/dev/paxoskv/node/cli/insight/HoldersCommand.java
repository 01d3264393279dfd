package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.console.TextTable;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv holders}: lists locks, the queue of one, or leases. */
@Command(
        name = "holders",
        description = "List locks and elections, the owner and waiters of one, or leases with their times.",
        footer = {
            "",
            "Examples:",
            "  paxoskv holders",
            "  paxoskv holders backup                  # the owner first",
            "  paxoskv holders --leases"
        })
public final class HoldersCommand extends ClientCommand {
    private static final String MOST = "?limit=1000";

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Show the queue of this lock or election.")
    private @Nullable String name;

    @Option(names = "--leases", description = "List leases instead of locks.")
    private boolean leases;

    @Mixin
    private Output output = new Output();

    public HoldersCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (name != null && (leases || name.isEmpty())) {
            throw new CommandFailure(ExitCode.USAGE, "give either the name of a lock or --leases");
        }
        if (name != null) {
            print(RestPaths.ofLock(name) + "/queue", "queue", "lease", "remaining", "revision", "key", "value");
        } else if (leases) {
            print("/api/v1/usage/leases", "leases", "id", "ttl", "remaining", "keys", "key");
        } else {
            print("/api/v1/locks", "locks", "name", "contenders");
        }
        return ExitCode.OK;
    }

    private void print(String path, String list, String... fields) {
        try (RestClient client = endpoints.connect()) {
            JsonNode answer = Json.objectOf(client.read(path + MOST));
            TextTable table = new TextTable(Stream.of(fields)
                    .map(field -> field.toUpperCase(Locale.ROOT))
                    .toArray(String[]::new));
            answer.path(list)
                    .forEach(row -> table.add(Stream.of(fields)
                            .map(field -> Cells.text(row, field))
                            .toArray(String[]::new)));
            output.print(console, table, () -> answer);
            if (answer.path("more").asBoolean()
                    || answer.path("count").asInt() > answer.path(list).size()) {
                console.err().println("warning: there are too many to show all");
            }
        }
    }
}
