package dev.paxoskv.node.server.service;

import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation;
import dev.paxoskv.node.statemachine.command.Reply.FollowReply;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** What the follower of an etcd needs. Only administrators may use it. */
public final class Following {
    /** The message with which a following cluster rejects writes and renewals. */
    public static final String REJECTION = ErrorCode.FOLLOWING.message();

    private final Access access;

    /**
     * The state of following, and that of the store.
     *
     * @param historySinceMillis the time back to which the history is known to reach; 0 if there is none
     */
    public record Status(FollowState state, long revision, long compactRevision, long historySinceMillis) {}

    Following(Access access) {
        this.access = access;
    }

    /** The number of aborted cut-overs, as far as this node knows; empty if the cluster is live. */
    public OptionalLong abortedAttempts() {
        FollowState state = access.follow();
        return switch (state.phase()) {
            case LIVE -> OptionalLong.empty();
            case FOLLOWING -> OptionalLong.of(state.attempt());
            case SEALED -> OptionalLong.of(state.attempt() - 1);
        };
    }

    public CompletableFuture<Status> status(RequestContext request) {
        return access.open(request, Consistency.LINEARIZABLE, Following::statusOf);
    }

    /** The part of the status that a program needs to direct a move. */
    public CompletableFuture<FollowProgress> progress(RequestContext request) {
        return status(request).thenApply(status -> {
            FollowState state = status.state();
            FollowOperation.Report report = state.report();
            return new FollowProgress(
                    state.phase().name().toLowerCase(Locale.ROOT),
                    state.attempt(),
                    state.finalRevision(),
                    state.cutover().disarmed(),
                    state.cutover().holdsLeases(),
                    status.revision(),
                    report.lagMillis(),
                    report.millis() == 0 ? -1 : Math.max(0, System.currentTimeMillis() - report.millis()),
                    report.comparedRevision(),
                    report.failure(),
                    report.obstacles());
        });
    }

    /** Executes an operation, and completes with a status that includes it. */
    public CompletableFuture<Status> execute(RequestContext request, FollowOperation operation) {
        return write(request, operation).thenCompose(_ -> access.open(request, Consistency.STALE, Following::statusOf));
    }

    /** Executes an operation, after which the client may have lost the right to read the status. */
    public CompletableFuture<FollowReply> write(RequestContext request, FollowOperation operation) {
        access.rights(request).requireAdministrator(); // the commands of others would only fill the log
        return access.write(request, operation, FollowReply.class);
    }

    private static Status statusOf(ReadView view) {
        view.authorization().requireAdministrator();
        long since = view.times().at(0) instanceof RevisionTimes.TooEarly(long first) ? first : 0;
        return new Status(view.follow(), view.revision(), view.compactRevision(), since);
    }
}
