package dev.paxoskv.node.snapshot;

import java.io.ByteArrayOutputStream;

/** Writes snapshots to arrays, for tests. */
final class Snapshots {
    private Snapshots() {}

    /** Returns the snapshot file of a source. */
    static byte[] file(FrameSource source) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        SnapshotStream stream = new SnapshotStream(source);
        for (Rope part = stream.next(); part != null; part = stream.next()) {
            file.writeBytes(part.toArray());
        }
        return file.toByteArray();
    }
}
