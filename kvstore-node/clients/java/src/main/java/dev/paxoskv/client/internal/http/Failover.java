package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Takes one request from endpoint to endpoint, and decides whether it may be sent again.
 *
 * <p>A read is hedged, and is retried when a connection fails, a response breaks off or the node cannot serve. A write is retried only if it
 * was certainly not executed: the node did not get all of it, or says so. Its conditions play no part, because a condition can
 * hold again after the write, and a retry that fails on its condition does not show whose write has won.
 */
final class Failover {
    private static final Set<String> OVERLOADED = Set.of("overloaded", "too_many_requests");

    private final RestClient client;
    private final Call call;
    private final boolean retries;
    private final Deadline deadline;
    private final Rejections rejections;
    private boolean followed;
    private boolean mayBeExecuted;
    private long slowestRejection;

    Failover(RestClient client, Call call) {
        this.client = client;
        this.call = call;
        retries = client.limits().retryTime() != null;
        deadline = new Deadline(client.limits());
        rejections = new Rejections(client);
    }

    Answer run() {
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
        Call bound = client.routes().forCluster(call);
        if (mayHedge() && !client.routes().isSingle()) {
            return hedge(bound);
        }
        Backoff backoff = new Backoff();
        Answer answer = round(bound, true);
        while (answer == null && mayRetry() && backoff.pause(deadline.leftForRetries())) {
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

    private @Nullable Answer hedge(Call bound) {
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

    private @Nullable Answer round(Call bound, boolean first) {
        Round round = new Round(client, rejections);
        while (first ? !isReplaced() : mayRetry()) {
            Route route = round.next(deadline, mayRetry());
            if (route == null || isTooLate(round)) {
                break;
            }
            long start = System.nanoTime();
            Attempt attempt = attempt(route, bound);
            Answer answer = attempt == null ? null : judge(attempt);
            if (answer != null) {
                return answer;
            }
            if (attempt != null && attempt.answer() != null) {
                slowestRejection = Math.max(slowestRejection, System.nanoTime() - start);
            }
            if (first && isBulk()) {
                deadline.extend();
            }
        }
        return null;
    }

    /** A retry that the deadline cuts short would make a certain outcome unknown. */
    private boolean isTooLate(Round round) {
        return !mayHedge()
                && slowestRejection > 0
                && deadline.left() < client.stepNanos() + (round.isReady() ? 0 : slowestRejection);
    }

    /** A large value, or a part of a revert or an import, has the whole timeout at each member. */
    private boolean isBulk() {
        return call.effect() == Call.Effect.REPEATABLE || call.body().length > PacedSocket.PART_BYTES;
    }

    /** The timeouts of a socket cannot keep a strict limit, so only that needs another thread. */
    private @Nullable Attempt attempt(Route route, Call bound) {
        if (client.limits().strict() == null) {
            Duration left =
                    Duration.ofNanos(deadline.left()).minus(client.limits().hold());
            return (isBulk() ? client : client.hurried(left)).attempt(route, bound, deadline::extend);
        }
        try (Race race = new Race(client, bound, deadline, () -> List.of(route))) {
            return race.next();
        }
    }

    /** Returns the answer for the caller, or null if another attempt may follow. */
    private @Nullable Answer judge(Attempt attempt) {
        try {
            Answer answer = attempt.get();
            if (retries && answer.isForeignSuccess()) {
                throw new IOException("it " + Answer.FOREIGN);
            }
            Problem problem = answer.isSuccess() ? null : Problem.of(answer);
            if (problem == null || !isUnavailable(problem)) {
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
