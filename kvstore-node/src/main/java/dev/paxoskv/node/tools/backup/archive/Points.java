package dev.paxoskv.node.tools.backup.archive;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** Finds points in time in an archive. A point whose state is not certain is an {@link UnreachablePointException}. */
record Points(ArchiveFiles files, Catalog catalog, Clock clock) {
    static final String BACKWARDS = "--from is after --to. Give the older point with --from";

    /** Returns where the state of a point is. */
    ReplayPoint exactly(PointInTime point) throws IOException {
        if (point instanceof PointInTime.Revision(long revision)) {
            long oldest = catalog.windows().getFirst().firstRevision();
            if (revision < oldest) {
                throw new UnreachablePointException(
                        "revision " + revision + " is before the oldest restorable revision, " + oldest);
            }
        } else {
            requireKnown(millis(point));
        }
        return near(point);
    }

    /** Returns where a list of changes begins. */
    ReplayPoint start(PointInTime point) throws IOException {
        if (!(point instanceof PointInTime.Revision)) {
            requirePast(millis(point));
        }
        return near(point);
    }

    boolean isBeforeTheStart(PointInTime point) {
        RestoreWindow oldest = catalog.windows().getFirst();
        return point instanceof PointInTime.Revision(long revision)
                ? revision < oldest.firstRevision()
                : millis(point) < oldest.fromMillis();
    }

    /** Returns the last restorable point up to this one, or else the first of all. */
    ReplayPoint near(PointInTime point) throws IOException {
        if (point instanceof PointInTime.Revision(long revision)) {
            RestoreWindow window = newest(each -> each.firstRevision() <= revision);
            return new ReplayPoint(window, window.lastSlot(), revision);
        }
        long millis = millis(point);
        RestoreWindow window = newest(each -> each.fromMillis() <= millis);
        return new ReplayPoint(window, lastSlotBefore(window, millis), ReplayPoint.ANY);
    }

    private RestoreWindow newest(Predicate<RestoreWindow> condition) {
        List<RestoreWindow> windows = catalog.windows();
        return windows.reversed().stream().filter(condition).findFirst().orElse(windows.getFirst());
    }

    long millis(PointInTime point) {
        return millis(point, clock);
    }

    static long millis(PointInTime point, Clock clock) {
        return switch (point) {
            case PointInTime.Time(Instant time) -> time.toEpochMilli();
            case PointInTime.Ago(Duration distance) -> clock.millis() - distance.toMillis();
            case PointInTime.Revision _ -> throw new IllegalArgumentException("a revision is not a time");
        };
    }

    private void requirePast(long millis) {
        if (millis > clock.millis()) {
            throw new ArchiveException(Times.local(millis) + " is in the future");
        }
    }

    private void requireKnown(long millis) {
        requirePast(millis);
        String time = Times.local(millis);
        for (Part.Doubt doubt : catalog.doubts()) {
            if (doubt.contains(millis)) {
                throw new UnreachablePointException(
                        "the state at " + time + " is uncertain, because a clock jumped between "
                                + Times.local(doubt.fromMillis()) + " and " + Times.local(doubt.toMillis())
                                + ". Use a revision; 'paxoskv archive log' shows them");
            }
        }
        RestoreWindow window = newest(each -> each.fromMillis() <= millis);
        if (millis < window.fromMillis()) {
            throw new UnreachablePointException(
                    time + " is before the oldest restorable time, " + Times.local(window.fromMillis()));
        }
        if (millis > window.toMillis()) {
            throw beyond(window, time, "time, " + Times.withAge(window.toMillis()));
        }
    }

    /** Returns the error for a point after the end of a window. */
    UnreachablePointException beyond(RestoreWindow window, String point, String end) {
        return new UnreachablePointException(catalog.gapAfter(window)
                .map(gap -> point + " is in the gap " + gap.text())
                .orElse(point + " is after the newest restorable " + end));
    }

    private long lastSlotBefore(RestoreWindow window, long millis) throws IOException {
        for (Part.Segment part : window.segments()) {
            if (part.millis() < millis) {
                continue;
            }
            LogCursor log = new LogCursor(files, List.of(part));
            for (long slot = Math.max(part.first(), window.firstSlot() + 1); slot <= part.last(); slot++) {
                if (LogSegment.millis(log.segmentOf(slot).entry(slot)) >= millis) {
                    return slot - 1;
                }
            }
        }
        return window.lastSlot();
    }
}
