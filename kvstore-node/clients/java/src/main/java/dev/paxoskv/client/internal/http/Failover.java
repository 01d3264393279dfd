package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Takes one request from endpoint to endpoint, and decides whether it may be sent again.
 *
 * <p>A read is retried when a connection fails, a response breaks off or the node cannot serve. A write is retried only if it
 * was certainly not executed: the node did not get all of it, or says so. Its conditions play no part, because a condition can
 * hold again after the write, and a retry that fails on its condition does not show whose write has won.
 */
final class Failover {
    private static final Set<String> OVERLOADED = Set.of("overloaded", "too_many_requests");

    private final RestClient client;
    private final Call call;
    private final Terms terms;
    private final boolean retries;
    private final long deadline;
    private final List<String> rejections = new ArrayList<>();
    private boolean mayBeExecuted;
    private String lastCode = "";

    Failover(RestClient client, Call call, Terms terms, @Nullable Duration retryTime) {
        this.client = client;
        this.call = call;
        this.terms = terms;
        retries = retryTime != null;
        deadline = System.nanoTime() + (retryTime == null ? 0 : retryTime.toNanos());
    }

    /** The first round is always complete, so that an endpoint that hangs does not hide the others. */
    Answer run() {
        Answer answer = round(true);
        Backoff backoff = new Backoff();
        while (answer == null && left() > 0 && !client.isStopped() && backoff.pause(left())) {
            answer = round(false);
        }
        if (answer != null) {
            return answer;
        }
        String message = client.isStopped()
                ? "the request has ended early: " + client.stopReason()
                : "no endpoint could serve the request\n  " + String.join("\n  ", rejections);
        throw mayBeExecuted && call.effect() != Call.Effect.READ
                ? new UnknownOutcomeException(message, 0, lastCode)
                : new UnavailableException(message, 0, lastCode);
    }

    private long left() {
        return deadline - System.nanoTime();
    }

    private @Nullable Answer round(boolean first) {
        for (URI endpoint : client.pool().endpoints()) {
            if (client.isStopped() || (!first && left() <= 0)) {
                break;
            }
            Answer answer = attempt(endpoint);
            if (answer != null) {
                return answer;
            }
            if (!first) {
                rejections.remove(0);
            }
        }
        return null;
    }

    private @Nullable Answer attempt(URI endpoint) {
        try {
            Answer answer = client.ask(endpoint, call);
            if (retries && answer.status() == 401 && Problem.of(answer).code().equals("invalid_token")) {
                answer = client.ask(endpoint, call); // the login may have a newer token
            }
            if (retries && answer.isForeignSuccess()) {
                throw new IOException("it " + Answer.FOREIGN);
            }
            return answer.isSuccess() || isFinal(answer) ? answer : null;
        } catch (ConnectException e) {
            leave(endpoint, "cannot connect: " + client.reason(e) + "; check that the node is running");
        } catch (SSLHandshakeException e) {
            leave(endpoint, "no TLS connection: " + client.reason(e) + "; check " + terms.tls());
        } catch (IOException e) {
            mayBeExecuted = true;
            leave(endpoint, client.reason(e));
            if (call.effect() == Call.Effect.WRITE) {
                throw new UnknownOutcomeException(
                        "no response from " + endpoint + ": " + client.reason(e)
                                + "; the outcome of a write is unknown: retry it only with a condition on the"
                                + " revision of its key",
                        0,
                        "");
            }
        }
        return null;
    }

    private boolean isFinal(Answer answer) {
        Problem problem = Problem.of(answer);
        boolean unavailable = answer.status() == 503
                || problem.isUnknown()
                || (retries && (answer.status() == 502 || OVERLOADED.contains(problem.code())));
        if (!unavailable) {
            return true;
        }
        mayBeExecuted |= problem.mayBeExecuted();
        lastCode = problem.code();
        leave(answer.endpoint(), problem.summary());
        return call.effect() == Call.Effect.WRITE && (mayBeExecuted || !problem.nothingDone());
    }

    private void leave(URI endpoint, String reason) {
        rejections.add(endpoint + ": " + reason);
        if (!client.isStopped()) {
            client.pool().avoid(endpoint);
        }
    }
}
