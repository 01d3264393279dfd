package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.Event;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.etcd.EtcdHistory;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshot;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The revisions of a backlog, from a snapshot of etcd. Used by one thread. */
final class SnapshotFeed implements AutoCloseable {
    private final EtcdSnapshot snapshot;
    private final EtcdHistory history;
    private final long last;
    private @Nullable Event ahead;

    /** Takes over the snapshot, and closes it also if this fails. */
    SnapshotFeed(EtcdSnapshot snapshot, long first, long last) throws IOException {
        this.snapshot = snapshot;
        this.last = last;
        try {
            history = snapshot.historyFrom(first);
            ahead = history.next();
        } catch (IOException | RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    /** Returns null after the last revision. */
    @Nullable Revision next() {
        if (ahead == null || ahead.getKv().getModRevision() > last) {
            return null;
        }
        Revision.Builder revision = new Revision.Builder(ahead.getKv().getModRevision());
        try {
            while (ahead != null && revision.add(ahead)) {
                ahead = history.next();
            }
            return revision.build();
        } catch (IOException | SnapshotException e) {
            throw SourceSnapshots.failure(e);
        }
    }

    @Override
    public void close() {
        try {
            snapshot.close();
        } catch (IOException e) {
            throw SourceSnapshots.failure(e);
        }
    }
}
