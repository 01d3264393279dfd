package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import dev.paxoskv.client.internal.retry.RetryPolicy;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Takes one request from endpoint to endpoint, and decides whether it may be sent again.
 *
 * <p>A read is hedged, and is retried when a connection fails, a response breaks off or the node cannot serve. A write is retried only if it
 * was certainly not executed: the node did not get all of it, or says so. Its conditions play no part, because a condition can
 * hold again after the write, and a retry that fails on its condition does not show whose write has won.
 *
 * <p>A numbered write is hedged and retried like a read. Once an attempt may have been executed, only the stored result
 * settles its outcome, and any other end leaves it unknown.
 */
final class Failover {
    private static final Set<String> OVERLOADED = Set.of("overloaded", "too_many_requests");

    /** Asks a member that cannot make progress to send a write back, and marks that response. */
    private static final String FAILOVER_HEADER = "X-KV-Failover";

    private final RestClient client;
    private final Supplier<Call> calls;
    private final Call call;
    private final boolean retries;
    private final Deadline deadline;
    private final Rejections rejections;
    private boolean followed;
    private boolean mayBeExecuted;
    private long slowestRejection;

    /** Takes the request for each attempt from a supplier, in the thread of the caller. Only its headers may change. */
    Failover(RestClient client, Supplier<Call> calls, Deadline deadline) {
        this.client = client;
        this.calls = calls;
        this.deadline = deadline;
        call = calls.get();
        retries = client.limits().retryTime() != null;
        rejections = new Rejections(client);
    }

    Answer run() {
        Answer answer;
        try {
            answer = sendToCurrentCluster();
        } catch (RuntimeException e) {
            throw isInDoubt() ? unknown(e) : e;
        }
        if (isInDoubt() && !SessionCalls.isResult(answer)) {
            Problem problem = Problem.of(answer);
            throw unknown(new PaxosKvException(problem.summary(), problem.status(), problem.code()));
        }
        return answer;
    }

    private boolean isNumbered() {
        return call.effect() == Call.Effect.NUMBERED;
    }

    private boolean isInDoubt() {
        return isNumbered() && mayBeExecuted;
    }

    private static UnknownOutcomeException unknown(RuntimeException cause) {
        return new UnknownOutcomeException(
                "the outcome of the write is unknown: " + cause.getMessage(),
                0,
                cause instanceof PaxosKvException known ? known.code() : "",
                cause);
    }

    private Answer sendToCurrentCluster() {
        String cluster = client.routes().cluster();
        Answer answer = send();
        if (answer == null && isReplaced()) {
            followed = true;
            client.routes().forgetCluster(cluster);
            answer = send();
        }
        if (answer != null) {
            return answer;
        }
        String message = client.isStopped()
                ? "the request has ended early: " + client.stopReason()
                : "no endpoint could serve the request" + rejections.lines();
        throw mayBeExecuted && call.effect() != Call.Effect.READ
                ? new UnknownOutcomeException(message, 0, rejections.code(), rejections.cause())
                : new UnavailableException(message, 0, rejections.code(), rejections.cause());
    }

    private boolean isReplaced() {
        return !followed && rejections.showAnotherCluster();
    }

    private @Nullable Answer send() {
        String cluster = client.routes().cluster();
        Supplier<Call> bound = () -> Routes.forCluster(calls.get(), cluster);
        if (isNumbered() && !isBulk()) {
            return hedgeWrite(bound);
        }
        if (mayHedge() && !client.routes().isSingle()) {
            return hedge(bound);
        }
        RetryPolicy retries = RetryPolicy.ofClient();
        Answer answer = round(bound, true);
        while (answer == null && mayRetry() && retries.pause(deadline.leftForRetries())) {
            answer = round(bound, false);
        }
        return answer;
    }

    private boolean mayHedge() {
        return call.effect() == Call.Effect.READ || call.effect() == Call.Effect.HEDGED;
    }

    private boolean mayRetry() {
        return deadline.leftForRetries() > 0 && !client.isStopped() && !isReplaced();
    }

    private @Nullable Answer hedge(Supplier<Call> bound) {
        try (Race race = new Race(client, bound, deadline, client.routes()::all)) {
            race.repeat();
            for (Attempt attempt = race.next(); attempt != null; attempt = race.next()) {
                Answer answer = judge(attempt);
                if (answer != null || isReplaced()) {
                    return answer;
                }
            }
            return null;
        }
    }

    /** The refusal of one member does not end the wait for another one, which may have executed the write. */
    private @Nullable Answer hedgeWrite(Supplier<Call> bound) {
        Set<Route> refused = new HashSet<>();
        Race race = new Race(
                client,
                bound,
                deadline,
                () -> client.routes().all().stream()
                        .filter(route -> !refused.contains(route))
                        .toList());
        try (race) {
            race.repeat();
            race.forWrite();
            Answer refusal = null;
            for (Attempt attempt = race.next(); attempt != null; attempt = race.next()) {
                Answer answer = judge(attempt);
                if (answer == null ? isReplaced() : SessionCalls.isResult(answer) || !race.hasOpenAttempts()) {
                    return answer;
                }
                if (answer != null) {
                    refusal = answer;
                    refused.add(attempt.route());
                }
            }
            return refusal;
        } finally {
            mayBeExecuted |= race.hasOpenAttempts();
        }
    }

    private @Nullable Answer round(Supplier<Call> bound, boolean first) {
        Round round = new Round(client, rejections);
        boolean movable =
                first && call.effect() == Call.Effect.WRITE && !client.routes().isSingle();
        while (first ? !isReplaced() : mayRetry()) {
            Route route = round.next(deadline, mayRetry());
            if (route == null || isTooLate(round)) {
                break;
            }
            long start = System.nanoTime();
            Attempt attempt = attempt(route, movable ? () -> bound.get().header(FAILOVER_HEADER, "true") : bound);
            Answer answer = attempt == null ? null : judge(attempt);
            if (answer != null) {
                return answer;
            }
            Answer rejection = attempt == null ? null : attempt.answer();
            if (rejection != null) {
                slowestRejection = Math.max(slowestRejection, System.nanoTime() - start);
                if (movable && !rejection.header(FAILOVER_HEADER).isEmpty()) {
                    round.keepAsLastResort(route);
                }
            }
            movable = false;
            if (first && isBulk()) {
                deadline.extend();
            }
        }
        return null;
    }

    /** A retry that the deadline cuts short would make a certain outcome unknown. */
    private boolean isTooLate(Round round) {
        return !mayHedge()
                && !isInDoubt()
                && slowestRejection > 0
                && deadline.left() < client.stepNanos() + (round.isReady() ? 0 : slowestRejection);
    }

    /** A large value, or a part of a revert or an import, has the whole timeout at each member. */
    private boolean isBulk() {
        return call.effect() == Call.Effect.REPEATABLE || call.body().length > PacedSocket.PART_BYTES;
    }

    /** The timeouts of a socket cannot keep a strict limit, so only that needs another thread. */
    private @Nullable Attempt attempt(Route route, Supplier<Call> bound) {
        RestClient used = leavingTimeForRetry();
        if (client.limits().strict() == null) {
            Duration left =
                    Duration.ofNanos(deadline.left()).minus(client.limits().hold());
            return (isBulk() ? used : used.hurried(left)).attempt(route, bound.get(), deadline::extend);
        }
        try (Race race = new Race(used, bound, deadline, () -> List.of(route))) {
            return race.next();
        }
    }

    /** A large numbered write is not hedged, so it must not wait all its time for a response that is lost. */
    private RestClient leavingTimeForRetry() {
        long half = client.callLimit().toNanos() / 2;
        return isNumbered() && deadline.leftForRetries() > half ? client.hurried(Duration.ofNanos(half)) : client;
    }

    /** Returns the answer for the caller, or null if another attempt may follow. */
    private @Nullable Answer judge(Attempt attempt) {
        try {
            Answer answer = attempt.get();
            if (retries && answer.isForeignSuccess()) {
                throw new IOException("it " + Answer.FOREIGN);
            }
            Problem problem = answer.isSuccess() ? null : Problem.of(answer);
            if (problem == null || !(isNumbered() ? isWorthRepeating(answer, problem) : isUnavailable(problem))) {
                remember(attempt, answer);
                return answer;
            }
            mayBeExecuted |= problem.mayBeExecuted();
            rejections.add(attempt.route(), problem);
            return call.effect() == Call.Effect.WRITE && (mayBeExecuted || !problem.nothingDone()) ? answer : null;
        } catch (ConnectException | SSLHandshakeException unsent) {
            rejections.add(attempt.route(), unsent);
        } catch (IOException e) {
            mayBeExecuted = true;
            rejections.add(attempt.route(), e);
            if (call.effect() == Call.Effect.WRITE) {
                throw new UnknownOutcomeException(
                        "no response from " + attempt.route().endpoint() + ": " + client.reason(e)
                                + "; the outcome of a write is unknown: retry it only with a condition on the"
                                + " revision of its key",
                        0,
                        "",
                        e);
            }
        }
        return null;
    }

    private boolean isWorthRepeating(Answer answer, Problem problem) {
        return !SessionCalls.isResult(answer)
                && switch (problem.code()) {
                    case SessionCalls.ENDED, "result_released" -> false;
                    case "invalid_token" -> mayBeExecuted;
                    default -> problem.status() == 429 || problem.mayBeExecuted() || isUnavailable(problem);
                };
    }

    private boolean isUnavailable(Problem problem) {
        return problem.status() == 503
                || problem.isUnknown()
                || (retries && (problem.status() == 502 || OVERLOADED.contains(problem.code())));
    }

    private void remember(Attempt attempt, Answer answer) {
        if (answer.status() == 401) { // another member may be able to verify the login
            client.routes().avoid(attempt.route());
        } else {
            client.routes().served(attempt.route(), attempt.startNanos());
            client.routes().learnCluster(answer.header(Routes.CLUSTER_HEADER));
        }
    }
}
