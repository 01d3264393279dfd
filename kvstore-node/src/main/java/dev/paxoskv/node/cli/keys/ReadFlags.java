package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.node.cli.client.PointArguments;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.PointInTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the commands that read keys. */
final class ReadFlags {
    @Option(
            names = "--revision",
            paramLabel = "N",
            description = "Read the store at this revision (default: the current one).")
    private @Nullable Long revision;

    @Option(
            names = "--at",
            paramLabel = "POINT",
            converter = PointArguments.Converter.class,
            description = "Read the store as it was at " + PointArguments.FORMS + ".")
    private @Nullable PointInTime at;

    @Option(
            names = "--consistency",
            paramLabel = "HOW",
            defaultValue = "linearizable",
            description = "'linearizable' reads the latest value. 'stale' reads the local state of the node, which"
                    + " may lag behind (default: ${DEFAULT-VALUE}).")
    private Consistency consistency = Consistency.LINEARIZABLE;

    /** Adds the options to a read. The first call asks for the revision of a time, and later ones keep it. */
    Call call(Call read, RestClient client, Console console) {
        Consistency unusual = consistency == Consistency.LINEARIZABLE ? null : consistency;
        if (at != null) {
            if (revision != null) {
                throw new CommandFailure(ExitCode.USAGE, "give either --revision or --at");
            }
            revision = PointArguments.resolve(client, at, unusual);
            if (!(at instanceof PointInTime.Revision)) {
                console.err().println("reading " + at.describe(revision));
            }
            at = null;
        }
        return KeyCalls.asOf(read, revision, null, unusual);
    }

    /** Whether an older state is asked for. */
    boolean isOfPast() {
        return revision != null || at != null;
    }
}
