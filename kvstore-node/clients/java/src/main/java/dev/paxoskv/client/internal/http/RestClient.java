package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.error.UnknownOutcomeException;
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
    private final Duration timeout;
    private final @Nullable Duration retryTime;
    private final Consumer<Answer> observer;

    /**
     * Creates a client that tries each endpoint once for a request, because nodes themselves wait for a new leader.
     *
     * @param connections is called once now, and again only if requests overlap; it also sets the timeout
     */
    public RestClient(Supplier<Http> connections, List<URI> endpoints, Terms terms) {
        this.pool = new Pool(connections, endpoints);
        this.terms = terms;
        this.timeout = pool.timeout();
        this.retryTime = null;
        this.observer = answer -> {};
    }

    private RestClient(RestClient base, Duration timeout, @Nullable Duration retryTime, Consumer<Answer> observer) {
        this.pool = base.pool;
        this.terms = base.terms;
        this.timeout = timeout;
        this.retryTime = retryTime;
        this.observer = observer;
    }

    /** Sets the timeout for the response of one endpoint. */
    public RestClient withTimeout(Duration changed) {
        return new RestClient(this, changed, retryTime, observer);
    }

    /** Shortens the timeout, and tries each endpoint once. It is for callers that have a deadline and repeat requests. */
    public RestClient hurried(Duration longest) {
        Duration shorter = longest.compareTo(timeout) < 0 ? longest : timeout;
        return new RestClient(this, shorter, retryTime == null ? null : Duration.ZERO, observer);
    }

    /** Tries the endpoints again for this time, and also passes over those that are overloaded, or are no nodes. */
    public RestClient retrying(Duration time) {
        return new RestClient(this, timeout, time, observer);
    }

    /** Shows the final response to each request to an observer, in the thread of the request. */
    public RestClient observed(Consumer<Answer> changed) {
        return new RestClient(this, timeout, retryTime, changed);
    }

    public Duration timeout() {
        return timeout;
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
        Answer answer = new Failover(this, call, terms, retryTime).run();
        observer.accept(answer);
        return answer;
    }

    /** Sends a request once to one node, which need not be an endpoint. Returns the response, regardless of its status. */
    public Answer ask(URI node, Call call) throws IOException {
        return stream(node, call, (reply, http) -> {
            byte[] received = reply.body().readNBytes(MAX_ANSWER_BYTES);
            if (reply.body().read() >= 0) {
                throw new PaxosKvException(
                        "the answer of " + node + " is larger than " + MAX_ANSWER_BYTES + " bytes", reply.status(), "");
            }
            return new Answer(node, reply.status(), reply.headers(), received);
        });
    }

    /** Reads a response while it arrives. */
    interface Reader<T> {
        T read(HttpReply reply, Http http) throws IOException;
    }

    <T> T stream(URI node, Call call, Reader<T> reader) throws IOException {
        Http http = pool.take(node);
        try {
            http.setTimeout(timeout);
            HttpReply reply = http.send(node, call.method(), call.target(), call.body(), call.headers());
            try {
                return reader.read(reply, http);
            } finally {
                reply.body().close();
            }
        } catch (IOException e) {
            http.close(); // tells the node that nobody waits for the response
            throw e;
        } finally {
            pool.give(node, http);
        }
    }

    Pool pool() {
        return pool;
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
        pool.close();
    }
}
