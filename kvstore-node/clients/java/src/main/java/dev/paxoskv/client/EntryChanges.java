package dev.paxoskv.client;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.WatchEvent.Change;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between the entries of a copy and their changes. */
final class EntryChanges {
    private EntryChanges() {}

    /** Applies a change, and returns it with the entry that it has replaced. */
    static Change apply(Change change, Map<Bytes, Entry> entries) {
        if (change.deleted()) {
            return deletion(change.key(), change.modRevision(), entries.remove(change.key()));
        }
        Entry entry = new Entry(
                change.key(),
                change.value(),
                change.createRevision(),
                change.modRevision(),
                change.version(),
                change.lease());
        return put(entry, entries.put(change.key(), entry));
    }

    /** Returns the changes from one state to another at this revision, by key. */
    static List<Change> between(Map<Bytes, Entry> before, Map<Bytes, Entry> after, long revision) {
        Stream<Change> deletions = before.values().stream()
                .filter(old -> !after.containsKey(old.key()))
                .map(old -> deletion(old.key(), revision, old));
        Stream<Change> puts = after.values().stream()
                .filter(entry -> !entry.equals(before.get(entry.key())))
                .map(entry -> put(entry, before.get(entry.key())));
        return Stream.concat(deletions, puts)
                .sorted(Comparator.comparing(Change::key))
                .toList();
    }

    private static Change put(Entry entry, @Nullable Entry replaced) {
        return new Change(
                "put",
                entry.key(),
                entry.value(),
                entry.createRevision(),
                entry.modRevision(),
                entry.version(),
                entry.lease(),
                replaced);
    }

    private static Change deletion(Bytes key, long revision, @Nullable Entry replaced) {
        return new Change("delete", key, Bytes.EMPTY, 0, revision, 0, null, replaced);
    }
}
