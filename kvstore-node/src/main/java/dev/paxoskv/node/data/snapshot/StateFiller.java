package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.statemachine.StateRestorer;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.StateSink;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fills a {@link StateSink} with the content of a snapshot. Call {@link #complete()} when the reader reports that the
 * snapshot is complete; before that, the sink must not be used. Not thread-safe. Keeps the session table in memory.
 */
public final class StateFiller implements SnapshotSink {
    private final StateSink sink;
    private final Limits limits;
    private final boolean withSessions;
    private final ByteArrayOutputStream sessions = new ByteArrayOutputStream();
    private final ByteArrayOutputStream authors = new ByteArrayOutputStream();
    private @Nullable SnapshotHeader header;

    private StateFiller(StateSink sink, Limits limits, boolean withSessions) {
        this.sink = sink;
        this.limits = limits;
        this.withSessions = withSessions;
    }

    /**
     * Creates a filler for a member of the same cluster, which keeps everything.
     *
     * @param sink receives the state
     * @param limits the limits of this member
     */
    public static StateFiller sameCluster(StateSink sink, Limits limits) {
        return new StateFiller(sink, limits, true);
    }

    /** Creates a filler for the first member of a new cluster, without the sessions of members that do not exist there. */
    public static StateFiller otherCluster(StateSink sink, Limits limits) {
        return new StateFiller(sink, limits, false);
    }

    @Override
    public void begin(SnapshotHeader begun) {
        if (begun.limits() != limits.fingerprint()) {
            throw new SnapshotException(
                    "the snapshot is from a cluster with other limits for keys, values and requests."
                            + " Use the version of PaxosKV that wrote it");
        }
        header = begun;
        if (begun.format() != SnapshotFormat.BY_KEY) {
            sink.expectRevisionOrder(begun.compactRevision());
        }
    }

    @Override
    public void versions(List<BorrowedVersion> versions) {
        sink.addAll(versions);
    }

    @Override
    public void sessions(byte[] part) {
        sessions.writeBytes(part);
    }

    @Override
    public void authors(byte[] part) {
        authors.writeBytes(part);
    }

    /**
     * Writes the counters and the sessions, once the snapshot is complete.
     *
     * @return the header of the snapshot
     */
    public SnapshotHeader complete() {
        SnapshotHeader begun = header;
        if (begun == null) {
            throw new IllegalStateException("nothing was read");
        }
        byte[] tables = sessions.toByteArray();
        StateRestorer.complete(sink, begun.counters(), withSessions ? tables : StateRestorer.withoutSessions(tables));
        StateRestorer.addAuthors(sink, authors.toByteArray());
        return begun;
    }
}
