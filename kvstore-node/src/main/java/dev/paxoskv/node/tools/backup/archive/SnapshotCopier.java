package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.feature.FeatureLevel;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import org.apache.commons.io.input.TeeInputStream;

/** Copies a snapshot of a cluster to its archive, and verifies it on the way. */
record SnapshotCopier(ArchiveFiles files, ArchiveSource source, Clock clock) {
    private static final int BUFFER_BYTES = 1 << 20;

    /** Returns the new snapshot, without its size. */
    Part.Snapshot copy() throws IOException {
        try (InputStream in = new BufferedInputStream(source.snapshot(), BUFFER_BYTES)) {
            SnapshotHeader header = ArchiveFiles.peek(in);
            requireUsable(header);
            // With the later of two clocks, a window does not begin too early if one of them is wrong.
            long millis = Math.max(header.takenMillis(), clock.millis());
            Part.Snapshot part = new Part.Snapshot(header.slot(), header.revision(), millis, 0);
            files.write(part, out -> {
                var _ = SnapshotFile.read(new TeeInputStream(in, out), SnapshotSink.NONE);
            });
            return part;
        } catch (SnapshotException damaged) {
            throw new IOException(damaged.getMessage(), damaged);
        }
    }

    private void requireUsable(SnapshotHeader header) throws IOException {
        if (!header.genesis().cluster().equals(files.cluster())) {
            throw new IOException(
                    "the snapshot is from cluster " + header.genesis().cluster() + ", not " + files.cluster());
        }
        if (!FeatureLevel.STAMPS.isIn(header.featureLevel())) { // the writes after it could lack their times
            throw new IOException("the cluster is still at feature level " + header.featureLevel()
                    + ", which has no times of writes: finish the upgrade of all members, and retry");
        }
    }
}
