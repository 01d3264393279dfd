package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.service.lock.StoreException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads and writes keys. */
public final class KeyValues {
    private final Access access;

    KeyValues(Access access) {
        this.access = access;
    }

    /** Executes a put, a delete or a transaction once, in the order of the log. */
    public CompletableFuture<Reply> write(RequestContext request, TxnOperation operation) {
        return access.write(request, operation, Reply.class);
    }

    /** Whether a put of this client would be rejected as overload, whatever its key. Then it need not be decoded. */
    public boolean rejectsPuts(RequestContext request) {
        return access.turns().rejectsPuts(request);
    }

    /** Counts and fails such a request. */
    public <T> CompletableFuture<T> rejectPut(RequestContext request) {
        return CompletableFuture.failedFuture(new Turn.Rejection(access.turns().rejectPut(request)));
    }

    /**
     * Reads a range.
     *
     * @param encoder runs on the thread that has read, because a reply can be large
     */
    public <T> CompletableFuture<T> range(
            RequestContext request, Range range, Consistency consistency, Function<RangeReply, T> encoder) {
        return read(
                request,
                range,
                consistency,
                view -> encoder.apply(
                        StoreException.unlessFailed(Meter.sent(request, view.range(range)), RangeReply.class)));
    }

    /** Executes a transaction. One that only reads does not go through the log, and is encoded like a {@link #range}. */
    public <T> CompletableFuture<T> txn(
            RequestContext request, Txn txn, Consistency consistency, Function<TxnReply, T> encoder) {
        return txn.isReadOnly()
                ? read(
                        request,
                        txn,
                        consistency,
                        view -> encoder.apply(
                                StoreException.unlessFailed(Meter.sent(request, view.read(txn)), TxnReply.class)))
                : access.write(request, txn, TxnReply.class).thenApply(encoder);
    }

    /** Reads a range in the order of its keys, in parts that all have the same revision. */
    public CompletableFuture<Parts<RangePart>> stream(RequestContext request, Range range, Consistency consistency) {
        validate(range);
        access.counts(request, range);
        return access.open(request, consistency, view -> {
            RangeParts parts = new RangeParts(request, view, range);
            return new Parts<>(access, request, parts::next, parts::close);
        });
    }

    /**
     * A part of a range.
     *
     * @param reply has the count, and whether there are more keys than the limit, only in the last part
     */
    public record RangePart(RangeReply reply, boolean last) {}

    <T> CompletableFuture<T> read(
            RequestContext request, Operation operation, Consistency consistency, Function<ReadView, T> reader) {
        validate(operation);
        access.counts(request, operation);
        CompletableFuture<T> answer = isSmall(operation)
                ? access.read(request, consistency, reader)
                : access.state(request, consistency)
                        .thenComposeAsync(view -> readMany(request, operation, view, reader), request.thread());
        if (consistency == Consistency.LINEARIZABLE) {
            return answer;
        }
        // The client has seen the revision at another member: wait until this one has it.
        return answer.exceptionallyCompose(failure -> failure.getCause() instanceof StoreException rejected
                        && rejected.failure().code() == ErrorCode.FUTURE_REVISION
                ? read(request, operation, Consistency.LINEARIZABLE, reader)
                : answer);
    }

    private <T> CompletableFuture<T> readMany(
            RequestContext request, Operation operation, ReadView view, Function<ReadView, T> reader) {
        return access.list(request, view.examinedKeys(operation), false, () -> reader.apply(view));
    }

    /** Rejects a read that cannot succeed before it waits for a state. The replica checks writes. */
    private void validate(Operation operation) {
        ErrorCode error = OperationValidator.check(operation, Limits.DEFAULT);
        if (error != null) {
            throw new StoreException(error, access.node().status().revision());
        }
    }

    /**
     * Whether an operation is cheap enough for an event loop. Such an operation reads at most one key, or counts keys at the
     * current revision, which needs no scan. A transaction may also compare one key.
     */
    static boolean isSmall(Operation operation) {
        return switch (operation) {
            case Range range -> range.rangeEnd().length == 0 || (range.countOnly() && range.revision() <= 0);
            case Txn txn ->
                txn.compare().size() <= 1
                        && txn.compare().stream().allMatch(compare -> compare.rangeEnd().length == 0)
                        && isSmall(txn.success())
                        && isSmall(txn.failure());
            default -> false;
        };
    }

    private static boolean isSmall(List<TxnOperation> branch) {
        return branch.isEmpty() || (branch.size() == 1 && branch.getFirst() instanceof Range range && isSmall(range));
    }
}
