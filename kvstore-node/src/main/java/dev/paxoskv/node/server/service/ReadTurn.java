package dev.paxoskv.node.server.service;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.server.fairness.Lane;
import dev.paxoskv.node.server.fairness.Work;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A read of a state that is ready. It is skipped if its client has given up by then.
 *
 * <p>Only the read tells the size of its answer. If that has no room, it is dropped, and read again in a second turn when it has.
 * So small answers never wait for large ones. A stream keeps its room from one part to the next.
 */
final class ReadTurn<T> extends Turn implements Runnable {

    private final Kind kind;
    private final Executor thread;
    private final Function<LongPredicate, T> read;
    private final boolean isTimed;
    private final boolean hasRoom;
    private final CompletableFuture<T> answer;
    private boolean awaitsRoom;

    enum Kind {
        KEY,
        KEYS,
        FIRST_PART,
        /** Is never rejected, because its answer has begun. */
        NEXT_PART,
        /** The same for a piece of a message. It holds room, so it must not wait for the limits of its class. */
        PIECE
    }

    /**
     * Creates the first turn.
     *
     * @param keys how many it examines; if that is unknown, the client is charged for the time
     * @param read gets the means to reserve room, which only the parts of a stream use themselves
     */
    ReadTurn(
            Turns turns,
            RequestContext request,
            Kind kind,
            OptionalLong keys,
            Executor thread,
            Function<LongPredicate, T> read) {
        super(
                turns,
                kind == Kind.KEY ? Work.READS : Work.LISTS,
                request,
                classOf(turns, request, kind),
                Cost.of(0, keys.orElse(0)));
        this.kind = kind;
        this.thread = thread;
        this.read = read;
        isTimed = keys.isEmpty();
        hasRoom = false;
        answer = new CompletableFuture<>();
    }

    /** The second turn. A class with limits has paid for a dropped answer, and must not hold room while it waits for them. */
    private ReadTurn(ReadTurn<T> first) {
        super(first.turns, first.work, first.request, first.isLimited() ? null : first.rule, Cost.KEY);
        kind = first.kind;
        thread = first.thread;
        read = first.read;
        isTimed = first.isTimed;
        answer = first.answer;
        hasRoom = true;
        isHeld = true;
    }

    private static @Nullable RequestClass classOf(Turns turns, RequestContext request, Kind kind) {
        RequestClass rule = turns.classOf(request, request.classKey());
        return kind == Kind.PIECE && isLimited(rule) ? null : rule;
    }

    CompletableFuture<T> take() {
        turns.take(this);
        if (!isRequest() && ticket != null) {
            Scope waiting = request.scope().onEnd(() -> turns.cancel(this));
            var _ = answer.whenComplete((_, _) -> waiting.end());
        }
        return answer;
    }

    private boolean isPart() {
        return kind == Kind.FIRST_PART || continues();
    }

    private boolean continues() {
        return kind == Kind.NEXT_PART || kind == Kind.PIECE;
    }

    @Override
    void start() {
        try {
            request.waited(started - since);
            thread.execute(this);
        } catch (RejectedExecutionException stopped) {
            turns.end(this, Lane.FAILED, 0);
            answer.completeExceptionally(Failures.notServing("the node is stopping"));
        }
    }

    @Override
    public void run() {
        long before = request.sentBytes();
        long begun = isTimed ? System.nanoTime() : 0;
        long bytes = 0;
        long unread = 0;
        try {
            request.requireClient();
            Runnable unsent = request.markSent();
            LongPredicate reserve = size -> reserve(size, unsent);
            T result = read.apply(reserve);
            bytes = Math.max(0, request.sentBytes() - before);
            KeyValues.RangeRest rest = result instanceof KeyValues.SplitRange<?> split ? split.rest() : null;
            unread = rest == null ? 0 : rest.bytes(); // its pieces pay for their own work

            if (isPart()
                    ? !awaitsRoom
                    : reserve.test(
                            result instanceof byte[] encoded
                                    ? MemoryPlan.heapOfArray(encoded.length)
                                    : request.answerBytes())) {
                answer.complete(result);
            } else if (rest != null) {
                rest.pieces().close();
            }
        } catch (RuntimeException | Error failure) {
            answer.completeExceptionally(
                    failure instanceof CompletionException ? failure : new CompletionException(failure));
        } finally {
            turns.end(
                    this,
                    Math.max(bytes - unread, isTimed ? (System.nanoTime() - begun) / Cost.NANOS_PER_BYTE : 0),
                    bytes);
        }
    }

    private boolean reserve(long bytes, Runnable unsent) {
        awaitsRoom = !request.reserveAnswer(bytes, () -> {
            unsent.run();
            var _ = new ReadTurn<>(this).take();
        });
        if (awaitsRoom) {
            holdRequest(request.await(answer));
        }
        return !awaitsRoom;
    }

    @Override
    @Nullable CompletableFuture<?> answer() {
        return hasRoom || continues() ? null : answer;
    }

    @Override
    long bytes() {
        Operation operation = request.operation();
        return operation == null || !isRequest() ? 0 : Cost.bytes(operation);
    }
}
