package dev.paxoskv.node.tools.undo;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import dev.paxoskv.node.tools.backup.archive.Backup;
import dev.paxoskv.node.tools.backup.archive.LoadedSnapshot;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import dev.paxoskv.node.tools.undo.ClusterKeys.NoHistoryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tries the sources of old values in one order for all goals, and says what to do if none has the point. */
public final class Sources {
    private final Planning planning;
    private final List<PastSource> sources = new ArrayList<>();
    private final @Nullable BackupHistory backup;

    private Sources(Planning planning, @Nullable BackupHistory backup) {
        this.planning = planning;
        this.backup = backup;
        if (backup != null) {
            sources.add(backup);
        }
        if (backup == null || backup.isOwn) {
            sources.add(new ClusterHistory(planning.cluster));
        }
    }

    /** Plans a goal with the history of the cluster alone. */
    public static <P> P plan(Goal<P> goal, Planning planning) {
        try {
            return new Sources(planning, null).plan(goal);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Plans a goal with a backup, too.
     *
     * @param isOwn whether it is of this cluster; otherwise the history of the cluster is no source
     */
    public static <P> P plan(Goal<P> goal, Planning planning, Backup backup, boolean isOwn) throws IOException {
        BackupHistory history = switch (backup) {
            case Archive archive -> new ArchiveHistory(archive, isOwn, planning);
            case LoadedSnapshot snapshot -> new SnapshotHistory(snapshot, isOwn, planning);
        };
        return new Sources(planning, history).plan(goal);
    }

    private <P> P plan(Goal<P> goal) throws IOException {
        sources.sort(Comparator.comparing(source -> source.isLastResortFor(goal.point())));
        ArchiveException ofBackup = null;
        NoHistoryException ofCluster = null;
        for (PastSource source : sources) {
            try {
                source.announce();
                P plan = goal.planFrom(source, planning);
                if (backup != null && ofBackup != null) {
                    backup.reportReplaced(ofBackup);
                }
                return plan;
            } catch (ArchiveException miss) {
                if (planning.hasReported()) {
                    throw miss;
                }
                ofBackup = miss;
            } catch (NoHistoryException miss) {
                if (planning.hasReported()) {
                    throw explained(miss, goal);
                }
                ofCluster = miss;
            } catch (PaxosKvException error) {
                throw explained(error, goal);
            }
        }
        throw backup != null && ofBackup != null
                ? backup.explained(ofBackup, goal)
                : explained(Objects.requireNonNull(ofCluster), goal);
    }

    private OperationFailure explained(NoHistoryException miss, Goal<?> goal) {
        if (miss.unclearTime != null) {
            return OperationFailure.of(miss.unclearTime.asException(false));
        }
        return backup == null
                ? goal.notInHistory(planning.cluster, String.valueOf(miss.getMessage()))
                : new OperationFailure(
                        Kind.FAILED, "the cluster compacted its history during the comparison; run the command again");
    }

    private static RuntimeException explained(PaxosKvException error, Goal<?> goal) {
        return error.code().equals("permission_denied") && goal.range().to() == null
                ? new OperationFailure(
                        Kind.FAILED,
                        error.getMessage()
                                + ". This command reads all keys; give a KEY or a --prefix that you may read")
                : error;
    }
}
