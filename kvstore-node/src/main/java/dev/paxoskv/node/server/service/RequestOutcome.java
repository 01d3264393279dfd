package dev.paxoskv.node.server.service;

import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * What the steps of a request have changed so far. An error knows only about its own step, so each protocol asks this before it
 * tells a client that nothing was done. The outcome only moves forward. Thread-safe.
 */
final class RequestOutcome {

    private enum State {
        /** No step was sent, or each one is known to have changed nothing. */
        NOT_SENT,
        UNKNOWN,
        DONE
    }

    private volatile State state = State.NOT_SENT;

    boolean mayHaveTakenEffect() {
        return state != State.NOT_SENT;
    }

    /** Records the end of a write, which has either a reply or a failure. */
    void written(@Nullable Reply reply, @Nullable Throwable failure) {
        if (reply == null) {
            failed(failure);
        } else if (hasChanged(reply)) {
            advance(State.DONE);
        }
    }

    /** The same for a change of the members. */
    void reconfigured(@Nullable ChangeOutcome outcome, @Nullable Throwable failure) {
        if (outcome == null) {
            failed(failure);
            return;
        }
        advance(
                switch (outcome) {
                    case ChangeOutcome.Done _ -> State.DONE;
                    case ChangeOutcome.Unknown _ -> State.UNKNOWN;
                    case ChangeOutcome.Rejected _ -> State.NOT_SENT;
                });
    }

    private void failed(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (!(cause instanceof RequestException known) || known.kind().mayHaveTakenEffect()) {
            advance(State.UNKNOWN);
        }
    }

    private static boolean hasChanged(Reply reply) {
        return switch (reply) {
            case Reply.Failure _, Reply.RangeReply _ -> false;
            case Reply.StoredReply stored -> hasChanged(stored.result());
            case Reply.DeleteReply delete -> delete.deleted() > 0;
            case Reply.TxnReply txn -> txn.responses().stream().anyMatch(RequestOutcome::hasChanged);
            case Reply _ -> true;
        };
    }

    private synchronized void advance(State reached) {
        if (reached.compareTo(state) > 0) {
            state = reached;
        }
    }
}
