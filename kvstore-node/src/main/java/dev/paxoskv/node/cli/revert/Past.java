package dev.paxoskv.node.cli.revert;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.archive.Archive;
import dev.paxoskv.node.archive.Replay;
import dev.paxoskv.node.cli.archive.ArchiveInput;
import dev.paxoskv.node.cli.archive.WorkDirectory;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.location.ArchiveLocation;
import dev.paxoskv.node.cli.offline.RestoreOptions;
import dev.paxoskv.node.cli.revert.RevertClient.NoHistoryException;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.revert.Difference;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where {@code diff} and {@code revert} find an old state: in the cluster if it still has it, else in an archive. */
@SuppressWarnings("unused") // picocli sets the fields
final class Past {
    /** A value can have more than a MiB. */
    private static final int KEYS_AT_ONCE = 16;

    @Option(
            names = "--archive",
            paramLabel = "LOCATION",
            converter = ArchiveLocation.Converter.class,
            description =
                    "Read POINT from this archive if the cluster has compacted it: a directory, or s3://BUCKET/PREFIX.")
    private @Nullable ArchiveLocation location;

    @Option(
            names = "--from-cluster",
            paramLabel = "ID",
            description =
                    "Read POINT from the archive of another cluster, such as the one that this one was restored from.")
    private @Nullable String otherCluster;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    /** The revision of the point; 0 until it is known. */
    private long revision;

    /** The place for large temporary files. */
    Path workDirectory() {
        return work.path();
    }

    /** Whether an archive was named. */
    boolean isGiven() {
        return location != null || otherCluster != null;
    }

    /** Compares the keys of a prefix at a point with the current ones, in key order. Returns the revision of the point. */
    long compare(
            Console console, RevertClient client, String prefix, PointInTime point, Consumer<Difference> receiver) {
        if (location == null && otherCluster != null) {
            throw new CommandFailure(ExitCode.USAGE, "--from-cluster needs --archive");
        }
        Consumer<Iterator<KeyValue>> comparison = old -> Difference.between(old, client.keys(prefix, null), receiver);
        try {
            if (location == null) {
                comparison.accept(inCluster(client, prefix, point));
            } else {
                // The archive is opened even if it is not needed, so that a wrong one is noticed before it matters.
                ClusterId cluster = RestoreOptions.clusterId(
                        "--from-cluster", otherCluster == null ? client.clusterId() : otherCluster);
                ArchiveInput.use(console, location, Optional.of(cluster), archive -> {
                    Optional<Iterator<KeyValue>> kept = ifKept(client, prefix, point);
                    if (kept.isPresent()) {
                        comparison.accept(kept.get());
                    } else {
                        replay(console, archive, prefix, point, comparison);
                    }
                });
            }
        } catch (NoHistoryException missing) {
            throw explained(missing);
        }
        return revision;
    }

    private CommandFailure explained(NoHistoryException missing) {
        if (!missing.problem().code().equals("compacted")) {
            return missing.problem().asFailure();
        }
        if (location != null) {
            return new CommandFailure(
                    ExitCode.ERROR, "the cluster compacted its history during the comparison; run the command again");
        }
        String reason = revision == 0 ? missing.problem().text() : "revision " + revision + " is compacted";
        return new CommandFailure(
                ExitCode.ERROR,
                reason + ". Add --archive LOCATION to read it from the archive that 'paxoskv archive run' writes, or"
                        + " choose a later point");
    }

    private Iterator<KeyValue> inCluster(RevertClient client, String prefix, PointInTime point) {
        revision = client.revisionAt(point);
        return client.keys(prefix, revision);
    }

    private Optional<Iterator<KeyValue>> ifKept(RevertClient client, String prefix, PointInTime point) {
        try {
            return otherCluster == null ? Optional.of(inCluster(client, prefix, point)) : Optional.empty();
        } catch (NoHistoryException _) {
            return Optional.empty();
        }
    }

    private void replay(
            Console console, Archive archive, String prefix, PointInTime point, Consumer<Iterator<KeyValue>> comparison)
            throws IOException {
        console.err().println("reading " + point.text() + " from the archive of cluster " + archive.cluster());
        try (Replay state = archive.stateAt(point, Clock.systemUTC(), work.path())) {
            revision = state.view().revision();
            comparison.accept(keys(state.view(), prefix.getBytes(UTF_8)));
        }
    }

    private static Iterator<KeyValue> keys(ReadView state, byte[] prefix) {
        byte[] end = Keys.prefixEnd(prefix);
        return new Pages<>(prefix.length == 0 ? new byte[1] : prefix, start -> {
            RangeReply page = (RangeReply) state.page(Range.of(start, end).withLimit(KEYS_AT_ONCE));
            List<KeyValue> keys = page.kvs();
            return new Pages.Page<>(
                    keys, page.more() ? Keys.successor(keys.getLast().key()) : null);
        });
    }
}
