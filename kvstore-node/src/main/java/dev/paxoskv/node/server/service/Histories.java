package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.undo.UndoHistory;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.ChangeList;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.History;
import dev.paxoskv.node.undo.KeyVersions;
import dev.paxoskv.node.undo.Selection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Shows and erases the past of keys, as far back as undo reaches. An encoder runs on the thread that reads. */
public final class Histories {
    private final Access access;
    private final PointsInTime points;
    private final PastReads past;

    Histories(Access access, PointsInTime points, PastReads past) {
        this.access = access;
        this.points = points;
        this.past = past;
    }

    /**
     * The versions of a key. They can only be read while the encoder runs.
     *
     * @param oldestRevision all changes after it are known
     * @param reader passes on the versions, the newest first
     */
    public record Versions(
            long revision, long compactRevision, long oldestRevision, Consumer<KeyVersions.Receiver> reader) {}

    /** Reads the versions of a key at or below a revision. A stale read cannot know the erasures, so it has only those of the store. */
    public <T> CompletableFuture<T> versions(
            RequestContext request, byte[] key, long from, Consistency consistency, Function<Versions, T> encoder) {
        access.counts(request, Range.of(key));
        boolean isStale = consistency == Consistency.STALE;
        Function<History, T> read = history -> encoder.apply(new Versions(
                history.view().revision(), history.compacted(), history.oldest(), receiver -> {
                    boolean isAtStart = KeyVersions.read(history, key, from, (origin, value) -> {
                        boolean isTaken = receiver.take(origin, value);
                        if (isTaken && value != null) {
                            request.sent(value.entry().value().length);
                        }
                        return isTaken;
                    });
                    if (isAtStart && !isStale) {
                        past.requireWhole(history);
                    }
                }));
        return isStale
                ? access.readLong(request, consistency, view -> read.apply(History.of(view)))
                : past.ofValues(request, 1, read);
    }

    /** Reads the first keys of a range as they were at its revision. */
    public <T> CompletableFuture<T> state(RequestContext request, Range range, Function<Comparison.State, T> encoder) {
        access.counts(request, range);
        return past.ofValues(request, range.revision(), history -> {
            if (range.revision() > history.view().revision()) {
                throw new StoreException(
                        ErrorCode.FUTURE_REVISION, history.view().revision());
            }
            Comparison.State state = Comparison.state(
                    history, KeyRange.of(range.key(), range.rangeEnd()), range.revision(), !range.keysOnly(), (int)
                            range.limit());
            state.keys().forEach(old -> Meter.sent(request, old.entry()));
            return encoder.apply(state);
        });
    }

    /**
     * Begins a list of the changes between two points.
     *
     * @param from null for the start of the history
     * @param to null for the current state
     */
    public CompletableFuture<ChangeList> changes(
            RequestContext request, Selection keys, @Nullable PointInTime from, @Nullable PointInTime to) {
        CompletableFuture<Long> first = from != null
                ? points.revisionOf(request, from, true)
                : past.ofChanges(request, Consistency.LINEARIZABLE, history -> {
                    past.requireWhole(history);
                    return history.oldest();
                });
        return first.thenCompose(after -> points.revisionOf(request, to, true).thenApply(last -> {
            PointsInTime.requireOrder(after, last);
            return new ChangeList(
                    new Selection(keys.prefix(), keys.oneKey(), false, last, keys.author()), after + 1, 0);
        }));
    }

    /** Reads the next changes of a list. */
    public CompletableFuture<ChangeList.Page<ChangeList.Item>> page(
            RequestContext request, ChangeList list, int limit) {
        return read(request, list, history -> {
            ChangeList.Page<ChangeList.Item> page = list.page(history, limit);
            page.items().forEach(item -> request.sent(item.key().length));
            return page;
        });
    }

    /** Counts the next changes of a list by their authors. */
    public CompletableFuture<ChangeList.Page<ChangeList.Tally>> tally(RequestContext request, ChangeList list) {
        return read(request, list, list::tally);
    }

    private <T> CompletableFuture<T> read(RequestContext request, ChangeList list, Function<History, T> reader) {
        access.counts(
                request, Range.of(list.selection().start(), list.selection().end()));
        return past.ofChanges(request, Consistency.LINEARIZABLE, reader);
    }

    /**
     * The result of an erasure.
     *
     * @param revision the values that were replaced up to this one are erased
     * @param pending the names of the members that erase them when they are back
     */
    public record Erased(long revision, List<String> pending) {}

    /** Erases all old values of some keys from the undo history of all members, and from the store by a compaction. */
    public CompletableFuture<Erased> erase(RequestContext request, Selection keys) {
        return access.administer(request, "erase the old values of " + keys.describe())
                .thenCompose(_ -> access.state(request, Consistency.LINEARIZABLE))
                .thenCompose(view -> {
                    UndoHistory files = past.undo();
                    return (files == null
                                    ? CompletableFuture.completedFuture(List.<String>of())
                                    : files.erase(keys.range(), view.revision()))
                            .thenCompose(pending -> compact(request, view.revision())
                                    .thenApply(_ -> new Erased(view.revision(), pending)));
                });
    }

    private CompletableFuture<Reply> compact(RequestContext request, long revision) {
        return access.writeAtLevel(request, new Compact(revision))
                .thenApply(reply -> reply instanceof Reply.Failure failure && failure.code() == ErrorCode.COMPACTED
                        ? reply
                        : StoreException.unlessFailed(reply, Reply.class));
    }
}
