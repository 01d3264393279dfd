package dev.paxoskv.node.tools.members;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.ClusterCalls;
import dev.paxoskv.client.internal.http.Problem;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.ClusterChange;
import dev.paxoskv.client.model.MemberInfo;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import dev.paxoskv.node.tools.rest.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the cluster. Every change is applied at most once, even if it is sent several times, because the request names the
 * epoch that it applies to. When a change gets no response, the client reads the configuration, and retries only if the
 * configuration is unchanged. Used by one thread.
 */
public final class ClusterChanges implements AutoCloseable {

    private final RestClient client;
    private final Waiting waiting;
    private final boolean waits;

    /**
     * Takes over a client, and closes it in the end.
     *
     * @param patience the time limit for all waits together; zero waits for nothing
     */
    public ClusterChanges(RestClient client, Duration patience, Consumer<String> progress) {
        this.client = client;
        waiting = new Waiting(progress, patience);
        waits = patience.isPositive();
    }

    @Override
    public void close() {
        client.close();
    }

    public ClusterInfo confirmed() {
        return ClusterInfo.of(client.send(ClusterCalls.CONFIRMED_VIEW));
    }

    /**
     * A change of the members.
     *
     * @param call the request, without the epoch
     * @param done whether a configuration contains the change
     */
    public record Change(Call call, Predicate<ClusterInfo> done) {}

    /**
     * Makes a change; waits for other changes to complete while the patience lasts.
     *
     * @param seen the configuration that the change is based on
     * @param pinned the epoch that the administrator expects, if given
     * @return the epoch of the configuration with the change
     */
    public long make(Change change, ClusterInfo seen, @Nullable Long pinned) {
        Sending sending = new Sending(change, seen, pinned);
        try {
            Optional<Long> done = send(sending);
            while (done.isEmpty()) {
                done = send(sending);
            }
            return done.get();
        } catch (PaxosKvException failure) {
            boolean provesNothing =
                    failure instanceof UnavailableException || failure.code().equals("change_in_progress");
            if (sending.mayBeDone && provesNothing) {
                throw new UnknownOutcomeException(
                        "the change may have been made; run 'paxoskv member list' to see the state. A later request"
                                + " failed: " + failure.getMessage(),
                        failure.status(),
                        failure.code());
            }
            throw failure;
        }
    }

    /** Makes a change, waits until it is in force, and returns its epoch. */
    public long makeAndAwait(Change change, ClusterInfo seen, @Nullable Long pinned) {
        long epoch = make(change, seen, pinned);
        awaitSettled(epoch);
        return epoch;
    }

    public long promote(ClusterInfo before, MemberInfo learner, @Nullable Long pinned) {
        Change change = new Change(
                ClusterCalls.promote(learner.memberId()),
                now -> now.member(learner.memberId())
                        .filter(ClusterInfo::isVoter)
                        .isPresent());
        return makeAndAwait(change, before, pinned);
    }

    public long demote(ClusterInfo before, MemberInfo voter, @Nullable Long pinned) {
        Change change = new Change(
                ClusterCalls.demote(voter.memberId()),
                now -> now.member(voter.memberId())
                        .filter(member -> !ClusterInfo.isVoter(member))
                        .isPresent());
        return makeAndAwait(change, before, pinned);
    }

    /** A change in progress. */
    private static final class Sending {
        private final Change change;
        private final ClusterInfo seen;
        private final boolean pinned;
        private long epoch;
        private boolean mayBeDone;

        Sending(Change change, ClusterInfo seen, @Nullable Long pinned) {
            this.change = change;
            this.seen = seen;
            this.pinned = pinned != null;
            this.epoch = pinned == null ? seen.epoch() : pinned;
        }
    }

    /** Sends a change once. Returns the epoch of the configuration with the change, or empty to retry. */
    private Optional<Long> send(Sending sending) {
        Answer answer;
        try {
            answer = definiteAnswer(ClusterCalls.inEpoch(sending.epoch, sending.change.call()));
        } catch (UnavailableException failure) {
            return later("waiting for the cluster", failure);
        } catch (UnknownOutcomeException failure) {
            sending.mayBeDone = true;
            return later("no response; reading the configuration", failure);
        }
        return answer.isSuccess()
                ? Optional.of(answer.as(ClusterChange.class).configEpoch())
                : rejected(sending, Problem.of(answer));
    }

    /** Returns a success or a rejection, and throws if no node took the change or its outcome is unknown. */
    private Answer definiteAnswer(Call call) {
        Answer answer = client.answer(call);
        if (!answer.isSuccess() && Problem.of(answer).isUnknown()) {
            throw Problem.of(answer).asException(true);
        }
        return answer;
    }

    private Optional<Long> rejected(Sending sending, Problem problem) {
        boolean moved = problem.isEpochMismatch();
        if (moved || sending.mayBeDone) {
            ClusterInfo now = confirmed();
            if (sending.mayBeDone && sending.change.done().test(now)) {
                return Optional.of(now.epoch());
            }
            if (moved) {
                sending.epoch = nextEpoch(sending, now, problem);
                return Optional.empty();
            }
        }
        waiting.pauseOrFail(problem.isPassing(), problem.text(), problem.asException(true));
        return Optional.empty();
    }

    private Optional<Long> later(String what, PaxosKvException failure) {
        waiting.pauseOrFail(true, what, failure);
        return Optional.empty();
    }

    /**
     * The cluster moves to the next feature level by itself, which changes the epoch. The administrator's decision is still
     * valid then.
     */
    private static long nextEpoch(Sending sending, ClusterInfo now, Problem problem) {
        if (!sending.pinned && now.hasTheMembersOf(sending.seen) && now.epoch() != sending.epoch) {
            return now.epoch();
        }
        throw problem.asException(true);
    }

    /** Waits until the configuration of this epoch is committed: it is in force, and its voters have all earlier entries. */
    public void awaitSettled(long epoch) {
        await("the change is committed; waiting until it is in effect on all members", () -> {
            try {
                ClusterInfo now = confirmed();
                return now.epoch() >= epoch && now.committed();
            } catch (UnavailableException unconfirmed) {
                // the only endpoint may have removed itself; it gets this state when the cluster no longer needs it
                ClusterInfo known = ClusterInfo.of(client.send(ClusterCalls.VIEW));
                return known.epoch() >= epoch && known.node().state().equals("removed");
            }
        });
    }

    /** Waits for a condition. Retries endpoints that do not answer. */
    public void await(String what, Supplier<Boolean> condition) {
        String timedOut = what + ": timed out; run 'paxoskv member list' to see the state";
        while (waits && !holds(condition)) {
            waiting.pauseOrFail(true, what, new OperationFailure(Kind.UNAVAILABLE, timedOut));
        }
    }

    private static boolean holds(Supplier<Boolean> condition) {
        try {
            return condition.get();
        } catch (UnavailableException _) {
            return false;
        }
    }

    public void say(String what) {
        waiting.say(what);
    }

    /** Transfers the leadership; retries if a retry cannot transfer it twice. */
    public void transfer(String targetId) {
        Call call = ClusterCalls.transferLeadership(targetId);
        while (true) {
            Answer answer;
            try {
                answer = definiteAnswer(call);
            } catch (UnavailableException failure) {
                waiting.pauseOrFail(true, "waiting for the cluster", failure);
                continue;
            } catch (UnknownOutcomeException failure) {
                // a retry is safe with a given target; without one it would transfer the leadership again
                waiting.pauseOrFail(!targetId.isEmpty(), "no response; retrying", failure);
                continue;
            }
            if (answer.isSuccess()) {
                return;
            }
            Problem problem = Problem.of(answer);
            waiting.pauseOrFail(problem.isPassing(), problem.text(), problem.asException(true));
        }
    }
}
