package dev.paxoskv.node.server.undo;

import dev.paxoskv.node.data.undo.Cut;
import dev.paxoskv.node.data.undo.NewSegments;
import dev.paxoskv.node.data.undo.NoRoomException;
import dev.paxoskv.node.data.undo.UndoFiles;
import dev.paxoskv.node.statemachine.KeptView;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.undo.Recording;
import dev.paxoskv.node.undo.Span;
import java.io.IOException;
import java.time.Duration;

/**
 * Copies changes from the store to segments. The store is their buffer: it keeps them despite a compaction and across restarts,
 * until they are durable here. So no write waits for this work. Used by one thread.
 */
final class Recorder {

    /** Changes are recorded after this time, after this many revisions, or when they are compacted. */
    private static final long DUE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final int DUE_REVISIONS = 4096;

    private final UndoFiles files;
    private final NewSegments segments;
    private final Surroundings around;
    private final int runBytes;

    /** The revision up to which nothing is left to do; 0 before the first step. */
    private long done;

    /** The revision up to which changes are due. */
    private long due;

    private long idleNanos;

    Recorder(UndoFiles files, NewSegments segments, Surroundings around, int runBytes) {
        this.files = files;
        this.segments = segments;
        this.around = around;
        this.runBytes = runBytes;
        idleNanos = around.nanoTime().getAsLong();
    }

    /** Records one segment if changes are due, and returns whether it has. */
    boolean step(ReadView view, boolean hasRoom) throws IOException {
        KeptView kept = view.kept();
        if (kept.released().isEmpty()) {
            return false;
        }
        // the store is further on if its state was replaced, or if it has given up changes
        long start = done == 0
                ? kept.released().getAsLong()
                : Math.max(done, kept.state().compactRevision());
        release(Span.endOf(files.spans(), start));
        long now = around.nanoTime().getAsLong();
        if (done >= view.revision()) {
            idleNanos = now;
            return false;
        }
        if (!hasRoom) {
            skip(view.revision());
            return false;
        }

        if (view.compactRevision() > done || view.revision() - done >= DUE_REVISIONS || now - idleNanos >= DUE_NANOS) {
            due = view.revision();
            idleNanos = now;
        }
        return done < Math.min(due, view.revision()) && record(kept);
    }

    private boolean record(KeptView kept) throws IOException {
        try (ReadView.Hold _ = kept.state().hold()) {
            Recording recording = new Recording(kept, done, runBytes);
            try {
                segments.record(recording, around.millis().getAsLong());
                release(recording.span().last());
            } catch (NoRoomException _) {
                skip(recording.span().last());
            }
        }
        return true;
    }

    private void skip(long revision) {
        files.skip(revision, Cut.Cause.SPACE);
        release(revision);
    }

    private void release(long revision) {
        if (revision > done) {
            done = revision;
            around.released().accept(revision);
        }
    }
}
