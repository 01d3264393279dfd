package dev.paxoskv.node.cli.archive;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.cli.recovery.RestoreOptions;
import dev.paxoskv.node.cli.snapshot.SnapshotInput;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.archive.Backup;
import dev.paxoskv.node.tools.backup.archive.LoadedSnapshot;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import dev.paxoskv.node.tools.backup.location.ArchiveLocation;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens the archive or the snapshot at a location. Errors end the command with a message.
 *
 * @param cluster the id of the cluster from which it must come, or {@code etcd}; null for any
 */
public record BackupInput(
        Console console,
        ArchiveLocation location,
        KeyRing keys,
        @Nullable String cluster) {

    /** The work of a command. */
    public interface Use<B extends Backup, T> {
        /** The backup can be read until this returns. */
        T of(B backup) throws IOException;
    }

    /** Opens either kind. Of a snapshot, it verifies everything first, and keeps only the keys of the range. */
    public <T> T use(KeyRange range, WorkDirectory work, HashCheckOption hashCheck, Use<Backup, T> use) {
        Optional<SnapshotLocation> file = location.snapshot();
        if (file.isEmpty()) {
            return useArchive(false, use::of);
        }
        String wanted = cluster == null || cluster.equals(LoadedSnapshot.ETCD)
                ? cluster
                : clusterId(cluster).toString();
        try (LoadedSnapshot snapshot = SnapshotInput.load(
                file.get(),
                keys,
                range,
                work,
                hashCheck,
                console,
                origin -> requireOrigin(file.get(), origin, wanted))) {
            return use.of(snapshot);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot read " + file.get() + ": " + Causes.of(e));
        } catch (ArchiveException | StorageException rejected) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(rejected.getMessage()));
        }
    }

    private static void requireOrigin(SnapshotLocation file, String origin, @Nullable String wanted) {
        if (wanted != null && !wanted.equals(origin)) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    file + " is a snapshot of " + named(origin) + ", not of " + named(wanted)
                            + ". To use it anyway, give --from-cluster " + origin);
        }
    }

    private static String named(String origin) {
        return origin.equals(LoadedSnapshot.ETCD) ? origin : "cluster " + origin;
    }

    /**
     * Opens an archive.
     *
     * @param current whether the archive of a restored cluster is meant, if no cluster is named
     */
    <T> T useArchive(boolean current, Use<Archive, T> use) {
        Optional<ClusterId> wanted = Optional.ofNullable(cluster).map(BackupInput::clusterId);
        try (ArchiveStore store = location.openToRead(keys)) {
            try {
                Optional<ClusterId> chosen = current && wanted.isEmpty() ? Archive.successor(store) : wanted;
                return use.of(
                        Archive.open(store, chosen, warning -> console.err().println("warning: " + warning)));
            } catch (IOException e) {
                throw new CommandFailure(ExitCode.ERROR, "cannot read " + store + ": " + Causes.of(e));
            }
        } catch (ArchiveException | StorageException rejected) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(rejected.getMessage()));
        }
    }

    private static ClusterId clusterId(String text) {
        return RestoreOptions.clusterId("--from-cluster", text);
    }
}
