package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import java.util.List;
import java.util.function.Consumer;

/**
 * Receives the content of a {@link SnapshotReader}, in the order of the snapshot. The data must not be used before the
 * reader reports that the snapshot is complete.
 */
public interface SnapshotSink {

    /** Ignores the content; for verification only. */
    SnapshotSink NONE = new SnapshotSink() {};

    /** The snapshot starts; throws to reject it. */
    default void begin(SnapshotHeader header) {}

    /**
     * The next versions and tombstones, in the order of the {@linkplain SnapshotHeader#format format}. Their values are
     * parts of their frame.
     */
    default void versions(List<BorrowedVersion> versions) {}

    /** The next part of the session table. */
    default void sessions(byte[] part) {}

    /** The next part of the authors of revisions. A snapshot may have none. */
    default void authors(byte[] part) {}

    /** Returns a sink that shows the header to a check, which may throw, and then passes everything to this one. */
    default SnapshotSink after(Consumer<SnapshotHeader> check) {
        SnapshotSink next = this;
        return new SnapshotSink() {
            @Override
            public void begin(SnapshotHeader header) {
                check.accept(header);
                next.begin(header);
            }

            @Override
            public void versions(List<BorrowedVersion> versions) {
                next.versions(versions);
            }

            @Override
            public void sessions(byte[] part) {
                next.sessions(part);
            }

            @Override
            public void authors(byte[] part) {
                next.authors(part);
            }
        };
    }
}
