package dev.paxoskv.node.simulation.oracles;

import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.simulation.clients.Operations.ClientWrite;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A simple model of the store, independent of the state machine. It computes the result of each write, and the value of
 * each key at each revision.
 */
public final class ReferenceStore {
    private final Map<Long, Result> results = new TreeMap<>();
    private final Map<String, NavigableMap<Long, Value>> values = new TreeMap<>();
    private long revision = 1;

    /**
     * The result of a write.
     *
     * @param revision the revision of the store after it
     * @param succeeded whether its condition held
     */
    public record Result(long revision, boolean succeeded) {}

    private record Value(@Nullable String text) {}

    /** Applies a new write. */
    public Result apply(long number, ClientWrite write) {
        Result result = switch (write) {
            case Operations.Put put -> set(put.key(), put.value());
            case Operations.Delete delete ->
                value(delete.key(), revision) == null ? new Result(revision, true) : set(delete.key(), null);
            case Operations.TokenWrite token ->
                token.token() == revision + 1 ? set(token.key(), token.value()) : new Result(revision, false);
            case Operations.CompareAndSet swap ->
                Objects.equals(value(swap.key(), revision), swap.expected())
                        ? set(swap.key(), swap.value())
                        : new Result(revision, false);
        };
        results.put(number, result);
        return result;
    }

    private Result set(String key, @Nullable String value) {
        revision++;
        values.computeIfAbsent(key, absent -> new TreeMap<>()).put(revision, new Value(value));
        return new Result(revision, true);
    }

    /** Copies the changes of an operation that this model does not support, up to a revision. */
    void follow(ReadView view, long upTo) {
        VersionCursor changes = view.changes(revision + 1, 0);
        while (changes.next() && changes.info().modRevision() <= upTo) {
            revision = changes.info().modRevision();
            String value = changes.info().version() == 0
                    ? null
                    : Operations.text(changes.version().value());
            values.computeIfAbsent(Operations.text(changes.key()), absent -> new TreeMap<>())
                    .put(revision, new Value(value));
        }
        revision = Math.max(revision, upTo);
    }

    /** The keys with a prefix that changed at a revision. */
    public SortedSet<String> changedAt(long atRevision, String prefix) {
        SortedSet<String> changed = new TreeSet<>();
        values.forEach((key, versions) -> {
            if (key.startsWith(prefix) && versions.containsKey(atRevision)) {
                changed.add(key);
            }
        });
        return changed;
    }

    /** The revisions at which a key got a value. */
    public List<Long> revisionsOf(String key, String value) {
        return values.getOrDefault(key, new TreeMap<>()).entrySet().stream()
                .filter(version -> value.equals(version.getValue().text()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The result of a write; null if it was never applied. */
    @Nullable Result result(long number) {
        return results.get(number);
    }

    /** The value of a key at a revision; null if it did not exist. */
    public @Nullable String value(String key, long atRevision) {
        NavigableMap<Long, Value> versions = values.get(key);
        Map.Entry<Long, Value> version = versions == null ? null : versions.floorEntry(atRevision);
        return version == null ? null : version.getValue().text();
    }

    /** The store's revision. */
    public long revision() {
        return revision;
    }

    /** The keys that exist now, with their values. */
    NavigableMap<String, String> live() {
        NavigableMap<String, String> live = new TreeMap<>();
        for (String key : values.keySet()) {
            String value = value(key, revision);
            if (value != null) {
                live.put(key, value);
            }
        }
        return live;
    }
}
