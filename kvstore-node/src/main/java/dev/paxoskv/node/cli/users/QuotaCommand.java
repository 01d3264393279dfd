package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import dev.paxoskv.node.cli.console.TextTable;
import dev.paxoskv.node.cli.usage.Quantities;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv quota}: the commands for quotas. */
@Command(
        name = "quota",
        description = "Limit the number and the size of the keys with a prefix.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Example:", "  paxoskv quota set app/ --max-keys 100000", "  paxoskv quota list"})
public final class QuotaCommand {
    private static final String QUOTAS = "/api/v1/admin/quotas";

    private final Console console;
    private final AuthClient client;

    public QuotaCommand(Console console) {
        this.console = console;
        client = new AuthClient(console);
    }

    @Command(
            name = "set",
            description = "Limit the keys with a prefix. Replaces the previous limits of this prefix.",
            footer = {"", "Example:", "  paxoskv quota set app/ --max-keys 100000 --max-bytes 1GB"})
    int set(
            @Mixin EndpointOptions endpoints,
            @Parameters(paramLabel = "PREFIX", description = "'' for all keys.") String prefix,
            @Option(names = "--max-keys", paramLabel = "N", description = "The maximum number of keys.") @Nullable Long maxKeys,
            @Option(
                            names = "--max-bytes",
                            paramLabel = "SIZE",
                            converter = Quantities.Bytes.class,
                            description = "The maximum size of the keys and their values, such as 500MB or 1GiB.")
                    @Nullable Long maxBytes) {
        RestPaths.Query query = new RestPaths.Query()
                .with("prefix", prefix)
                .with("max_keys", maxKeys)
                .with("max_bytes", maxBytes);
        return client.change(endpoints, "PUT", QUOTAS + query, "set the quota of '" + prefix + "'");
    }

    @Command(
            name = "remove",
            description = "Remove the quota of a prefix.",
            footer = {"", "Example:", "  paxoskv quota remove app/"})
    int remove(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "PREFIX") String prefix) {
        return client.change(
                endpoints,
                "DELETE",
                QUOTAS + new RestPaths.Query().with("prefix", prefix),
                "removed the quota of '" + prefix + "'");
    }

    @Command(
            name = "list",
            description = "List all quotas with their usage.",
            footer = {"", "Example:", "  paxoskv quota list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        JsonNode answer = AuthClient.read(endpoints, QUOTAS);
        output.print(console, table(answer.path("quotas")), () -> answer);
        return ExitCode.OK;
    }

    private static TextTable table(JsonNode quotas) {
        TextTable table = new TextTable("PREFIX", "KEYS", "MAX-KEYS", "BYTES", "MAX-BYTES", "IN-FORCE");
        for (JsonNode quota : quotas) {
            table.add(
                    "'" + OneLine.of(quota, "prefix") + "'",
                    quota.path("keys").asText(),
                    limit(quota, "max_keys"),
                    quota.path("bytes").asText(),
                    limit(quota, "max_bytes"),
                    quota.path("in_force").asBoolean() ? "yes" : "no");
        }
        return table;
    }

    static String limit(JsonNode quota, String name) {
        String limit = quota.path(name).asText();
        return limit.equals("0") ? "-" : limit;
    }
}
