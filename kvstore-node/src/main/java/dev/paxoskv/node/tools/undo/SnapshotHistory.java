package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.tools.backup.archive.LoadedSnapshot;
import java.io.IOException;
import java.util.List;

/** A snapshot as a source of old values. It is loaded already, so it comes before the cluster. */
final class SnapshotHistory extends BackupHistory {
    SnapshotHistory(LoadedSnapshot snapshot, boolean isOwn, Planning planning) {
        super(snapshot, isOwn, planning, "\n" + snapshot.end());
    }

    @Override
    public PastState beforeDeletion(BringBack goal) throws IOException {
        return at(null);
    }

    @Override
    List<String> otherWays(Goal<?> goal) {
        return List.of(goal.withoutPoint(), OTHER_BACKUP);
    }
}
