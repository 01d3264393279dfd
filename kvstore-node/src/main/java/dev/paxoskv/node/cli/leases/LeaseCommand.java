package dev.paxoskv.node.cli.leases;

import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LeaseCalls;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import dev.paxoskv.client.internal.wire.LeaseWire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.LeaseInfo;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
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

    @Command(name = "grant", description = "Grant a lease and print its id.", footer = """
                    The lease expires unless you renew it. To attach a key to it, use 'paxoskv put --lease ID'.

                    Examples:
                      paxoskv lease grant 30s
                    """)
    int grant(
            @Mixin EndpointOptions endpoints,
            @Parameters(
                            paramLabel = "TTL",
                            converter = Quantities.Seconds.class,
                            description =
                                    "The time after which the lease expires if it is not renewed, such as 30s or 5m.")
                    long ttl,
            @Mixin Output output) {
        try (RestClient client = endpoints.connect()) {
            Received<LeaseWire.Granted> granted =
                    Received.of(client.send(LeaseCalls.grant(ttl)), LeaseWire.Granted.class);
            String id = granted.value().id();
            output.print(console, id, id, granted::json);
        }
        return ExitCode.OK;
    }

    @Command(name = "revoke", description = "Revoke a lease and delete its keys.", footer = """
                    JSON fields: id.

                    Examples:
                      paxoskv lease revoke 694d8f0000000001
                    """)
    int revoke(
            @Mixin EndpointOptions endpoints,
            @Parameters(paramLabel = "ID", description = "The id of the lease.") String id,
            @Mixin Output output) {
        try (RestClient client = endpoints.connect()) {
            client.send(LeaseCalls.revoke(id));
            output.print(
                    console,
                    "revoked lease " + id,
                    id,
                    () -> OutputJson.object().put("id", id));
        }
        return ExitCode.OK;
    }

    @Command(name = "keep-alive", description = "Renew a lease repeatedly until this command is stopped.", footer = """
                    The command exits with 5 if the lease has expired.

                    JSON fields: id, ttl.

                    Examples:
                      paxoskv lease keep-alive 694d8f0000000001
                    """)
    int keepAlive(
            @Mixin EndpointOptions endpoints,
            @Parameters(paramLabel = "ID", description = "The id of the lease.") String id,
            @Option(names = "--once", description = "Renew the lease once and exit.") boolean once,
            @Mixin Output output) {
        long sent = System.nanoTime();
        try (RestClient client = endpoints.connect()) {
            long ttl =
                    client.send(LeaseCalls.renew(id), LeaseWire.Renewed.class).ttl();
            reportRenewal(output, id, ttl);
            if (!once) {
                try (LeaseRenewal renewal = LeaseRenewal.start(
                        client, id, Duration.ofSeconds(ttl), sent, next -> reportRenewal(output, id, next))) {
                    renewal.awaitExpiry();
                }
            }
        }
        return ExitCode.OK;
    }

    /** A failure of the output is no reason to let the lease expire. */
    private void reportRenewal(Output output, String id, long ttl) {
        String seconds = Long.toString(ttl);
        output.print(
                console,
                "renewed lease " + id + " for " + seconds + " s",
                seconds,
                () -> OutputJson.object().put("id", id).put("ttl", seconds));
        console.out().flush();
    }

    @Command(
            name = "ttl",
            description = "Show the remaining time of a lease in seconds, and its keys.",
            footer = {"", "Examples:", "  paxoskv lease ttl 694d8f0000000001 --keys"})
    int ttl(
            @Mixin EndpointOptions endpoints,
            @Parameters(paramLabel = "ID", description = "The id of the lease.") String id,
            @Option(names = "--keys", description = "Also print the attached keys.") boolean keys,
            @Mixin Output output) {
        try (RestClient client = endpoints.connect()) {
            Received<LeaseInfo> found = Received.of(client.send(LeaseCalls.find(id)), LeaseInfo.class);
            LeaseInfo lease = found.value();
            String remaining = Long.toString(lease.remaining());
            List<Bytes> attached =
                    keys ? lease.keys().stream().map(each -> each.key()).toList() : List.of();
            if (output.isRaw()) {
                console.out().println(remaining);
                attached.forEach(key -> Output.printRow(console, key.toByteArray()));
            } else {
                Stream<String> heading = Stream.of(remaining + " of " + lease.ttl());
                output.print(
                        console,
                        Stream.concat(heading, attached.stream().map(OneLine::of))
                                .toList(),
                        found::json);
            }
        }
        return ExitCode.OK;
    }

    @Command(
            name = "list",
            description = "Print the ids of all leases.",
            footer = {"", "Examples:", "  paxoskv lease list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        Received<List<String>> ids =
                Received.from(endpoints, client -> client.leases().ids());
        output.print(console, ids.value(), ids::json);
        return ExitCode.OK;
    }
}
