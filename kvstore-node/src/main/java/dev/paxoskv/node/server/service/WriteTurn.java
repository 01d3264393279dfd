package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.server.fairness.Lane;
import dev.paxoskv.node.server.fairness.Work;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.ReplySize;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.Keys;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A write of a client, from its arrival until this node has applied it. */
final class WriteTurn extends Turn implements BiConsumer<@Nullable Reply, @Nullable Throwable> {
    /** Further commands of a client wait with its writes, so that a burst is not limited to the narrow lane. */
    private static final int RESERVED_OF_CLIENT = 16;

    private static final int LEASE_DIGITS = 16;

    /** The charge for ranges that the index cannot count. */
    private static final long UNKNOWN_KEYS = 256;

    private final ReplicatedStore node;
    private final Operation command;
    private final CompletableFuture<Reply> answer;

    /** The expected size of the answer. */
    private long returned;

    private boolean hasReply;

    /** Whether it has waited for the memory of its answer, and got it. */
    private boolean hasRoom;

    private WriteTurn(
            Turns turns,
            Work work,
            RequestContext request,
            @Nullable RequestClass rule,
            long cost,
            ReplicatedStore node,
            Operation command) {
        super(turns, work, request, rule, cost);
        this.node = node;
        this.command = command;
        answer = new CompletableFuture<>();
        estimateAnswer();
    }

    /** The turn after the wait for room. A class with limits has paid for it already. */
    private WriteTurn(WriteTurn first) {
        super(first.turns, first.work, first.request, first.isLimited() ? null : first.rule, first.cost);
        node = first.node;
        command = first.command;
        answer = first.answer;
        isHeld = true;
        hasRoom = true;
        estimateAnswer();
    }

    private void estimateAnswer() {
        ReadView state = node.applied();
        returned = ReturnedValues.bytes(state, unwrapped(command));
        SessionWrite attempt = SessionWrite.in(command);
        if (attempt != null && state != null) {
            // a stored result can have values that the store has deleted since
            returned = Math.max(returned, state.leases().sessions().storedBytes(attempt.id()));
        }
    }

    static CompletableFuture<Reply> take(Turns turns, ReplicatedStore node, RequestContext request, Operation command) {
        Operation operation = unwrapped(command);
        long bytes = Cost.bytes(operation);
        long cost = Cost.of(bytes, Cost.hasRange(operation) ? keys(node.applied(), operation) : 0);
        boolean isUrgent = bytes <= Cost.SMALL && isUrgent(node, operation);
        boolean isReserved =
                isUrgent && cost <= Cost.SMALL && turns.waiting(Work.RESERVED, request.flow(null)) < RESERVED_OF_CLIENT;
        RequestClass rule = isUrgent ? null : turns.classOf(request, Cost.firstKey(operation));
        WriteTurn turn =
                new WriteTurn(turns, isReserved ? Work.RESERVED : Work.WRITES, request, rule, cost, node, command);
        turns.take(turn);
        return turn.answer;
    }

    private static Operation unwrapped(Operation command) {
        Operation operation = command instanceof OnBehalf named ? named.operation() : command;
        return operation instanceof SessionWrite attempt ? attempt.write() : operation;
    }

    private static long keys(@Nullable ReadView state, Operation operation) {
        try {
            return state == null ? UNKNOWN_KEYS : state.examinedKeys(operation).orElse(UNKNOWN_KEYS);
        } catch (ReadView.ExpiredException | DamagedStateException unreadable) {
            return UNKNOWN_KEYS;
        }
    }

    /** Whether an operation administers the cluster, or ends a lease or a claim to a lock. */
    private static boolean isUrgent(ReplicatedStore node, Operation operation) {
        return switch (operation) {
            case TxnOperation change -> releasedClaim(node.applied(), change) != null;
            case TokenWrite _, GrantLease _, OpenClientSession _ -> false;
            case Operation _ -> true;
        };
    }

    /** The claim that an operation deletes, if it does nothing else and compares only the claim or its queue. */
    private static byte @Nullable [] releasedClaim(@Nullable ReadView state, TxnOperation operation) {
        if (operation instanceof DeleteRange delete) {
            return delete.rangeEnd().length == 0 && isClaim(state, delete.key()) ? delete.key() : null;
        }
        if (!(operation instanceof Txn txn)
                || txn.success().size() + txn.failure().size() != 1) {
            return null;
        }
        byte[] claim = releasedClaim(state, (txn.success().isEmpty() ? txn.failure() : txn.success()).getFirst());
        return claim != null && txn.compare().stream().allMatch(compare -> concerns(compare, claim)) ? claim : null;
    }

    private static boolean concerns(Compare compare, byte[] claim) {
        if (compare.rangeEnd().length == 0) {
            return Arrays.equals(compare.key(), claim);
        }
        byte[] queue = Arrays.copyOf(claim, new String(claim, StandardCharsets.ISO_8859_1).lastIndexOf('/') + 1);
        return Arrays.equals(compare.key(), queue) && Arrays.equals(compare.rangeEnd(), Keys.prefixEnd(queue));
    }

    /** etcd's libraries release a lock with a plain delete, of a key that ends with a slash and a lease in hexadecimal. */
    private static boolean isClaim(@Nullable ReadView state, byte[] key) {
        long lease = 0;
        int at = key.length - 1;
        for (int digits = 0; at > 0 && digits < LEASE_DIGITS && HexFormat.isHexDigit(key[at]); digits++) {
            lease |= (long) HexFormat.fromHexDigit(key[at--]) << (4 * digits);
        }
        try {
            return lease != 0
                    && key[at] == '/'
                    && state != null
                    && state.leases().find(lease) != null;
        } catch (ReadView.ExpiredException | DamagedStateException unreadable) {
            return false;
        }
    }

    @Override
    void start() {
        request.waited(started - since);
        proposeWithRoom();
    }

    private void proposeWithRoom() {
        if (!hasRoom && request.cannotWaitFor(returned)) {
            turns.end(this, Lane.FAILED, 0);
            reject(Limit.REQUEST_BYTES.rejection());
            return;
        }
        if (returned > 0 && !request.reserveAnswer(returned, this::continueWithRoom)) {
            holdRequest(request.await(answer));
            turns.end(this, Lane.FAILED, 0);
            return;
        }
        propose();
    }

    private void continueWithRoom() {
        turns.take(new WriteTurn(this));
    }

    private void propose() {
        CompletableFuture<Reply> reply;
        try {
            request.requireClient();

            // A write on its way to the log costs as much if its client gives up, so it keeps its place in a full
            // window.
            reply = request.await(
                    request.isMovable() ? node.writeUnlessObstructed(command) : node.write(command),
                    ticket == null || turns.isCutOff());
        } catch (RuntimeException | Error failure) {
            reply = CompletableFuture.failedFuture(failure);
        }
        var _ = reply.whenComplete(this);
    }

    /** A failure of the store is no measurement, because the replica answers invalid commands without the log. */
    @Override
    public void accept(@Nullable Reply reply, @Nullable Throwable failure) {
        if (isCrowdedOut(reply, failure)) {
            repeat();
            return;
        }
        hasReply = reply != null;
        if (returned > 0) {
            request.correctAnswer(reply == null ? 0 : ReplySize.of(reply));
        }
        // If a step follows a grant, the lease only serves that step, and expires unused if the step fails.
        if (!(unwrapped(command) instanceof GrantLease)) {
            request.outcome().written(reply, failure);
        }
        long bytes = reply == null || ticket == null ? 0 : ReplySize.of(reply);
        turns.end(this, reply == null || reply instanceof Reply.Failure ? Lane.FAILED : bytes, bytes);
        if (failure == null) {
            answer.complete(reply);
        } else {
            answer.completeExceptionally(failure);
        }
    }

    /**
     * Whether the stored replies of the node's session or the queue for the log were full. The write then had no effect, and no copy
     * of it can have one. It keeps its place in the window, so new writes cannot crowd it out again and again.
     */
    private static boolean isCrowdedOut(@Nullable Reply reply, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return (reply instanceof Reply.Failure rejected && rejected.code() == ErrorCode.TOO_MANY_REQUESTS)
                || (cause instanceof RequestException full && full.limit() == Limit.LOG_QUEUE);
    }

    private void repeat() {
        Runnable again = () -> {
            estimateAnswer();
            proposeWithRoom();
        };
        if (!turns.repeats(this, again)) {
            turns.end(this, Lane.FAILED, 0);
            reject(Limit.LOG_QUEUE.rejection());
        }
    }

    @Override
    boolean showsProgress() {
        return hasReply;
    }

    @Override
    CompletableFuture<?> answer() {
        return answer;
    }

    @Override
    long bytes() {
        return Cost.bytes(unwrapped(command));
    }
}
