package dev.paxoskv.node.cli.leases;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.usage.Quantities;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv lease}: the commands for leases. */
@Command(
        name = "lease",
        description = "Grant, renew, list and revoke leases.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  paxoskv lease grant 30",
            "  paxoskv lease keep-alive 694d8f0000000001",
            "  paxoskv lease list"
        })
public final class LeaseCommand {
    private final Console console;

    public LeaseCommand(Console console) {
        this.console = console;
    }

    @Command(
            name = "grant",
            description = "Grant a lease and print its id.",
            footer = {
                "",
                "Attach a key to it with the option --lease of 'put'.",
                "",
                "Examples:",
                "  paxoskv lease grant 30s"
            })
    int grant(
            @Mixin EndpointOptions endpoints,
            @Parameters(
                            paramLabel = "TTL",
                            converter = Quantities.Seconds.class,
                            description =
                                    "The time after which the lease expires if it is not renewed, such as 30s or 5m.")
                    long ttl,
            @Mixin Output output) {
        try (LeaseClient leases = new LeaseClient(endpoints)) {
            JsonNode granted = leases.grant(ttl);
            String id = granted.path("id").asText();
            output.print(console, id, id, () -> granted);
        }
        return ExitCode.OK;
    }

    @Command(
            name = "revoke",
            description = "Revoke a lease and delete its keys.",
            footer = {"", "Examples:", "  paxoskv lease revoke 694d8f0000000001"})
    int revoke(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "ID") String id) {
        try (LeaseClient leases = new LeaseClient(endpoints)) {
            leases.revoke(id);
            console.out().println("revoked lease " + id);
        }
        return ExitCode.OK;
    }

    @Command(
            name = "keep-alive",
            description = "Renew a lease repeatedly until this command is stopped.",
            footer = {"", "Examples:", "  paxoskv lease keep-alive 694d8f0000000001"})
    int keepAlive(
            @Mixin EndpointOptions endpoints,
            @Parameters(paramLabel = "ID") String id,
            @Option(names = "--once", description = "Renew the lease once and exit.") boolean once) {
        long sent = System.nanoTime();
        long ttl;
        try (LeaseClient leases = new LeaseClient(endpoints)) {
            ttl = leases.renew(id);
        }
        reportRenewal(id, ttl);
        if (!once) {
            try (LeaseRenewal renewal =
                    LeaseRenewal.start(endpoints, id, Duration.ofSeconds(ttl), sent, next -> reportRenewal(id, next))) {
                renewal.awaitExpiry();
            }
        }
        return ExitCode.OK;
    }

    private void reportRenewal(String id, long ttl) {
        console.out().println("renewed lease " + id + " for " + ttl + " s");
        console.out().flush();
    }

    @Command(
            name = "ttl",
            description = "Show the remaining time of a lease in seconds, and its keys.",
            footer = {"", "Examples:", "  paxoskv lease ttl 694d8f0000000001 --keys"})
    int ttl(
            @Mixin EndpointOptions endpoints,
            @Parameters(paramLabel = "ID") String id,
            @Option(names = "--keys", description = "Also print the attached keys.") boolean keys,
            @Mixin Output output) {
        try (LeaseClient leases = new LeaseClient(endpoints)) {
            JsonNode lease = leases.find(id);
            String remaining = lease.path("remaining").asText();
            StringBuilder attached = new StringBuilder();
            if (keys) {
                lease.path("keys").forEach(key -> attached.append('\n').append(OneLine.of(key, "key")));
            }
            String text = remaining + " of " + lease.path("ttl").asText() + attached;
            output.print(console, text, remaining + attached, () -> lease);
        }
        return ExitCode.OK;
    }

    @Command(
            name = "list",
            description = "Print the ids of all leases.",
            footer = {"", "Examples:", "  paxoskv lease list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        try (LeaseClient leases = new LeaseClient(endpoints)) {
            JsonNode all = leases.list();
            output.print(
                    console,
                    all.path("leases").valueStream().map(JsonNode::asText).toList(),
                    () -> all);
        }
        return ExitCode.OK;
    }
}
