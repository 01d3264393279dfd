package dev.paxoskv.operator.observe;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Measures for how long states have lasted without a break. A new operator starts again, which only delays a report. Thread-safe. */
public final class Timers<T> {
    /** Deleted objects are forgotten when there are more. */
    private static final int MAX_OBJECTS = 10_000;

    private final SequencedMap<String, Map<T, Instant>> starts = new LinkedHashMap<>();

    /** Replaces the states of the object with this UID, and returns the age of each. */
    public synchronized Map<T, Duration> update(String uid, Collection<T> states, Instant now) {
        Map<T, Instant> since = Objects.requireNonNullElseGet(starts.remove(uid), HashMap::new);
        since.keySet().retainAll(states);
        states.forEach(state -> since.putIfAbsent(state, now));
        if (!since.isEmpty()) {
            starts.put(uid, since);
        }
        if (starts.size() > MAX_OBJECTS) {
            var _ = starts.pollFirstEntry();
        }
        return since.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, start -> Duration.between(start.getValue(), now)));
    }
}
