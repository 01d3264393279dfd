package dev.paxoskv.node.server.insight;

import dev.paxoskv.node.server.browse.Grouping;
import dev.paxoskv.node.server.browse.Place;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds folders that a user empties key by key, so that an undo can name the folder and the first revision. Queues and locks
 * delete keys all the time, so a series counts only while its folder shrinks. One thread adds, and another one checks.
 */
public final class DeletionSeries {
    private static final Grouping TOP_LEVEL = new Grouping(new byte[0], new byte[] {'/'});

    /** The limit for the sources between two checks. */
    private static final int MAX_SOURCES = 256;

    /** A series ends after this many checks without a deletion. */
    private static final int IDLE_CHECKS = 3;

    private final Map<Source, Deletion> added = new ConcurrentHashMap<>();
    private final Map<Source, Series> open = new HashMap<>();
    private long checks;

    private record Source(Place group, @Nullable String user) {}

    /** The deletions up to a check, and the keys that were left in their folder then. */
    private record Series(Deletion all, long check, long left, boolean isReported) {}

    /** Adds a small deletion. Does not block. */
    public void add(Deletion deletion) {
        byte[] key = deletion.knownPrefix();
        Place group = TOP_LEVEL.groupOf(key);
        // keys without a folder belong together if they start with the same byte
        Source source = new Source(group.prefix() ? group : new Place(Arrays.copyOf(key, 1), true), deletion.user());
        if (added.size() < MAX_SOURCES || added.containsKey(source)) {
            added.merge(source, deletion, Deletion::then);
        }
    }

    /** Returns the large series that have grown since the last check, each from its start. */
    public List<Deletion> check(ReadView view) {
        checks++;
        List<Deletion> large = new ArrayList<>();
        Map.copyOf(added).forEach((source, seen) -> {
            Deletion more = seen.firstRevision() <= view.revision() ? added.remove(source) : null;
            Series series = more == null ? null : open.compute(source, (_, before) -> extend(before, more, view));
            if (series != null && series.isReported()) {
                large.add(series.all());
            }
        });
        open.values().removeIf(series -> checks - series.check() >= IDLE_CHECKS);
        return large;
    }

    /** Returns null if new keys have replaced the deleted ones. */
    private @Nullable Series extend(@Nullable Series before, Deletion more, ReadView view) {
        Deletion all = ofFolder(before == null ? more : before.all().then(more));
        byte[] folder = all.knownPrefix();
        long left = view.count(folder, KeyRange.ofPrefix(folder).to());
        if (before != null && Arrays.equals(folder, before.all().prefix())) {
            if (left >= before.left()) {
                return null;
            }
            if (before.isReported()) {
                return new Series(all, checks, left, true);
            }
        }
        if (!all.isLarge() || left > 9 * all.keys()) {
            return new Series(all, checks, left, false);
        }
        // This visits the folder, which has at most ten keys for each deleted one. After a compaction, assume the
        // worst.
        Range atStart = Range.of(folder.length == 0 ? new byte[1] : folder, Keys.prefixEnd(folder))
                .withRevision(all.firstRevision() - 1)
                .withCountOnly();
        long lost = view.range(atStart) instanceof RangeReply then ? then.count() - left : all.keys();
        return 2 * lost > all.keys() ? new Series(all, checks, left, true) : null;
    }

    /** Cuts the prefix after its last slash, if it has one. */
    private static Deletion ofFolder(Deletion of) {
        byte[] prefix = of.knownPrefix();
        int end = prefix.length;
        while (end > 1 && prefix[end - 1] != '/') {
            end--;
        }
        return end <= 1
                ? of
                : new Deletion(of.firstRevision(), of.revision(), of.keys(), Arrays.copyOf(prefix, end), of.user());
    }
}
