package dev.paxoskv.node.cli.users;

import static dev.paxoskv.node.cli.users.AdminCalls.subject;

import dev.paxoskv.client.internal.http.StoreCalls;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.cli.usage.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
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
        footer = """
                The JSON of a change has the fields 'class' and 'revision'.

                Examples:
                  paxoskv class set batch --prefix jobs/ --weight 1
                  paxoskv class list
                """)
public final class ClassCommand {

    private final Console console;
    private final AdminCalls admin;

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
                description = "The class's share of an overloaded node, from 1 to 1000 (default: 10, like a client"
                        + " without a class).")
        private @Nullable Integer weight;

        @Option(
                names = "--max-requests-per-second",
                paramLabel = "N",
                description = "The rate limit for requests, on each node.")
        private long maxRequests;

        @Option(
                names = "--max-bytes-per-second",
                paramLabel = "SIZE",
                converter = Quantities.Bytes.class,
                description = "The rate limit for bytes, on each node, such as 10MB.")
        private long maxBytes;

        AdminWire.NewClass body() {
            return new AdminWire.NewClass(
                    null,
                    users,
                    roles,
                    prefixes.stream().map(Bytes::of).toList(),
                    weight == null ? null : Long.valueOf(weight),
                    maxRequests,
                    maxBytes);
        }
    }

    public ClassCommand(Console console) {
        this.console = console;
        admin = new AdminCalls(console);
    }

    @Command(
            name = "set",
            description = "Create a class, or replace all settings of the class with this name.",
            footer = """
                    Examples:
                      paxoskv class set batch --for-role jobs --weight 1 --max-bytes-per-second 10MB
                      paxoskv class set reports --for-user alice --max-requests-per-second 100
                    """)
    int set(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "The name of the class.") String name,
            @Mixin Rule rule) {
        return admin.change(
                endpoints,
                output,
                StoreCalls.setClass(checked(name), rule.body()),
                "set the class " + name,
                subject("class", name));
    }

    @Command(
            name = "preset",
            description = "Set the classes for a known application.",
            footer = {"", "Example:", "  paxoskv class preset kubernetes"})
    int preset(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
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
                set(endpoints, output, "kubernetes-leases", weighted(100, root + "leases/", root + "masterleases/"));
                yield set(endpoints, output, "kubernetes-events", weighted(1, root + "events/"));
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
    int remove(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "The name of the class.") String name) {
        return admin.change(
                endpoints,
                output,
                StoreCalls.removeClass(checked(name)),
                "removed the class " + name,
                subject("class", name));
    }

    private static String checked(String name) {
        if (name.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the name of a class must not be empty");
        }
        return name;
    }

    @Command(
            name = "list",
            description = "List all classes.",
            footer = {"", "Example:", "  paxoskv class list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        Received<AdminWire.ClassList> answer =
                AdminCalls.read(endpoints, StoreCalls.CLASSES, AdminWire.ClassList.class);
        TextTable table =
                new TextTable("NAME", "WEIGHT", "MAX-REQUESTS/S", "MAX-BYTES/S", "USERS", "ROLES", "PREFIXES");
        for (AdminWire.ClassRule rule : answer.value().classes()) {
            table.add(
                    rule.name(),
                    Integer.toString(rule.weight()),
                    OneLine.orDash(rule.maxRequestsPerSecond()),
                    OneLine.orDash(rule.maxBytesPerSecond()),
                    quoted(rule.users().stream().map(OneLine::of)),
                    quoted(rule.roles().stream().map(OneLine::of)),
                    quoted(rule.prefixes().stream().map(OneLine::of)));
        }
        output.print(console, table, answer::json);
        return ExitCode.OK;
    }

    private static String quoted(Stream<String> names) {
        StringJoiner all = new StringJoiner("' '", "'", "'").setEmptyValue("-");
        names.forEach(all::add);
        return all.toString();
    }
}
