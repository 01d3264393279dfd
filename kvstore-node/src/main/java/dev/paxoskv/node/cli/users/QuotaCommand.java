package dev.paxoskv.node.cli.users;

import static dev.paxoskv.node.cli.users.AdminCalls.subject;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.StoreCalls;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.QuotaInfo;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.cli.usage.Quantities;
import java.util.List;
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
        footer = """
                The JSON of a change has the fields 'prefix' and 'revision'.

                Examples:
                  paxoskv quota set app/ --max-keys 100000
                  paxoskv quota list
                """)
public final class QuotaCommand {

    private final Console console;
    private final AdminCalls admin;

    public QuotaCommand(Console console) {
        this.console = console;
        admin = new AdminCalls(console);
    }

    @Command(
            name = "set",
            customSynopsis = {"paxoskv quota set [OPTION...] PREFIX", "         (--max-keys=N | --max-bytes=SIZE)..."},
            description = "Limit the keys with a prefix. Replaces the previous limits of this prefix.",
            footer = {"", "Example:", "  paxoskv quota set app/ --max-keys 100000 --max-bytes 1GB"})
    int set(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "PREFIX", description = "The key prefix; '' for all keys.") String prefix,
            @Option(names = "--max-keys", paramLabel = "N", description = "The maximum number of keys.") @Nullable Long maxKeys,
            @Option(
                            names = "--max-bytes",
                            paramLabel = "SIZE",
                            converter = Quantities.Bytes.class,
                            description = "The maximum size of the keys and their values, such as 500MB or 1GiB.")
                    @Nullable Long maxBytes) {
        Call call = StoreCalls.setQuota(Bytes.of(prefix), maxKeys, maxBytes);
        return admin.change(endpoints, output, call, "set the quota of '" + prefix + "'", subject("prefix", prefix));
    }

    @Command(
            name = "remove",
            description = "Remove the quota of a prefix.",
            footer = {"", "Example:", "  paxoskv quota remove app/"})
    int remove(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "PREFIX", description = "The key prefix; '' for all keys.") String prefix) {
        return admin.change(
                endpoints,
                output,
                StoreCalls.removeQuota(Bytes.of(prefix)),
                "removed the quota of '" + prefix + "'",
                subject("prefix", prefix));
    }

    @Command(
            name = "list",
            description = "List all quotas with their usage.",
            footer = {"", "Example:", "  paxoskv quota list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        Received<List<QuotaInfo>> quotas =
                Received.from(endpoints, client -> client.admin().quotas());
        output.print(console, table(quotas.value()), quotas::json);
        return ExitCode.OK;
    }

    private static TextTable table(List<QuotaInfo> quotas) {
        TextTable table = new TextTable("PREFIX", "KEYS", "MAX-KEYS", "BYTES", "MAX-BYTES", "IN-FORCE");
        for (QuotaInfo quota : quotas) {
            table.add(
                    "'" + OneLine.of(quota.prefix()) + "'",
                    Long.toString(quota.keys()),
                    OneLine.orDash(quota.maxKeys()),
                    Long.toString(quota.bytes()),
                    OneLine.orDash(quota.maxBytes()),
                    quota.inForce() ? "yes" : "no");
        }
        return table;
    }
}
