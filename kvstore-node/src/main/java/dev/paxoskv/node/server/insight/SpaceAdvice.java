package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.MemberStatus;
import java.util.Locale;

/** Says what takes the space of a member, and what frees it. */
final class SpaceAdvice {
    private SpaceAdvice() {}

    static String of(MemberStatus.Space space) {
        MemberStatus.Shares shares = space.shares();
        if (shares == null) {
            return "Delete keys and compact, or give it more disk space or heap. Its log says which it lacks.";
        }
        if (shares.lacksMemory()) {
            return "The index and the leases fill the heap. Compact, delete keys or revoke leases, or raise the heap.";
        }
        String parts = "Current data takes %s, history %s, and the log %s. "
                .formatted(size(shares.dataBytes()), size(shares.historyBytes()), size(shares.logBytes()));
        if (shares.deadBytes() > shares.dataBytes() + shares.historyBytes() + shares.logBytes()) {
            return parts + "The other " + size(shares.deadBytes())
                    + " are dead space, which a full member frees by itself, or foreign files in its data directory."
                    + " If this lasts, move such files away, or add space.";
        }
        // users cannot shorten the log, so it decides only if little else is left
        if (shares.logBytes() > 9 * (shares.dataBytes() + shares.historyBytes())) {
            return parts
                    + "A full member shortens its log by itself. If this lasts, add space, and check for other files on the volume.";
        }
        return parts
                + (shares.historyBytes() > shares.dataBytes()
                        ? "Compact the history with paxoskv compact REVISION, and wait a minute, before you delete any keys. paxoskv top --sort bytes shows who writes the most."
                        : "Add space, or delete keys and then compact. paxoskv top shows the largest prefixes.");
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }
}
