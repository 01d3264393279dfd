package dev.paxoskv.node.server.replica.core;

import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionEffect.WriteOutcome;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The unanswered requests of this node's clients and administrators, by the number that the core has for them. Runs in the
 * rounds of the core.
 *
 * <p>Collects the responses and sends them together, so that a client's callback does not run between two effects.
 */
final class OpenRequests {
    private final Map<Long, RequestFuture<Reply>> writes = new HashMap<>();
    private final Map<Long, RequestFuture<ReadView>> reads = new HashMap<>();
    private final Map<Long, CompletableFuture<ChangeOutcome>> changes = new HashMap<>();
    private final List<Answer> answers = new ArrayList<>();
    private final Supplier<ReadView> state;
    private final LongSupplier nanoTime;
    private long committedNanos;
    private long last;

    /**
     * A result that is not sent yet.
     *
     * @param send completes the request with the result
     * @param end completes the request with an unknown outcome
     */
    private record Answer(Runnable send, Runnable end) {}

    /**
     * Creates an empty table.
     *
     * @param state the published state; throws if it must not be read
     * @param nanoTime a monotonic clock
     */
    OpenRequests(Supplier<ReadView> state, LongSupplier nanoTime) {
        this.state = state;
        this.nanoTime = nanoTime;
    }

    /** Sets the commit time for the following responses. */
    void committed(long nanos) {
        committedNanos = nanos;
    }

    long addWrite(RequestFuture<Reply> reply) {
        writes.put(++last, reply);
        return last;
    }

    long addRead(RequestFuture<ReadView> view) {
        reads.put(++last, view);
        return last;
    }

    long addChange(CompletableFuture<ChangeOutcome> outcome) {
        changes.put(++last, outcome);
        return last;
    }

    /** Whether no client request is open; ignores administrators. */
    boolean noClientWaits() {
        return writes.isEmpty() && reads.isEmpty();
    }

    void writeSettled(long request, WriteOutcome<Reply> outcome) {
        RequestFuture<Reply> reply = taken(writes, request);
        reply.ready(committedNanos, nanoTime.getAsLong());
        Runnable send = switch (outcome) {
            case WriteOutcome.Done<Reply>(Reply done) -> () -> reply.complete(done);
            case WriteOutcome.NotDone<Reply>(SessionEffect.Failure failure) ->
                () -> reply.completeExceptionally(Failures.notDone(failure));
            case WriteOutcome.Unknown<Reply> unknown -> () -> end(reply);
        };
        answers.add(new Answer(send, () -> end(reply)));
    }

    void readReady(long request) {
        RequestFuture<ReadView> view = taken(reads, request);
        view.ready(committedNanos, nanoTime.getAsLong());
        answers.add(new Answer(() -> show(view), () -> end(view)));
    }

    private void show(RequestFuture<ReadView> view) {
        try {
            view.complete(state.get());
        } catch (RequestException unreadable) {
            view.completeExceptionally(unreadable);
        }
    }

    void readFailed(long request, SessionEffect.Failure failure) {
        RequestFuture<ReadView> view = taken(reads, request);
        answers.add(new Answer(() -> view.completeExceptionally(Failures.notDone(failure)), () -> end(view)));
    }

    void changed(long request, ChangeOutcome outcome) {
        CompletableFuture<ChangeOutcome> change = taken(changes, request);
        answers.add(new Answer(() -> change.complete(outcome), () -> endChange(change)));
    }

    private static <F extends CompletableFuture<?>> F taken(Map<Long, F> requests, long request) {
        F future = requests.remove(request);
        if (future == null) {
            throw new IllegalStateException("request " + request + " was completed twice");
        }
        return future;
    }

    /** Sends the collected responses. */
    void answer() {
        answers.forEach(answer -> answer.send.run());
        answers.clear();
    }

    /** Ends all open requests with an unknown outcome. */
    void endAll() {
        answers.forEach(answer -> answer.end.run());
        writes.values().forEach(OpenRequests::end);
        reads.values().forEach(OpenRequests::end);
        changes.values().forEach(OpenRequests::endChange);
    }

    static void end(CompletableFuture<?> request) {
        request.completeExceptionally(Failures.unknown());
    }

    static void endChange(CompletableFuture<ChangeOutcome> change) {
        change.complete(new ChangeOutcome.Unknown());
    }
}
