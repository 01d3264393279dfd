package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.console.TextTable;
import dev.paxoskv.node.cli.usage.Quantities;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv class}: the commands for classes of requests. */
@Command(
        name = "class",
        description = "Give the requests of users, roles or prefixes a weight and rate limits.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Example:", "  paxoskv class set batch --prefix jobs/ --weight 1", "  paxoskv class list"})
public final class ClassCommand {
    private static final String CLASSES = "/api/v1/admin/classes";

    private final Console console;
    private final AuthClient client;

    enum Preset {
        KUBERNETES
    }

    /** The options that describe a class. {@code --user} is the login of every command. */
    static final class Rule {
        @Option(names = "--for-user", paramLabel = "NAME", description = "Match this user. Repeat it for more users.")
        private List<String> users = new ArrayList<>();

        @Option(
                names = "--for-role",
                paramLabel = "NAME",
                description = "Match the users with this role. Repeat it for more roles.")
        private List<String> roles = new ArrayList<>();

        @Option(
                names = "--prefix",
                paramLabel = "TEXT",
                description = "Match only keys that start with this text. Repeat it for more prefixes.")
        private List<String> prefixes = new ArrayList<>();

        @Option(
                names = "--weight",
                paramLabel = "N",
                description = "The share under overload, from 1 to 1000 (default: 10, like a client without a class).")
        private @Nullable Integer weight;

        @Option(names = "--max-requests-per-second", paramLabel = "N", description = "The limit on each node.")
        private long maxRequests;

        @Option(
                names = "--max-bytes-per-second",
                paramLabel = "SIZE",
                converter = Quantities.Bytes.class,
                description = "The limit on each node, such as 10MB.")
        private long maxBytes;

        ObjectNode json() {
            ObjectNode json =
                    Json.object().put("max_requests_per_second", maxRequests).put("max_bytes_per_second", maxBytes);
            users.forEach(json.putArray("users")::add);
            roles.forEach(json.putArray("roles")::add);
            prefixes.forEach(json.putArray("prefixes")::add);
            return weight == null ? json : json.put("weight", weight);
        }
    }

    public ClassCommand(Console console) {
        this.console = console;
        client = new AuthClient(console);
    }

    @Command(
            name = "set",
            description = "Create a class, or replace all settings of the class with this name.",
            footer = {"", "Example:", "  paxoskv class set batch --for-role jobs --weight 1 --max-bytes-per-second 10MB"
            })
    int set(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name, @Mixin Rule rule) {
        return client.change(endpoints, "PUT", path(name), rule.json(), "set the class " + name);
    }

    @Command(
            name = "preset",
            description = "Set the classes for a known application.",
            footer = {"", "Example:", "  paxoskv class preset kubernetes"})
    int preset(
            @Mixin EndpointOptions endpoints,
            @Parameters(
                            paramLabel = "APPLICATION",
                            description = "kubernetes: serve leases before other resources, and events last.")
                    Preset preset,
            @Option(
                            names = "--prefix",
                            paramLabel = "TEXT",
                            defaultValue = "/registry",
                            description = "The etcd prefix of the API server (default: /registry).")
                    String prefix) {
        return switch (preset) {
            case KUBERNETES -> {
                // the API server adds these slashes too
                String root = ("/" + prefix + "/").replaceAll("/+", "/");
                set(endpoints, "kubernetes-leases", weighted(100, root + "leases/", root + "masterleases/"));
                yield set(endpoints, "kubernetes-events", weighted(1, root + "events/"));
            }
        };
    }

    private static Rule weighted(int weight, String... prefixes) {
        Rule rule = new Rule();
        rule.weight = weight;
        rule.prefixes = List.of(prefixes);
        return rule;
    }

    @Command(
            name = "remove",
            description = "Remove a class.",
            footer = {"", "Example:", "  paxoskv class remove batch"})
    int remove(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        return client.change(endpoints, "DELETE", path(name), "removed the class " + name);
    }

    private static String path(String name) {
        if (name.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the name of a class must not be empty");
        }
        return CLASSES + "/" + RestPaths.escape(name);
    }

    @Command(
            name = "list",
            description = "List all classes.",
            footer = {"", "Example:", "  paxoskv class list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        JsonNode answer = AuthClient.read(endpoints, CLASSES);
        TextTable table =
                new TextTable("NAME", "WEIGHT", "MAX-REQUESTS/S", "MAX-BYTES/S", "USERS", "ROLES", "PREFIXES");
        for (JsonNode rule : answer.path("classes")) {
            table.add(
                    rule.path("name").asText(),
                    rule.path("weight").asText(),
                    QuotaCommand.limit(rule, "max_requests_per_second"),
                    QuotaCommand.limit(rule, "max_bytes_per_second"),
                    OneLine.ofAll(rule, "users"),
                    OneLine.ofAll(rule, "roles"),
                    OneLine.ofAll(rule, "prefixes"));
        }
        output.print(console, table, () -> answer);
        return ExitCode.OK;
    }
}
