package dev.paxoskv.node.undo;

import dev.paxoskv.node.archive.Backup;
import dev.paxoskv.node.statemachine.store.KeyRange;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The archive or the snapshot that may have an old state which the cluster lacks.
 *
 * @param isGiven whether there is one; only then may it be opened
 * @param isOfOtherCluster whether the history of this cluster does not continue it
 * @param workDirectory the place for large temporary files
 */
public record BackupSource(boolean isGiven, boolean isOfOtherCluster, Path workDirectory, Opener opener) {

    /** Opens the backup, and checks from which cluster it comes. */
    public interface Opener {
        /** Lets {@code use} read these keys. */
        void open(ClusterKeys cluster, KeyRange keys, Use use);
    }

    /** The work with a backup. */
    public interface Use {
        /** The backup can be read until this returns. */
        void of(Backup backup) throws IOException;
    }
}
