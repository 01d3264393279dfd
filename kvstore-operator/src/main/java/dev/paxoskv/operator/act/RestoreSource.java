package dev.paxoskv.operator.act;

import dev.paxoskv.operator.api.v1alpha1.ArchiveRestoreSpec;
import dev.paxoskv.operator.api.v1alpha1.BootstrapSpec;
import dev.paxoskv.operator.api.v1alpha1.RestoreSpec;
import dev.paxoskv.operator.dependent.EtcdAccess;
import dev.paxoskv.operator.dependent.SnapshotStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The backup, the archive or the etcd that a new cluster starts from.
 *
 * @param command the command that restores it, without the options for the new member
 * @param description where the data is from, for users
 */
record RestoreSource(SnapshotStore store, List<String> command, String description) {

    static RestoreSource of(@Nullable BootstrapSpec bootstrap) {
        if (bootstrap != null && bootstrap.restore() != null) {
            return of(bootstrap.restore());
        }
        if (bootstrap != null && bootstrap.archive() != null) {
            return of(bootstrap.archive());
        }
        throw new IllegalStateException("a restore without a source in spec.bootstrap");
    }

    static RestoreSource ofEtcd(EtcdAccess etcd) {
        List<String> command = new ArrayList<>(List.of("follow", "restore"));
        command.addAll(etcd.options(etcd.serviceUrl()));
        return new RestoreSource(
                SnapshotStore.NONE,
                command,
                "the etcd of the StatefulSet " + etcd.spec().statefulSet());
    }

    private static RestoreSource of(RestoreSpec backup) {
        SnapshotStore store = SnapshotStore.of(backup);
        return new RestoreSource(
                store, List.of("snapshot", "restore", store.location(backup.path())), store.describe(backup.path()));
    }

    private static RestoreSource of(ArchiveRestoreSpec archive) {
        SnapshotStore store = SnapshotStore.of(archive);
        String directory = archive.source().directory();
        List<String> command = new ArrayList<>(List.of("archive", "restore", store.location(directory)));
        if (archive.clusterId() != null) {
            command.addAll(List.of("--from-cluster", archive.clusterId()));
        }
        String point =
                archive.revision() == null ? archive.time() : archive.revision().toString();
        if (point != null) {
            command.addAll(List.of("--to", point));
        }
        return new RestoreSource(
                store, command, store.describe(directory) + " at " + (point == null ? "its latest point" : point));
    }
}
