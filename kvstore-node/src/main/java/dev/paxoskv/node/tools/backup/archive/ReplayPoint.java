package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;

/**
 * Where a replay starts or ends: after a slot, or earlier after the command that creates a revision.
 *
 * @param revision {@link #ANY} to end at the slot
 */
record ReplayPoint(RestoreWindow window, long slot, long revision) {
    static final long ANY = Long.MAX_VALUE;

    static ReplayPoint endOf(RestoreWindow window) {
        return new ReplayPoint(window, window.lastSlot(), ANY);
    }

    /** The snapshots from which a replay can start, the newest first. At least one. */
    List<Part.Snapshot> bases() {
        List<Part.Snapshot> earlier = window.snapshots().reversed().stream()
                .filter(snapshot -> snapshot.slot() <= slot && snapshot.revision() <= revision)
                .toList();
        return earlier.isEmpty() ? List.of(window.snapshots().getFirst()) : earlier;
    }

    /** Returns the revision after a command; 0 if it changed nothing. */
    static long revisionAfter(Outcome outcome) {
        return outcome instanceof Outcome.Applied(Reply reply, boolean repeated) && !repeated ? reply.revision() : 0;
    }
}
