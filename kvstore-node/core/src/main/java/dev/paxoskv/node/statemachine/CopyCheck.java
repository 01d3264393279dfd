package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.FollowOperation.Change;
import dev.paxoskv.node.statemachine.command.FollowOperation.Deleted;
import dev.paxoskv.node.statemachine.command.FollowOperation.Written;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether revisions of etcd fit the stored keys, before any of them is applied. A transaction of the store would need
 * memory for each key of a deleted range. This needs it only for each change of the command.
 */
final class CopyCheck {
    private final StateStore store;

    /** The last version of each key that a change has named. It hides the stored one. */
    private final NavigableMap<byte[], VersionInfo> named = new TreeMap<>(Keys.ORDER);

    /** The stored keys that ranges have deleted: so far, and before the current revision. */
    private final Spans deleted = new Spans();

    private final Spans deletedEarlier = new Spans();
    private final List<Span> ofRevision = new ArrayList<>();
    private long revision;

    /** The keys from the first to the last that have a lease; all of them for lease 0. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Span(long lease, byte[] first, byte[] last) {}

    private CopyCheck(StateStore store, long revision) {
        this.store = store;
        this.revision = revision;
    }

    static boolean passes(ApplyRevisions copy, StateStore store) {
        return copy.revisions().stream().allMatch(new CopyCheck(store, copy.expectedRevision())::next);
    }

    private boolean next(List<Change> changes) {
        revision++;
        ofRevision.forEach(deletedEarlier::add);
        ofRevision.clear();
        return changes.stream().allMatch(change -> switch (change) {
            case Written put -> put(put);
            case Deleted delete -> delete.isRange() ? deleteRange(delete) : change(delete.key(), tombstone(revision));
        });
    }

    /** etcd can write a key more than once in a revision, and can delete it and create it again. */
    private boolean put(Written put) {
        VersionInfo before = last(put.key());
        boolean continues =
                before != null && put.createRevision() == before.createRevision() && put.version() > before.version();
        return (continues || put.createRevision() == revision)
                && change(put.key(), new VersionInfo(revision, put.createRevision(), put.version(), put.lease(), 0));
    }

    private boolean change(byte[] key, VersionInfo next) {
        VersionInfo before = last(key);
        named.put(key, next);
        return before == null || before.modRevision() < revision;
    }

    private @Nullable VersionInfo last(byte[] key) {
        if (named.containsKey(key)) {
            return named.get(key);
        }
        VersionInfo stored = store.info(key);
        if (stored == null || deletedEarlier.contain(key, stored.lease())) {
            return null;
        }
        return deleted.contain(key, stored.lease()) ? tombstone(revision) : stored;
    }

    private boolean deleteRange(Deleted delete) {
        KeyRange range = KeyRange.of(delete.key(), delete.rangeEnd());
        long count = deleteStored(delete, range);
        for (Map.Entry<byte[], VersionInfo> each :
                named.tailMap(range.from(), true).entrySet()) {
            if (!Keys.isBefore(each.getKey(), range.to())) {
                break;
            }
            VersionInfo before = each.getValue();
            if (before.version() != 0 && delete.selects(before.lease())) {
                if (before.modRevision() == revision) {
                    return false;
                }
                each.setValue(tombstone(revision));
                count++;
            }
        }
        return count == delete.count();
    }

    private long deleteStored(Deleted delete, KeyRange range) {
        long count = 0;
        byte[] last = range.from();
        VersionCursor stored = store.range(range.from(), range.to());
        while (stored.next()) {
            long lease = stored.info().lease();
            if (delete.selects(lease) && !named.containsKey(stored.key()) && !deleted.contain(stored.key(), lease)) {
                last = stored.key();
                count++;
            }
        }
        if (count > 0) {
            ofRevision.add(new Span(delete.lease(), range.from(), last));
            deleted.add(ofRevision.getLast());
        }
        return count;
    }

    private static VersionInfo tombstone(long revision) {
        return new VersionInfo(revision, 0, 0, 0, 0);
    }

    private static final class Spans {
        /** The last key of each span by its first one. The spans of a lease do not overlap. */
        private final Map<Long, NavigableMap<byte[], byte[]>> byLease = new TreeMap<>();

        void add(Span span) {
            Map.Entry<byte[], byte[]> left = around(span.first(), span.lease());
            Map.Entry<byte[], byte[]> right = around(span.last(), span.lease());
            NavigableMap<byte[], byte[]> spans = byLease.computeIfAbsent(span.lease(), _ -> new TreeMap<>(Keys.ORDER));
            spans.subMap(span.first(), true, span.last(), true).clear();
            spans.put(left == null ? span.first() : left.getKey(), right == null ? span.last() : right.getValue());
        }

        boolean contain(byte[] key, long lease) {
            return around(key, 0) != null || around(key, lease) != null;
        }

        private Map.@Nullable Entry<byte[], byte[]> around(byte[] key, long lease) {
            NavigableMap<byte[], byte[]> spans = byLease.get(lease);
            Map.Entry<byte[], byte[]> span = spans == null ? null : spans.floorEntry(key);
            return span != null && Keys.compare(key, span.getValue()) <= 0 ? span : null;
        }
    }
}
