package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** A client of one node over HTTP: the token routes and the status. Thread-safe. */
public final class HttpNode {
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();

    private final HttpClient client;
    private final String base;
    private final Duration timeout;

    public HttpNode(NodePorts ports, Duration timeout) {
        this("http", ports, timeout, HTTP);
    }

    public HttpNode(String scheme, NodePorts ports, Duration timeout, HttpClient client) {
        this.timeout = timeout;
        this.client = client;
        base = scheme + "://" + ports.host() + ":" + ports.http();
    }

    public String url() {
        return base;
    }

    /** The client that can send a {@link #request}. */
    public HttpClient client() {
        return client;
    }

    /** The body of the answer to a GET; empty if the node does not serve it. */
    public Optional<String> text(String target) {
        return send(request(target).GET(), HttpResponse::body) instanceof Answer.Done<String> done
                ? Optional.of(done.value())
                : Optional.empty();
    }

    /** Requests the next token. */
    public Answer<Long> nextToken() {
        return send(request("/kvstore_next").GET(), response -> Long.parseLong(response.body()));
    }

    /** Writes with a token. Returns the token, which is the revision of the write. */
    public Answer<Long> put(String key, long number, long token) {
        return send(
                request("/kvstore/" + key + "?token=" + token).PUT(BodyPublishers.ofString(Long.toString(number))),
                _ -> token);
    }

    /** Reads a key linearizably. Returns an empty value if the key does not exist. */
    public Answer<Optional<Long>> get(String key) {
        return send(
                request("/kvstore/" + key).GET(),
                response ->
                        response.statusCode() == 404 ? Optional.empty() : Optional.of(Long.parseLong(response.body())));
    }

    /** The status of the node and its cluster; missing if it does not answer. */
    public JsonNode status() {
        return ask("/api/v1/cluster");
    }

    /** The membership of the node in the newest configuration that it knows. */
    public String membership() {
        return ask("/api/v1/admin/status").path("membership").asText();
    }

    /** The hash of all readable data up to this revision. */
    public String hash(long revision) {
        return ask("/api/v1/admin/hash?consistency=stale&revision=" + revision)
                .path("hash")
                .asText();
    }

    /** The JSON of the answer to a GET; missing if the node does not serve it. */
    public JsonNode ask(String target) {
        return text(target).map(HttpNode::json).orElse(MissingNode.getInstance());
    }

    /** Downloads a snapshot of the whole store to a file. */
    void snapshot(Path file) {
        HttpResponse<Path> response = answer(request("/api/v1/admin/snapshot").GET(), BodyHandlers.ofFile(file));
        if (response.statusCode() != 200) {
            throw new IllegalStateException("no snapshot: " + response);
        }
    }

    /** Writes a value with the REST API. Returns the response. */
    HttpResponse<String> put(String key, byte[] value) {
        return answer(
                request("/api/v1/kv/" + key).PUT(BodyPublishers.ofByteArray(value)), BodyHandlers.ofString(UTF_8));
    }

    private <T> HttpResponse<T> answer(HttpRequest.Builder request, BodyHandler<T> body) {
        try {
            return client.send(request.build(), body);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException broken) {
            throw new IllegalStateException("no JSON: " + text, broken);
        }
    }

    /** Whether it serves linearizable requests. */
    public boolean isReady() {
        return status(request("/q/health/ready").GET()) == 200;
    }

    private int status(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.discarding()).statusCode();
        } catch (IOException noAnswer) {
            return 0;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    /** A request to this node, which the caller completes. */
    public HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(base + target)).timeout(timeout);
    }

    private <T> Answer<T> send(HttpRequest.Builder builder, Function<HttpResponse<String>, T> value) {
        try {
            HttpResponse<String> response = client.send(builder.build(), BodyHandlers.ofString(UTF_8));
            return switch (response.statusCode()) {
                case 200 -> new Answer.Done<>(value.apply(response));
                case 404 -> isRead(response) ? new Answer.Done<>(value.apply(response)) : wrong(response);
                case 409 -> isRead(response) ? wrong(response) : new Answer.Conflict<>();
                case 503 -> new Answer.Rejected<>(response.body());
                case 504 -> new Answer.Unknown<>(response.body());
                default -> wrong(response);
            };
        } catch (ConnectException | HttpConnectTimeoutException notSent) {
            return new Answer.Rejected<>(notSent.toString());
        } catch (IOException cut) {
            return new Answer.Unknown<>(cut.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Answer.Unknown<>("interrupted");
        }
    }

    private static boolean isRead(HttpResponse<String> response) {
        return response.request().method().equals("GET");
    }

    private static <T> Answer<T> wrong(HttpResponse<String> response) {
        return new Answer.Wrong<>(response + ": " + response.body());
    }
}
