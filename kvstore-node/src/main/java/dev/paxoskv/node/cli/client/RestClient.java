package dev.paxoskv.node.cli.client;

import dev.paxoskv.node.cli.console.Causes;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.http.Http;
import dev.paxoskv.node.cli.http.HttpReply;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends REST v1 requests to the first of several endpoints that can serve them.
 *
 * <p>A read is retried at the next endpoint when a connection fails, a response breaks off or the status is 503. A write is
 * retried only if it was certainly not executed: the connection could not be made, or the response says so. Each endpoint is
 * tried once, because nodes themselves wait for a new leader. The next request begins with the endpoint that has served the
 * last one. Used by one thread.
 */
public final class RestClient implements AutoCloseable {
    /** The headers of a request with a JSON body. */
    public static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    private static final int SERVICE_UNAVAILABLE = 503;
    private static final byte[] NO_BODY = {};
    /** More than a page of a list has; limits the memory of the command. */
    private static final int MAX_ANSWER_BYTES = 64 << 20;

    private final Http http;
    private final List<URI> endpoints;
    /** The index of the endpoint that gets the next request. */
    private int first;

    /** Creates a client that closes {@code http} when it is closed. */
    RestClient(Http http, List<URI> endpoints) {
        this.http = http;
        this.endpoints = endpoints;
    }

    /** Sends GET {@code path} (with its query) and returns a successful response; fails for any other response. */
    public Answer read(String path) {
        return successOf(firstAnswer("GET", path, NO_BODY, Map.of(), true));
    }

    /** Sends a write and returns a successful response; fails for any other response. */
    public Answer write(String method, String path, byte[] body, Map<String, String> headers) {
        return successOf(firstAnswer(method, path, body, headers, false));
    }

    /** The outcome of a change. */
    public sealed interface Attempt {

        /** A node answered, with any status. */
        record Answered(Answer answer) implements Attempt {}

        /** No endpoint accepted the change: it was not executed. */
        record Unreached(CommandFailure failure) implements Attempt {}

        /** The change may have been executed. */
        record Unknown(CommandFailure failure) implements Attempt {}
    }

    /** Sends a change and returns its outcome; the caller decides what it means. */
    public Attempt attempt(String method, String path, byte[] body, Map<String, String> headers) {
        Attempt attempt = firstAnswer(method, path, body, headers, false);
        if (attempt instanceof Attempt.Answered(Answer answer) && !answer.isSuccess()) {
            Problem problem = Problem.of(answer);
            return problem.isUnknown() ? new Attempt.Unknown(problem.asFailure()) : attempt;
        }
        return attempt;
    }

    /** Sends a change that does no harm if it is executed twice: after any failure, the next endpoint is tried. */
    public Attempt repeat(String method, String path, byte[] body, Map<String, String> headers) {
        return firstAnswer(method, path, body, headers, true);
    }

    /** Sends GET {@code path} to one endpoint and returns the response, regardless of its status. */
    Answer ask(URI endpoint, String path) throws IOException {
        return send(endpoint, "GET", path, NO_BODY, Map.of());
    }

    @Override
    public void close() {
        http.close();
    }

    /** Returns a successful response; fails for any other outcome. */
    public static Answer successOf(Attempt attempt) {
        return switch (attempt) {
            case Attempt.Answered(Answer answer) when answer.isSuccess() -> answer;
            case Attempt.Answered(Answer answer) -> throw Problem.of(answer).asFailure();
            case Attempt.Unreached(CommandFailure failure) -> throw failure;
            case Attempt.Unknown(CommandFailure failure) -> throw failure;
        };
    }

    private Attempt firstAnswer(
            String method, String path, byte[] body, Map<String, String> headers, boolean repeatable) {
        List<String> rejections = new ArrayList<>();
        for (int tried = 0; tried < endpoints.size(); tried++) {
            URI endpoint = endpoints.get(first);
            try {
                Answer answer = send(endpoint, method, path, body, headers);
                if (!mayGoElsewhere(answer, repeatable)) {
                    return new Attempt.Answered(answer);
                }
                rejections.add(endpoint + ": " + Problem.of(answer).summary());
            } catch (ConnectException e) {
                rejections.add(endpoint + ": cannot connect: " + Causes.of(e) + "; check that the node is running");
            } catch (SSLHandshakeException e) {
                rejections.add(
                        endpoint + ": no TLS connection: " + Causes.of(e) + "; check --cacert, --cert and --key");
            } catch (IOException e) {
                if (!repeatable) {
                    return new Attempt.Unknown(outcomeUnknown(endpoint, e));
                }
                rejections.add(endpoint + ": " + Causes.of(e));
            }
            first = (first + 1) % endpoints.size();
        }
        return new Attempt.Unreached(new CommandFailure(
                ExitCode.UNAVAILABLE, "no endpoint could serve the request\n  " + String.join("\n  ", rejections)));
    }

    private static boolean mayGoElsewhere(Answer answer, boolean repeatable) {
        if (answer.isSuccess()) {
            return false;
        }
        Problem problem = Problem.of(answer);
        boolean unavailable = answer.status() == SERVICE_UNAVAILABLE;
        return repeatable ? unavailable || problem.isUnknown() : unavailable && problem.nothingDone();
    }

    private Answer send(URI endpoint, String method, String path, byte[] body, Map<String, String> headers)
            throws IOException {
        HttpReply reply = http.send(endpoint, method, path, body, headers);
        try (InputStream in = reply.body()) {
            byte[] received = in.readNBytes(MAX_ANSWER_BYTES);
            if (in.read() >= 0) {
                throw new CommandFailure(
                        ExitCode.ERROR, "the answer of " + endpoint + " is larger than " + MAX_ANSWER_BYTES + " bytes");
            }
            return new Answer(endpoint, reply.status(), reply.headers(), received);
        }
    }

    private static CommandFailure outcomeUnknown(URI endpoint, IOException e) {
        return new CommandFailure(
                ExitCode.UNAVAILABLE,
                "no response from " + endpoint + ": " + Causes.of(e)
                        + "; the outcome of a write is unknown: read the key before you retry");
    }
}
