package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.KeptView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads changes from the store for a new {@link Segment}, in sorted runs of a limited size. The caller holds the view. */
public final class Recording {
    /** The memory for a change, beside its key and value. */
    private static final int CHANGE_BYTES = 256;

    private final KeptView view;
    private final long after;
    private final int runBytes;
    private final VersionCursor cursor;
    private boolean hasNext;
    private long last;
    private long endMillis;
    private boolean isComplete;

    /**
     * Begins with the changes after a revision that the view can read.
     *
     * @param runBytes the segment ends with the revision that reaches this size. One of twice that size gets several runs
     */
    public Recording(KeptView view, long after, int runBytes) {
        this.view = view;
        this.after = after;
        this.runBytes = runBytes;
        cursor = view.state().scanChanges(after + 1, 0);
        hasNext = cursor.next();
        last = after;
    }

    /** Whether the runs so far end with a whole revision. */
    public boolean isComplete() {
        return isComplete;
    }

    /** The revisions of the runs so far. */
    public Span span() {
        long start = view.millisOf(after);
        return new Span(after, last, start == 0 ? view.millisOf(after + 1) : start, endMillis, view.doubt());
    }

    /** Returns the next changes, {@linkplain Change#BY_KEY sorted by key}. */
    public List<Change> nextRun() {
        boolean continuesRevision = last > after;
        long first = hasNext ? cursor.info().modRevision() : 0;
        List<Change> run = new ArrayList<>();
        Map<ByteBuffer, Version> newest = new HashMap<>();
        Origin origin = Origin.UNKNOWN;
        for (long bytes = 0; hasNext && bytes < 2L * runBytes; hasNext = cursor.next()) {
            long revision = cursor.info().modRevision();
            if (revision != last && (continuesRevision || bytes >= runBytes)) {
                break;
            }
            if (revision != origin.revision()) {
                origin = new Origin(revision, view.millisOf(revision), view.authorOf(revision));
                endMillis = Math.max(endMillis, origin.millis());
            }
            last = revision;
            byte[] key = cursor.key();
            Version version = cursor.version();
            Version replaced = newest.put(ByteBuffer.wrap(key), version);
            run.add(new Change(
                    key, origin, version.subRevision(), version.isTombstone(), _ -> previous(key, replaced, first)));
            bytes += CHANGE_BYTES + key.length + version.value().length;
        }
        isComplete = !hasNext || cursor.info().modRevision() > last;
        if (!hasNext) {
            last = view.state().revision(); // a revision can be empty
        }
        run.sort(Change.BY_KEY);
        return run;
    }

    /** Only the first change of a key in a run needs a read of the store. */
    private @Nullable OldValue previous(byte[] key, @Nullable Version replaced, long firstRevision) {
        KeyValue entry = replaced == null
                ? view.state().before(key, firstRevision)
                : replaced.isTombstone() ? null : KeyValue.of(key, replaced);
        return entry == null ? null : new OldValue(entry, false);
    }
}
