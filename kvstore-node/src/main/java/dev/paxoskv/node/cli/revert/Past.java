package dev.paxoskv.node.cli.revert;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.node.archive.Archive;
import dev.paxoskv.node.archive.ArchiveException;
import dev.paxoskv.node.archive.location.ArchiveLocation;
import dev.paxoskv.node.cli.archive.ArchiveInput;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.EncryptionOption;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Locations;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.offline.RestoreOptions;
import dev.paxoskv.node.cli.revert.ClusterKeys.NoHistoryException;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where {@code diff} and {@code revert} find an old state: in the cluster or in an archive. */
@SuppressWarnings("unused") // picocli sets the fields
final class Past {
    @Option(
            names = "--archive",
            paramLabel = "LOCATION",
            converter = Locations.OfArchive.class,
            description =
                    "Read POINT from this archive if the cluster has compacted it: a directory, or s3://BUCKET/PREFIX.")
    private @Nullable ArchiveLocation location;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Option(
            names = "--from-cluster",
            paramLabel = "ID",
            description =
                    "Read POINT from the archive of another cluster, such as the one that this one was restored from.")
    private @Nullable String otherCluster;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    /** The place for large temporary files. */
    Path workDirectory() {
        return work.path();
    }

    /** Whether an archive was named. */
    boolean isGiven() {
        return location != null || otherCluster != null;
    }

    /** Runs a comparison with the source that has its point. */
    void compare(Console console, ClusterKeys client, Differences differences) {
        if (location == null && otherCluster != null) {
            throw new CommandFailure(ExitCode.USAGE, "--from-cluster needs --archive");
        }
        try {
            if (location == null) {
                differences.fromCluster();
            } else {
                // The archive is opened even if it is not needed, so that a wrong one is noticed before it matters.
                ClusterId cluster = RestoreOptions.clusterId(
                        "--from-cluster", otherCluster == null ? client.clusterId() : otherCluster);
                ArchiveInput.use(console, location, encryption.keys(), Optional.of(cluster), archive -> {
                    compare(console, archive, differences);
                });
            }
        } catch (NoHistoryException missing) {
            throw explained(missing, differences);
        } catch (PaxosKvException denied) {
            if (!denied.code().equals("permission_denied") || !differences.readsAllKeys()) {
                throw denied;
            }
            throw new CommandFailure(
                    ExitCode.ERROR,
                    denied.getMessage() + ". This command reads all keys; give a KEY or a --prefix that you may read");
        }
    }

    /** The archive knows times to the millisecond, and the cluster only to the second. */
    private void compare(Console console, Archive archive, Differences differences) throws IOException {
        boolean exact = differences.point() instanceof PointInTime.Time;
        if (!exact && isDoneByCluster(differences)) {
            return;
        }
        try {
            console.err().println(ArchiveInput.end(archive));
            differences.fromArchive(archive, otherCluster == null, work.path());
        } catch (ArchiveException missing) {
            if (!exact || differences.hasBegun() || !isDoneByCluster(differences)) {
                throw missing;
            }
            console.err()
                    .println("warning: used the cluster's times, which are exact to a second. In the archive, "
                            + missing.getMessage());
        }
    }

    private boolean isDoneByCluster(Differences differences) {
        if (otherCluster != null) {
            return false;
        }
        try {
            differences.fromCluster();
            return true;
        } catch (NoHistoryException missing) {
            if (differences.hasBegun()) {
                throw missing;
            }
            return false;
        }
    }

    private CommandFailure explained(NoHistoryException missing, Differences differences) {
        if (!missing.problem().code().equals("compacted")) {
            return CommandFailure.of(missing.problem().asException(false));
        }
        if (location != null) {
            return new CommandFailure(
                    ExitCode.ERROR, "the cluster compacted its history during the comparison; run the command again");
        }
        long revision = differences.revision();
        if (revision == 0 && differences.isHistoryComplete()) {
            return new CommandFailure(
                    ExitCode.ERROR,
                    missing.getMessage() + ". Choose a later time, or a revision; revision 1 is the empty store");
        }
        String reason = revision == 0
                ? differences.point().text() + " is before the history"
                : "revision " + revision + " is compacted";
        return new CommandFailure(
                ExitCode.ERROR,
                reason + ": the cluster reaches back to " + differences.reach()
                        + ". Add --archive LOCATION to read it from the archive that 'paxoskv archive run' writes, or"
                        + " choose a later point. To keep more history from now on, raise compaction.retention and"
                        + " compaction.max-revisions on all members");
    }
}
