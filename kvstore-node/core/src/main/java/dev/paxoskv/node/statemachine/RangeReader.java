package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.CommandBudget;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Bounds;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SortOrder;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.ReplySize;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answers range requests by etcd's rules: filter, then sort, then limit. The cost is that of the entries in the reply, plus a
 * {@linkplain StateView#count count}. A sort, or a filter with few matches, costs a scan of the whole range.
 */
final class RangeReader {

    /** The count of a reply if the reader did not need it and stopped at the limit. */
    private static final long UNCOUNTED = -1;

    /** A reply has this size before further entries go to a tail, so that usual ranges pass the index only once. */
    private static final int HEAD_BYTES = 512 << 10;

    /** A tail is worth its steps from this multiple of the size of the reply on. */
    private static final int LEAST_TAIL_FACTOR = 3;

    private final StateView view;
    private final long revision;
    private final long compactRevision;
    private final CommandBudget budget;
    private @Nullable RangeTail tail;
    private long enoughBytes = Long.MAX_VALUE;

    /**
     * Creates a reader of the current state of {@code view}.
     *
     * @param revision the current revision
     * @param compactRevision the lowest revision that can be read, if anything was compacted
     */
    RangeReader(StateView view, long revision, long compactRevision, CommandBudget budget) {
        this.view = view;
        this.revision = revision;
        this.compactRevision = compactRevision;
        this.budget = budget;
    }

    /** Leaves most entries of a large range to an empty tail, unless they are sorted or filtered. */
    RangeReader withTail(RangeTail empty) {
        tail = empty;
        return this;
    }

    /** Ends the reply like a limit, without a count, once its entries have this size. Only for ranges in the order of their keys. */
    RangeReader upTo(long bytes) {
        enoughBytes = bytes;
        return this;
    }

    /** Returns the error for a read at a revision, or null if it can be read. */
    static @Nullable ErrorCode checkRevision(long wanted, long current, long compacted) {
        if (wanted > current) {
            return ErrorCode.FUTURE_REVISION;
        }
        return wanted > 0 && wanted < compacted ? ErrorCode.COMPACTED : null;
    }

    /** Returns the reply, a {@link RangeReply} or a {@link Failure}. Without {@code counted}, the count may be missing. */
    Reply read(Range range, boolean counted) {
        ErrorCode error = checkRevision(range.revision(), revision, compactRevision);
        if (error != null) {
            return new Failure(error, revision);
        }
        boolean current = range.revision() <= 0 || range.revision() == revision;
        StateView at = current ? view : view.at(range.revision());
        if (KeyRange.isSingle(range.rangeEnd())) {
            return readKey(range, at);
        }
        KeyRange keys = KeyRange.of(range.key(), range.rangeEnd());
        if (keys.isEmpty()) {
            return new RangeReply(revision, List.of(), 0, false);
        }
        if (!current && !budget.examineHistory(view.changesSince(range.revision()))) {
            return failure(ErrorCode.TOO_MANY_KEYS);
        }
        if (range.countOnly()) {
            long count = count(range, at, keys, 0);
            return count < 0 ? failure(ErrorCode.TOO_MANY_KEYS) : new RangeReply(revision, List.of(), count, false);
        }
        return readKeys(range, at, keys, counted);
    }

    private Reply readKey(Range range, StateView at) {
        Version version = range.keysOnly() || range.countOnly() ? null : at.get(range.key());
        VersionInfo info = version == null ? at.info(range.key()) : version.info();
        if (info == null) {
            return new RangeReply(revision, List.of(), 0, false);
        }
        if (!budget.examineValue(info)) {
            return failure(ErrorCode.TOO_MANY_KEYS);
        }
        if (range.countOnly() || !passes(range.bounds(), info)) {
            return new RangeReply(revision, List.of(), 1, false);
        }
        KeyValue entry = version == null ? KeyValue.of(range.key(), info) : KeyValue.of(range.key(), version);
        return budget.take(entry)
                ? new RangeReply(revision, List.of(entry), 1, false)
                : failure(ErrorCode.REPLY_TOO_LARGE);
    }

    /**
     * Returns the number of keys in a range, or -1 if the limit is exceeded. At an older revision, a count may have to visit
     * the keys, so they count as examined.
     *
     * @param visited the number of keys that the reader has already visited
     */
    private long count(Range range, StateView at, KeyRange keys, long visited) {
        long current = view.count(keys.from(), keys.to());
        if (at.equals(view)) {
            return current;
        }
        // each later change created at most one key, so a count that must fail does not have to visit the range
        boolean mayFit = budget.hasKeys(current - visited)
                || budget.hasKeys(current - view.changesSince(range.revision()) - visited);
        if (!mayFit) {
            return -1;
        }
        long count = at.count(keys.from(), keys.to());
        return budget.examine(count - visited) ? count : -1;
    }

    private Reply readKeys(Range range, StateView at, KeyRange keys, boolean counted) {
        VersionCursor cursor = at.range(keys.from(), keys.to());
        boolean keysOnly = range.keysOnly() && range.sortTarget() != SortTarget.VALUE;
        long wanted = entriesToRead(range);
        List<KeyValue> entries = new ArrayList<>();
        RangeTail rest = isInKeyOrder(range) && !isFiltered(range) ? tail : null;
        long bytes = 0;
        long examined = 0;
        boolean left = cursor.next();
        for (; left && entries.size() < wanted; left = cursor.next()) {
            if (bytes >= enoughBytes) {
                return new RangeReply(revision, entries, UNCOUNTED, true);
            }
            if (rest != null && bytes >= HEAD_BYTES) {
                return readWithTail(range, at, keys, entries, cursor, rest);
            }
            examined++;
            if (!budget.examine(cursor)) {
                return failure(ErrorCode.TOO_MANY_KEYS);
            }
            if (passes(range, cursor)) {
                KeyValue entry = keysOnly
                        ? KeyValue.of(cursor.key(), cursor.info())
                        : KeyValue.of(cursor.key(), cursor.version());
                if (!budget.take(entry)) {
                    return failure(ErrorCode.REPLY_TOO_LARGE);
                }
                entries.add(entry);
                bytes += ReplySize.of(entry);
            }
        }
        if (!left) {
            return finish(range, entries, examined);
        }
        if (!counted) {
            return finish(range, entries, UNCOUNTED);
        }
        // the limit stopped the loop, and the cursor is at one more key
        long count = count(range, at, keys, examined + 1);
        return count < 0 ? failure(ErrorCode.TOO_MANY_KEYS) : finish(range, entries, count);
    }

    /** Continues {@link #readKeys} from the key at the cursor, with the same limits, but reads no values. */
    private Reply readWithTail(
            Range range, StateView at, KeyRange keys, List<KeyValue> head, VersionCursor cursor, RangeTail rest) {
        rest.begin(at, new KeyRange(cursor.key(), keys.to()), range.keysOnly(), 0);
        long wanted = entriesToRead(range);
        long found = head.size();
        boolean left = true;
        for (; left && found < wanted; left = cursor.next()) {
            if (!budget.examine(cursor)) {
                return failure(ErrorCode.TOO_MANY_KEYS);
            }
            if (!budget.take(cursor.key(), range.keysOnly() ? 0 : cursor.valueBytes())) {
                return failure(ErrorCode.REPLY_TOO_LARGE);
            }
            found++;
            if (found < wanted) {
                rest.add(cursor);
            }
        }
        long count = left ? count(range, at, keys, found + 1) : found;
        if (count < 0) {
            return failure(ErrorCode.TOO_MANY_KEYS);
        }
        if (rest.encodedBytes()
                < LEAST_TAIL_FACTOR * head.stream().mapToLong(ReplySize::of).sum()) {
            head.addAll(rest.read(Long.MAX_VALUE));
        }
        return new RangeReply(revision, head, count, found == wanted);
    }

    private static boolean isInKeyOrder(Range range) {
        return range.sortTarget() == SortTarget.KEY && range.sortOrder() != SortOrder.DESCEND;
    }

    /**
     * The number of entries to find: one above the limit, to know whether there are more. Sorted or filtered ranges need
     * all entries. (etcd sorts after the limit if there is a target but no direction.)
     */
    private static long entriesToRead(Range range) {

        boolean unsorted = range.sortOrder() == SortOrder.NONE && !isFiltered(range);
        boolean limited = range.limit() > 0 && range.limit() < Long.MAX_VALUE;
        return limited && (isInKeyOrder(range) || unsorted) ? range.limit() + 1 : Long.MAX_VALUE;
    }

    /** The number of keys that a request examines at most, however many its range has. */
    static long mostExamined(Range range) {
        return isFiltered(range) ? Long.MAX_VALUE : entriesToRead(range);
    }

    private static boolean isFiltered(Range range) {
        return !range.bounds().isNone();
    }

    private static boolean passes(Range range, VersionCursor cursor) {
        return !isFiltered(range) || passes(range.bounds(), cursor.info());
    }

    private static boolean passes(Bounds bounds, VersionInfo info) {
        return atLeast(info.modRevision(), bounds.minMod())
                && atMost(info.modRevision(), bounds.maxMod())
                && atLeast(info.createRevision(), bounds.minCreate())
                && atMost(info.createRevision(), bounds.maxCreate());
    }

    private static boolean atLeast(long actual, long bound) {
        return bound == 0 || actual >= bound;
    }

    private static boolean atMost(long actual, long bound) {
        return bound == 0 || actual <= bound;
    }

    private Reply finish(Range range, List<KeyValue> entries, long count) {
        sort(range, entries);
        boolean more = range.limit() > 0 && entries.size() > range.limit();
        List<KeyValue> kept = more ? entries.subList(0, (int) range.limit()) : entries;
        if (range.keysOnly() && range.sortTarget() == SortTarget.VALUE) {
            kept = kept.stream().map(KeyValue::withoutValue).toList();
        }
        return new RangeReply(revision, kept, count, more);
    }

    private static void sort(Range range, List<KeyValue> entries) {
        if (isInKeyOrder(range)) {
            return;
        }
        Comparator<KeyValue> order = switch (range.sortTarget()) {
            case KEY -> Comparator.comparing(KeyValue::key, Keys.ORDER);
            case VERSION -> Comparator.comparingLong(KeyValue::version);
            case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
            case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
            case VALUE -> Comparator.comparing(KeyValue::value, Arrays::compareUnsigned);
        };
        entries.sort(range.sortOrder() == SortOrder.DESCEND ? order.reversed() : order);
    }

    private Failure failure(ErrorCode code) {
        return new Failure(code, revision);
    }
}
