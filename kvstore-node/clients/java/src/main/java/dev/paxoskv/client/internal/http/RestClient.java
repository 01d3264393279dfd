package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the first of several endpoints that can serve them. {@link Failover} has the rules. Thread-safe.
 *
 * <p>The methods that change a setting return a view with the same connections. Closing one view closes all.
 */
public final class RestClient implements AutoCloseable {
    /** More than a page of a list has. */
    private static final int MAX_ANSWER_BYTES = 64 << 20;

    private final Pool pool;
    private final Terms terms;
    private final Routes routes;
    private final Limits limits;
    private final Consumer<Answer> observer;
    private final @Nullable SessionWrites session;

    /**
     * Creates a client that tries each endpoint once for a request, because nodes themselves wait for a new leader.
     *
     * @param connections is called once now, and again only if requests overlap; it also sets the timeout
     */
    public RestClient(Supplier<Http> connections, List<URI> endpoints, Terms terms) {
        this(connections, new Routes(endpoints, Routes.Resolver.SYSTEM), terms);
    }

    RestClient(Supplier<Http> connections, Routes routes, Terms terms) {
        this.pool = new Pool(connections, routes.all().get(0));
        this.routes = routes;
        this.terms = terms;
        this.limits = new Limits(pool.timeout(), null, null, Duration.ZERO);
        this.observer = answer -> {};
        this.session = null;
    }

    private RestClient(RestClient base, Limits limits, Consumer<Answer> observer, @Nullable SessionWrites session) {
        this.pool = base.pool;
        this.routes = base.routes;
        this.terms = base.terms;
        this.limits = limits;
        this.observer = observer;
        this.session = session;
    }

    private RestClient with(Duration timeout, @Nullable Duration retryTime, @Nullable Duration strict, Duration hold) {
        return new RestClient(this, new Limits(timeout, retryTime, strict, hold), observer, session);
    }

    /** Shortens the timeout, and tries each endpoint once. It is for callers that have a deadline and repeat requests. */
    public RestClient hurried(Duration longest) {
        return with(
                Limits.shorter(timeout(), longest),
                limits.retryTime() == null ? null : Duration.ZERO,
                limits.strict(),
                limits.hold());
    }

    /** Tries the endpoints again for this time, and also passes over those that are overloaded, or are no nodes. */
    public RestClient retrying(Duration time) {
        return with(timeout(), time, limits.strict(), limits.hold());
    }

    /** Ends each call after this time at the latest, whatever it is doing. */
    public RestClient within(Duration time) {
        return with(timeout(), limits.retryTime(), Limits.shorter(time, limits.strict()), limits.hold());
    }

    /** Adds time to all limits, for a request that asks its member to wait. */
    public RestClient heldFor(Duration time) {
        return with(timeout(), limits.retryTime(), limits.strict(), time);
    }

    /** Shows the final response to each request to an observer, in the thread of the request. */
    public RestClient observed(Consumer<Answer> changed) {
        return new RestClient(this, limits, changed, session);
    }

    /** Sends puts, deletes and transactions in a new client session, which ends when the returned view is closed. */
    public RestClient exactlyOnce() {
        return new RestClient(this, limits, observer, new SessionWrites(callLimit()));
    }

    public Duration timeout() {
        return limits.timeout();
    }

    /** Returns the limit for a call with all its retries. */
    public Duration callLimit() {
        return limits.whole();
    }

    /** Returns the body of a successful response; throws a {@link PaxosKvException} for any other outcome. */
    public <T> T send(Call call, Class<T> type) {
        return send(call).as(type);
    }

    /** Returns a successful response; throws a {@link PaxosKvException} for any other outcome. */
    public Answer send(Call call) {
        Answer answer = answer(call);
        if (!answer.isSuccess()) {
            throw Problem.of(answer).asException(call.effect() != Call.Effect.READ);
        }
        return answer;
    }

    /** Like {@link #send(Call)}, but returns empty if a node says that the object of the request does not exist. */
    public Optional<Answer> find(Call call) {
        try {
            return Optional.of(send(call));
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the first response that is no reason to try another endpoint, with any status.
     *
     * @throws UnavailableException if there is none, and nothing was changed
     * @throws UnknownOutcomeException if there is none, and the request may have changed something
     */
    public Answer answer(Call call) {
        requireOpen();
        Answer answer = session != null && SessionCalls.covers(call)
                ? session.send(this, call)
                : new Failover(this, () -> call, new Deadline(limits)).run();
        observer.accept(answer);
        return answer;
    }

    /** Sends a request once to one node, which need not be an endpoint. Returns the response, regardless of its status. */
    public Answer ask(URI node, Call call) throws IOException {
        return ask(new Route(node, 0), call, () -> {});
    }

    /** The same, and reports each 16 KiB of the response. */
    Answer ask(Route route, Call call, Runnable progress) throws IOException {
        return stream(route, call, (reply, http) -> {
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            while (true) {
                byte[] part = reply.body().readNBytes(PacedSocket.PART_BYTES);
                if (part.length > MAX_ANSWER_BYTES - received.size()) {
                    throw new PaxosKvException(
                            "the answer of " + route.endpoint() + " is larger than " + MAX_ANSWER_BYTES + " bytes",
                            reply.status(),
                            "");
                }
                received.writeBytes(part);
                if (part.length < PacedSocket.PART_BYTES) {
                    return new Answer(route.endpoint(), reply.status(), reply.headers(), received.toByteArray());
                }
                progress.run();
            }
        });
    }

    /** Asks one member, in any thread. A rejected token gets a second try, because the login may have a newer one. */
    Attempt attempt(Route route, Call call, Runnable progress) {
        long start = System.nanoTime();
        try {
            Answer answer = ask(route, call, progress);
            if (limits.retryTime() != null
                    && answer.status() == 401
                    && Problem.of(answer).code().equals("invalid_token")) {
                answer = ask(route, call, progress);
            }
            return new Attempt(route, start, answer, null);
        } catch (IOException | RuntimeException | Error e) {
            return new Attempt(route, start, null, e);
        }
    }

    /** Reads a response while it arrives. */
    interface Reader<T> {
        T read(HttpReply reply, Http http) throws IOException;
    }

    <T> T stream(Route route, Call call, Reader<T> reader) throws IOException {
        Http http = pool.take(route);
        try {
            http.setTimeout(timeout().plus(limits.hold()));
            HttpReply reply = http.send(routes, route, call);
            try {
                return reader.read(reply, http);
            } finally {
                reply.body().close();
            }
        } catch (IOException e) {
            http.close(); // tells the node that nobody waits for the response
            throw e;
        } finally {
            pool.give(route, http);
        }
    }

    Routes routes() {
        return routes;
    }

    Limits limits() {
        return limits;
    }

    Terms terms() {
        return terms;
    }

    long stepNanos() {
        return limits.stepNanos(routes.all().size());
    }

    /** Whether the current thread must make no further attempt. */
    boolean isStopped() {
        return pool.isClosed() || Thread.currentThread().isInterrupted();
    }

    /** Describes a failure. Some exceptions have no message. */
    String reason(IOException failure) {
        if (isStopped()) {
            return stopReason();
        }
        String message = failure.getMessage();
        if (message != null) {
            return message;
        }
        return failure instanceof EOFException ? "the data ends too early" : "input or output failed";
    }

    String stopReason() {
        return pool.isClosed() ? "the client is closed" : "interrupted";
    }

    private void requireOpen() {
        if (pool.isClosed()) {
            throw new IllegalStateException("the client is closed");
        }
    }

    /** Closes all connections. Requests in progress fail. */
    @Override
    public void close() {
        if (session != null) {
            session.close(this);
        }
        pool.close();
    }
}
