package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.archive.BackupInput;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import dev.paxoskv.node.tools.undo.ClusterKeys;
import dev.paxoskv.node.tools.undo.Goal;
import dev.paxoskv.node.tools.undo.Planning;
import dev.paxoskv.node.tools.undo.Sources;
import dev.paxoskv.node.undo.Difference;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where {@code diff} and {@code revert} find an old state: in the cluster, an archive or a snapshot. */
@SuppressWarnings("unused") // picocli sets the fields
final class SourceOptions {
    @Option(
            names = {"--archive", "--snapshot"},
            paramLabel = "LOCATION",
            description = "Also look for POINT in this archive or snapshot: a directory, a file, s3://BUCKET/NAME,"
                    + " or - for standard input. For a snapshot, POINT defaults to the state that the snapshot saved.")
    private @Nullable ArchiveLocation location;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Option(
            names = "--from-cluster",
            paramLabel = "ID",
            description =
                    "Read POINT from the archive or snapshot of another cluster, such as the one that this one was"
                            + " restored from. For a snapshot of etcd, ID is etcd.")
    private @Nullable String otherCluster;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private HashCheckOption hashCheck = new HashCheckOption();

    /** The place for large temporary files. */
    Path workDirectory() {
        return work.path();
    }

    /** Whether an archive or a snapshot was named. */
    boolean isGiven() {
        return location != null || otherCluster != null;
    }

    /** Whether a snapshot was named, which has a point of its own. Fails for an archive, which has none. */
    boolean suppliesPoint() {
        if (location != null && location.snapshot().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "found no snapshot at " + location + ": check its name and your access. If that is an archive,"
                            + " also give a POINT or --undo");
        }
        return location != null;
    }

    /** Plans a goal. A backup is opened even if it is not needed, so that a wrong one is noticed before it matters. */
    <P> P plan(
            Console console,
            ClusterKeys client,
            Goal<P> goal,
            Consumer<Difference> receiver,
            BooleanSupplier wantsOrigin) {
        Planning planning = new Planning(client, console.err()::println, work.path(), receiver, wantsOrigin);
        if (location == null && otherCluster != null) {
            throw new CommandFailure(ExitCode.USAGE, "--from-cluster needs --archive or --snapshot");
        }
        if (location == null) {
            return Sources.plan(goal, planning);
        }
        boolean isOwn = otherCluster == null;
        return new BackupInput(console, location, encryption.keys(), isOwn ? client.clusterId() : otherCluster)
                .use(goal.range(), work, hashCheck, backup -> Sources.plan(goal, planning, backup, isOwn));
    }
}
