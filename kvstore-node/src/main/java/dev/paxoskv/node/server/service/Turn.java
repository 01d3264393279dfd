package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.fairness.Ticket;
import dev.paxoskv.node.server.fairness.Work;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A piece of a client's work that {@link Turns} starts or rejects. */
abstract class Turn {
    final Turns turns;
    final Work work;
    final RequestContext request;
    final @Nullable RequestClass rule;
    final long cost;

    /** Null if it did not have to queue. */
    volatile @Nullable Ticket<Turn> ticket;

    long since;
    long started;
    boolean isHeld;

    Turn(Turns turns, Work work, RequestContext request, @Nullable RequestClass rule, long cost) {
        this.turns = turns;
        this.work = work;
        this.request = request;
        this.rule = rule;
        this.cost = cost;
    }

    /** Begins the work, and sees to it that {@link Turns#end} is called once. On any thread; must not block or throw. */
    abstract void start();

    /** What the client waits for; null if the turn continues a stream. */
    abstract @Nullable CompletableFuture<?> answer();

    /** The size of the keys and values of the request. */
    long bytes() {
        return 0;
    }

    /** Whether its end shows that the node works. */
    boolean showsProgress() {
        return true;
    }

    /** Makes the port count the memory of a request that waits. */
    final void holdRequest(CompletableFuture<?> answer) {
        if (!isHeld) {
            isHeld = true;
            request.hold(bytes(), answer);
        }
    }

    final boolean isRequest() {
        return answer() != null;
    }

    final boolean isLimited() {
        return isLimited(rule);
    }

    static boolean isLimited(@Nullable RequestClass rule) {
        return rule != null && (rule.maxRequestsPerSecond() > 0 || rule.maxBytesPerSecond() > 0);
    }

    /** Creates the ticket, which leaves its queue when the client gives up. */
    final Ticket<Turn> queued() {
        Ticket<Turn> created = new Ticket<>(this, request.connection(), cost, bytes(), isRequest());
        ticket = created;
        CompletableFuture<?> answer = answer();
        if (answer != null) {
            if (!isLimited()) {
                holdRequest(answer);
            }
            var _ = request.await(answer).whenComplete((_, _) -> {
                if (answer.isCancelled()) {
                    turns.cancel(this);
                }
            });
        }
        return created;
    }

    final void reject(RequestException reason) {
        Objects.requireNonNull(answer()).completeExceptionally(new Rejection(reason));
    }

    /** The next stage would otherwise wrap the reason with a stack trace, which costs about as much as decoding the request. */
    static final class Rejection extends CompletionException {
        Rejection(RequestException reason) {
            super(reason.getMessage(), reason);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
