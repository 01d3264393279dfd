package dev.paxoskv.node.archive;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.snapshot.SnapshotException;
import dev.paxoskv.node.snapshot.SnapshotFile;
import dev.paxoskv.node.snapshot.SnapshotHeader;
import dev.paxoskv.node.snapshot.SnapshotSink;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Clock;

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
            files.store().write(files.path(part.name()), out -> {
                var _ = SnapshotFile.read(new Copying(in, out), SnapshotSink.NONE);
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

    private static final class Copying extends InputStream {
        private final InputStream in;
        private final OutputStream copy;

        Copying(InputStream in, OutputStream copy) {
            this.in = in;
            this.copy = copy;
        }

        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = in.read(into, offset, length);
            if (count > 0) {
                copy.write(into, offset, count);
            }
            return count;
        }
    }
}
