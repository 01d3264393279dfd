package dev.paxoskv.node.data.snapshot.etcd;

import dev.paxoskv.etcd.Event;
import dev.paxoskv.etcd.KeyValue;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The changes in a snapshot of etcd, as the events of a watch on all keys. For one thread. */
public final class EtcdHistory {
    private final BoltCursor all;
    private final long first;

    EtcdHistory(BoltCursor all, long first) {
        this.all = all;
        this.first = first;
    }

    /** Returns null after the last event. */
    public @Nullable Event next() throws IOException {
        while (all.next()) {
            long revision = EtcdRecords.revision(all.key());
            if (revision >= first && !EtcdRecords.isMarker(all.key(), all.value())) {
                byte[] stored = all.value();
                boolean deleted =
                        EtcdRecords.change(all.key(), stored).version().isTombstone();
                return Event.newBuilder()
                        .setType(deleted ? Event.EventType.DELETE : Event.EventType.PUT)
                        .setKv(KeyValue.newBuilder().mergeFrom(stored).setModRevision(revision))
                        .build();
            }
        }
        return null;
    }
}
