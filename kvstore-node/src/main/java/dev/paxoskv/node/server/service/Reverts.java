package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Denial;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.Batches;
import dev.paxoskv.node.undo.Comparison;
import dev.paxoskv.node.undo.PagedRevert;
import dev.paxoskv.node.undo.Selection;
import dev.paxoskv.node.undo.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a prefix at two revisions, and writes the older state back. Both work page by page, keep nothing between
 * requests, and have only the rights of the client: to read the prefix, and to write the keys that differ.
 */
public final class Reverts {
    /** The most differences of a page. */
    public static final int MAX_KEYS = 1000;

    private final Access access;
    private final PointsInTime points;
    private final PastReads past;
    /** A revert waits for its writes, and must not delay reads. Only one that runs has a page in memory. */
    private final ReadPool threads = new ReadPool("client-revert-", 2);

    Reverts(Access access, PointsInTime points, PastReads past) {
        this.past = past;
        this.access = access;
        this.points = points;
    }

    /**
     * Begins a comparison. Fails if a point has no revision, or if the points are in the wrong order.
     *
     * @param newer null for the current state
     */
    public CompletableFuture<Comparison> compare(
            RequestContext request, Selection selection, PointInTime older, @Nullable PointInTime newer) {
        return points.revisionOf(request, older, selection.author() != null)
                .thenCompose(from -> points.revisionOf(request, newer, false).thenApply(to -> {
                    if (selection.lastUndone() != Selection.ALL && selection.lastUndone() > to) {
                        throw new StoreException(ErrorCode.FUTURE_REVISION, to);
                    }
                    PointsInTime.requireOrder(from, to);
                    return Comparison.of(from, to, selection);
                }));
    }

    /**
     * Compares the next keys.
     *
     * @param limit at most {@link #MAX_KEYS}
     * @param encoder runs on the thread that has read, because a page can be large
     */
    public <T> CompletableFuture<T> diff(
            RequestContext request, Comparison comparison, int limit, Function<Comparison.Page, T> encoder) {
        countAsRead(request, comparison);
        return past.ofValues(request, comparison.older(), history -> {
            Comparison.Page page = comparison.page(history, limit);
            page.differences().stream()
                    .flatMap(each -> Stream.of(each.before(), each.after()))
                    .filter(Objects::nonNull)
                    .forEach(entry -> Meter.sent(request, entry));
            return encoder.apply(page);
        });
    }

    /** Executes the next part of a revert. It is safe to repeat a part. */
    public CompletableFuture<PagedRevert.Result> revert(RequestContext request, PagedRevert revert) {
        countAsRead(request, revert.plan()); // until it writes
        return past.explained(past.stateForValues(request, revert.plan().older())
                .thenCompose(_ -> threads.run(request, () -> {
                    Target target = new Target(request);
                    try {
                        return revert.next(() -> past.history(request, target.view()), MAX_KEYS, target);
                    } catch (StoreException | DeniedException failure) {
                        throw withoutStoredKey(failure, revert.plan().selection());
                    }
                })));
    }

    /** A denial names the keys that the client has selected, and not one that the revert has found. */
    private static RuntimeException withoutStoredKey(RuntimeException failure, Selection selection) {
        Denial denial = Denials.of(failure);
        if (denial == null || !(denial.target() instanceof Denial.OfKeys)) {
            return failure;
        }
        var selected = new Denial.OfKeys(KeyRange.of(selection.prefix(), selection.end()));
        return new DeniedException(new Denial(denial.user(), denial.access(), selected));
    }

    private void countAsRead(RequestContext request, Comparison comparison) {
        access.counts(
                request,
                Range.of(comparison.selection().prefix(), comparison.selection().end()));
    }

    /** The store for one request. Its calls block. */
    private final class Target implements Batches.Store {
        private final RequestContext request;
        /** The request counts as one transaction with all of its writes. */
        private final List<TxnOperation> writes = new ArrayList<>();
        /** The state since the last write of this request. */
        private @Nullable ReadView view;

        Target(RequestContext request) {
            this.request = request;
        }

        ReadView view() {
            if (view == null) {
                view = access.state(request, Consistency.LINEARIZABLE).join();
            }
            return view;
        }

        /** Sends no transaction that is known to fail, so a repeated request adds nothing to the log. */
        @Override
        public boolean write(List<Step> steps) {
            if (!steps.stream().allMatch(step -> step.isPossibleFrom(read(step.key())))) {
                return false;
            }
            view = null;
            Txn txn = Step.transaction(steps);
            writes.addAll(txn.success());
            request.counts(access.meter(), new Txn(List.of(), writes, List.of()), true);
            Reply reply = access.propose(request, txn).join();
            if (reply instanceof Reply.Failure failure
                    && (failure.code() == ErrorCode.REQUEST_TOO_LARGE || failure.code() == ErrorCode.VALUE_TOO_LARGE)) {
                throw new Batches.TooLargeException();
            }
            return StoreException.unlessFailed(reply, TxnReply.class).succeeded();
        }

        @Override
        public @Nullable KeyValue read(byte[] key) {
            return view().get(key);
        }
    }

    void close() {
        threads.stop();
    }
}
