package dev.paxoskv.node.tools.backup.archive;

import java.util.List;

/**
 * Slots that can all be restored: a snapshot, and the log after it without a gap.
 *
 * @param snapshots at least one, by slot
 * @param segments by slot; each ends after the one before, and may overlap it
 * @param toMillis the latest time whose state is known
 */
public record RestoreWindow(List<Part.Snapshot> snapshots, List<Part.Segment> segments, long toMillis) {
    public long firstSlot() {
        return snapshots.getFirst().slot();
    }

    public long lastSlot() {
        return segments.isEmpty() ? firstSlot() : segments.getLast().last();
    }

    /** The earliest time whose state is known. */
    public long fromMillis() {
        return snapshots.getFirst().millis();
    }

    public long firstRevision() {
        return snapshots.getFirst().revision();
    }
}
