package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import dev.paxoskv.node.statemachine.command.Reply.StoredReply;
import dev.paxoskv.node.statemachine.command.RequestDigest;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;

/** Client sessions, in which a write takes effect once, however often and through whichever members a client sends it. */
public final class ClientSessions {
    private final Access access;

    ClientSessions(Access access) {
        this.access = access;
    }

    /** Opens a session with a new lease. */
    public CompletableFuture<Leases.Granted> open(RequestContext request, long ttl) {
        long id = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        return access.write(request, new OpenClientSession(new GrantLease(id, ttl)), LeaseReply.class)
                .thenApply(reply -> new Leases.Granted(id, reply.ttls().getFirst(), reply.revision()));
    }

    /** Like {@link Access#write}, but in the session of the request if it names one. */
    <R extends Reply> CompletableFuture<R> write(RequestContext request, Operation write, Class<R> type) {
        SessionAttempt attempt = request.attempt();
        return attempt == null
                ? access.write(request, write, type)
                : write(
                        request,
                        attempt,
                        new SessionWrite(attempt.id(), RequestDigest.of(write).value(), null, write),
                        type);
    }

    /** Completes with the first result of a write, on the thread of the request. */
    <R extends Reply> CompletableFuture<R> write(
            RequestContext request, SessionAttempt attempt, SessionWrite command, Class<R> type) {
        request.counts(access.meter(), command.write(), true);
        return propose(request, command)
                .thenApplyAsync(
                        reply -> {
                            StoredReply stored = StoreException.unlessFailed(reply, StoredReply.class);
                            attempt.answered(stored);
                            return StoreException.unlessFailed(stored.result(), type);
                        },
                        request.thread());
    }

    /** A member that lags may know neither the feature level, nor the result with which a retry needs no space. */
    private CompletableFuture<Reply> propose(RequestContext request, SessionWrite command) {
        ReadView known = access.node().applied();
        if (known == null || !known.leases().sessions().isOpen(command.id().session())) {
            return catchUpAndPropose(request, command);
        }
        CompletableFuture<Reply> first = access.propose(request, command);
        return first.thenCompose(reply -> reply instanceof Failure failure && failure.code() == ErrorCode.NO_SPACE
                ? catchUpAndPropose(request, command)
                : first);
    }

    private CompletableFuture<Reply> catchUpAndPropose(RequestContext request, SessionWrite command) {
        CompletableFuture<ReadView> current = access.state(request, Consistency.LINEARIZABLE);
        request.hold(Cost.bytes(command), current);
        return current.thenComposeAsync(_ -> access.propose(request, command), request.thread());
    }
}
