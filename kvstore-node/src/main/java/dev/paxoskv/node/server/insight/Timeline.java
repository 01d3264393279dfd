package dev.paxoskv.node.server.insight;

import dev.paxoskv.client.internal.wire.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The last hour of figures of a cluster and its recent events, in limited memory. Times are milliseconds since 1970. Not thread-safe. */
public final class Timeline {
    /** The limit for deletions, and separately for all other events, so that neither can displace the other. */
    public static final int MAX_EVENTS = 200;

    static final long SPAN_MILLIS = 3_600_000;
    static final long LEAST_STEP_MILLIS = 2_500;

    /** Smaller deletions are an event if together they remove this many keys, and a tenth of all. */
    private static final int LEAST_LOSS = 100;

    private final NavigableMap<Long, Figures> figures = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private final NavigableMap<Long, Event> deletions = new TreeMap<>();
    private @Nullable Seen last;
    private @Nullable Seen measured;
    private long firstMillis = Long.MAX_VALUE;
    private long countedRevision;
    private long countedKeys;

    private record Seen(long millis, ClusterStatus status) {}

    /** The figures of the interval that ends at a time. */
    public record Point(long millis, Figures figures) {}

    /** The points from old to new, and the events from new to old. */
    public record Past(List<Point> points, List<Event> events) {}

    /** Adds what has changed since the last status. */
    public void observe(long millis, ClusterStatus status) {
        StatusChanges.between(
                        last == null ? null : last.status(), status, millis, last == null ? 0 : millis - last.millis())
                .forEach(this::add);
        firstMillis = Math.min(firstMillis, millis);
        last = new Seen(millis, status);
        if (measured == null) {
            measured = last;
        } else if (Math.abs(millis - measured.millis()) >= LEAST_STEP_MILLIS) {
            figures.tailMap(millis).clear(); // the clock was set back
            figures.put(millis, Intervals.between(measured.status(), status));
            figures.headMap(millis - SPAN_MILLIS).clear();
            measured = last;
        }
    }

    /** Adds a deletion, unless it is known. A series that has grown replaces its earlier event, and keeps that time. */
    public void deleted(long millis, Deletion deletion) {
        long start = millis;
        for (Event known : List.copyOf(
                deletions.subMap(deletion.firstRevision(), deletion.revision()).values())) {
            Deletion earlier = known.deletion();
            if (earlier != null && earlier.firstRevision() == deletion.firstRevision()) {
                deletions.remove(earlier.revision());
                start = known.millis();
            }
        }
        add(Event.of(start, deletion));
    }

    /**
     * Notices if many keys have disappeared since the last call, beyond the known deletions.
     *
     * @param deleted the keys that requests have deleted since then; the end of a lease is nothing to undo
     */
    public void count(long millis, long revision, long keys, long deleted) {
        long known = deletions.tailMap(countedRevision, false).values().stream()
                .map(Event::deletion)
                .filter(Objects::nonNull)
                .mapToLong(Deletion::keys)
                .sum();
        long lost = Math.min(deleted, countedKeys - keys);
        if (lost - known >= Math.max(LEAST_LOSS, countedKeys / 10)) {
            add(Event.of(millis, new Deletion(countedRevision + 1, revision, lost, new byte[0], null)));
        }
        countedRevision = revision;
        countedKeys = keys;
    }

    /** Takes from another member what has happened before the first observation. It can be repeated. */
    public void adopt(Past other) {
        other.points().stream()
                .filter(point -> point.millis() < firstMillis)
                .forEach(point -> figures.put(point.millis(), point.figures()));
        other.events().reversed().stream()
                .filter(event -> event.millis() < firstMillis)
                .forEach(this::adopt);
    }

    private void adopt(Event event) {
        Deletion deletion = event.deletion();
        if (deletion != null && deletion.knownPrefix().length > 0) {
            deletions.remove(deletion.revision()); // this node may have seen only the end of a series
            deleted(event.millis(), deletion);
        } else if (!events.contains(event)) {
            add(event);
        }
    }

    private void add(Event event) {
        if (event.deletion() != null) {
            deletions.putIfAbsent(event.deletion().revision(), event);
            if (deletions.size() > MAX_EVENTS) {
                deletions.pollFirstEntry();
            }
        } else if (events.stream().noneMatch(known -> isSame(known, event))) {
            events.add(event);
            events.sort(Comparator.comparingLong(Event::millis));
            if (events.size() > MAX_EVENTS) {
                events.removeFirst();
            }
        }
    }

    /** Two reports of an election or a start can differ a little in their time. */
    private static boolean isSame(Event one, Event other) {
        return one.text().equals(other.text())
                && (one.kind().equals("election")
                        || (one.kind().equals("member")
                                && Math.abs(one.millis() - other.millis()) < LEAST_STEP_MILLIS));
    }

    /** Returns the points from a time on, and all events. */
    public Past since(long millis) {
        return new Past(
                figures.tailMap(millis).entrySet().stream()
                        .map(each -> new Point(each.getKey(), each.getValue()))
                        .toList(),
                Stream.concat(events.stream(), deletions.values().stream())
                        .sorted(Comparator.comparingLong(Event::millis))
                        .toList()
                        .reversed());
    }
}
