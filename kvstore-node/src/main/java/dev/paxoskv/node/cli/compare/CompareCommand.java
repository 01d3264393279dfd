package dev.paxoskv.node.cli.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.follow.KeyComparison;
import dev.paxoskv.node.tools.follow.StoreComparison;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks a move between etcd and PaxosKV, in either direction. */
@Command(
        name = "compare",
        description = "Compare this cluster with etcd, or with another PaxosKV cluster.",
        footer = """
                Use the command to check a migration from etcd or back to it. In both directions, --source names \
                etcd and --endpoints names PaxosKV. If the nodes have 'grpc-on-http-port=false', give their client \
                gRPC ports to --endpoints. The command only reads, and needs the role 'root' in a store with \
                authentication.

                It compares the revisions of the stores, the leases with their granted TTLs, the users and roles, \
                and whether authentication is enabled. At the lower of the two revisions, it compares the value, \
                create revision, mod revision, version and lease of each key. A key that has outlived its lease in \
                etcd counts as a key without a lease. Passwords and older versions are not compared. Keys of \
                etcd's v2 API count as a difference, because PaxosKV does not have them.

                The command reads pages of about 1 MiB, so neither store may compact that revision before the \
                command ends. It prints up to 20 different keys and 20 other differences, but never a value. The \
                exit code is 0 if the stores are equal, 4 if they differ, and 1 or 5 if a read failed.

                Examples:
                  paxoskv compare --source http://etcd1:2379
                """)
public final class CompareCommand extends ClientCommand {
    @Mixin
    private final SourceOptions sourceOptions = new SourceOptions();

    @Mixin
    private final Output output = new Output();

    @Option(
            names = "--at",
            paramLabel = "REVISION",
            description = "Compare only the keys, as they were at this revision. Use it if a store has changed since"
                    + " the migration.")
    private @Nullable Long at;

    @Option(names = "--skip-v2", description = "Do not ask etcd for keys of its v2 API.")
    private boolean skipsV2;

    public CompareCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (at != null && at < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--at must be a revision of at least 1, got " + at);
        }
        try (Store source = sourceOptions.connect(console, endpoints.timeout());
                Store target = Stores.of(endpoints)) {
            StoreComparison result = StoreComparison.of(source, target, at, skipsV2, console.err()::println);
            print(result);
            return result.differences().isEmpty() ? ExitCode.OK : ExitCode.CONFLICT;
        }
    }

    private void print(StoreComparison result) {
        KeyComparison.Result keys = result.keys();
        if (keys == null) {
            print(result.revision(), 0, result.differences(), "one store has compacted the keys");
        } else {
            print(
                    result.revision(),
                    keys.keys(),
                    result.differences(),
                    keys.isEqual() ? "the keys are equal" : "the keys differ");
        }
    }

    private void print(long revision, long keys, List<String> differences, String ofKeys) {
        List<String> lines = new ArrayList<>(differences);
        String compared =
                keys + (keys == 1 ? " key" : " keys") + (at == null ? ", and all leases, users and roles" : "");
        lines.add(
                differences.isEmpty()
                        ? "The stores are equal at revision " + revision + ": " + compared + "."
                        : "The stores differ. At revision " + revision + ", " + ofKeys + ".");
        output.print(console, lines, () -> {
            ObjectNode json = OutputJson.object()
                    .put("equal", differences.isEmpty())
                    .put("revision", Long.toString(revision))
                    .put("keys", Long.toString(keys));
            differences.forEach(json.putArray("differences")::add);
            return json;
        });
    }
}
