package dev.paxoskv.node.service;

import dev.paxoskv.node.fairness.Cost;
import dev.paxoskv.node.fairness.Lane;
import dev.paxoskv.node.fairness.Work;
import dev.paxoskv.node.replica.request.Failures;
import dev.paxoskv.node.scope.Scope;
import dev.paxoskv.node.statemachine.command.Operation;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A read of a state that is ready. It is skipped if its client has given up by then. */
final class ReadTurn<T> extends Turn implements Runnable {
    private final Executor thread;
    private final Supplier<T> read;
    private final boolean isTimed;
    private final boolean continues;
    private final CompletableFuture<T> answer;

    private ReadTurn(
            Turns turns,
            Work work,
            RequestContext request,
            OptionalLong keys,
            boolean continues,
            Executor thread,
            Supplier<T> read) {
        super(turns, work, request, turns.classOf(request, request.classKey()), Cost.of(0, keys.orElse(0)));
        this.thread = thread;
        this.read = read;
        this.continues = continues;
        isTimed = work == Work.LISTS && keys.isEmpty();
        answer = new CompletableFuture<>();
    }

    /** Another turn for a read that has paid for one, and could not use it. */
    private ReadTurn(ReadTurn<T> unused) {
        super(unused.turns, unused.work, unused.request, unused.rule, Cost.KEY);
        thread = unused.thread;
        read = unused.read;
        isTimed = unused.isTimed;
        answer = unused.answer;
        continues = true;
    }

    /** Reads a key on the thread of the request. */
    static <T> CompletableFuture<T> ofKey(Turns turns, RequestContext request, Supplier<T> read) {
        return new ReadTurn<>(turns, Work.READS, request, OptionalLong.empty(), false, request.queue(), read).take();
    }

    /**
     * Reads several keys on other threads.
     *
     * @param keys how many it examines; if that is unknown, the client is charged for the time
     * @param continues whether an answer has begun, which is not rejected because others wait
     */
    static <T> CompletableFuture<T> ofKeys(
            Turns turns,
            RequestContext request,
            OptionalLong keys,
            boolean continues,
            Executor threads,
            Supplier<T> read) {
        return new ReadTurn<>(turns, Work.LISTS, request, keys, continues, threads, read).take();
    }

    private CompletableFuture<T> take() {
        turns.take(this);
        if (continues && ticket != null) {
            Scope waiting = request.scope().onEnd(() -> turns.cancel(this));
            var _ = answer.whenComplete((_, _) -> waiting.end());
        }
        return answer;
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
        if (work == Work.LISTS && request.isDeferred(() -> turns.take(new ReadTurn<>(this)))) {
            turns.end(this, Lane.FAILED, 0);
            return;
        }
        long before = request.sentBytes();
        long begun = isTimed ? System.nanoTime() : 0;
        long bytes = 0;
        try {
            request.requireClient();
            T result = read.get();
            bytes = request.sentBytes() - before;
            answer.complete(result);
        } catch (RuntimeException | Error failure) {
            answer.completeExceptionally(
                    failure instanceof CompletionException ? failure : new CompletionException(failure));
        } finally {
            turns.end(this, Math.max(bytes, isTimed ? (System.nanoTime() - begun) / Cost.NANOS_PER_BYTE : 0), bytes);
        }
    }

    @Override
    @Nullable CompletableFuture<?> answer() {
        return continues ? null : answer;
    }

    @Override
    long bytes() {
        Operation operation = request.operation();
        return operation == null || continues ? 0 : Cost.bytes(operation);
    }
}
