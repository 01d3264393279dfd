package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.paxos.model.Stamp;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds jumps of the leaders' clocks in the stamps of the log. Nobody knows whether the time before or after a jump was
 * right, so all times between them are in doubt. Used by one thread.
 */
final class ClockWatch {
    /** How far a new leader's clock may be behind that of the old one. */
    private static final long SKEW = 1_000;

    /** How far a leader's clock may differ from the archiver's. */
    private static final long LEAD = 10_000;

    private long highest;

    /** Whether the last stamp was from a clock that had gone back. */
    private boolean lags;

    private Part.@Nullable Doubt open;

    /** Continues after the stamps in an archive. */
    ClockWatch(Catalog catalog) {
        open = catalog.doubts().isEmpty() ? null : catalog.doubts().getLast();
        highest = Math.max(
                catalog.segments().stream()
                        .mapToLong(Part.Segment::millis)
                        .max()
                        .orElse(0),
                open == null ? 0 : open.toMillis());
        lags = open != null && open.toMillis() == highest;
    }

    /**
     * Returns the doubt that the next stamp raises.
     *
     * @param notBefore a time at which the slot was not chosen yet; 0 if none is known
     * @param now the time of the archiver, plus the {@linkplain ClusterTime#lead known lead} of the cluster
     */
    Optional<Part.Doubt> next(long slot, Stamp stamp, long notBefore, long now) {
        long millis = stamp.millis();
        long before = highest == 0 ? Math.min(millis, now) : highest;
        boolean back = millis < before - SKEW;
        boolean lagged = lags;
        lags = back || millis < notBefore - LEAD;
        highest = Math.max(Math.max(before, lags && !lagged ? notBefore : 0), Math.max(millis, stamp.jumpMillis()));
        boolean jumped = stamp.jumpMillis() > before;
        // A new leader whose clock was always ahead reports no jump, and looks like the end of a pause.
        boolean ahead = millis > now + LEAD && millis > before + LEAD;
        Part.Doubt doubt = new Part.Doubt(slot, Math.min(millis, before), highest);
        boolean known = open != null && open.contains(doubt.fromMillis() + SKEW) && open.contains(doubt.toMillis());
        // Writes with stamps that lag may have happened at any time up to the first stamp that does not.
        if (known || !(back || jumped || ahead || lags != lagged)) {
            return Optional.empty();
        }
        open = doubt;
        return Optional.of(doubt);
    }
}
