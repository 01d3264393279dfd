package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.paxoskv.node.platform.tls.TestCertificates;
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
import java.util.Set;
import java.util.function.Function;

/** A client of one node over HTTP: the REST API, the token routes and the probes. Thread-safe. */
public final class HttpNode {
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();

    /** Statuses of the store's answers, including 404 for a missing key and 412 for a failed condition. */
    private static final Set<Integer> ANSWERED = Set.of(200, 201, 204, 404, 412);

    /** Statuses of errors that say whether the request may have taken effect. */
    private static final Set<Integer> TRANSIENT = Set.of(429, 503, 504, 507);

    private final HttpClient client;
    private final String base;
    private final Duration timeout;

    /** Holds the client for TLS, so that other tests need no certificates. */
    private static final class Secure {
        static final HttpClient HTTP = newTlsClient();

        private Secure() {}
    }

    public HttpNode(NodePorts ports, Duration timeout) {
        this(ports, timeout, false);
    }

    /** With TLS, the client has the certificate of root. */
    HttpNode(NodePorts ports, Duration timeout, boolean tls) {
        this.timeout = timeout;
        client = tls ? Secure.HTTP : HTTP;
        base = (tls ? "https://" : "http://") + ports.httpAddress();
    }

    /** Returns a client with the certificate of root, which the caller closes. */
    public static HttpClient newTlsClient() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TestCertificates.ROOT.client().context())
                .build();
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
        return byStatus(request(target).GET(), HttpResponse::body) instanceof Answer.Done<String> done
                ? Optional.of(done.value())
                : Optional.empty();
    }

    /** Requests the next token. */
    public Answer<Long> nextToken() {
        return byStatus(request("/kvstore_next").GET(), response -> Long.parseLong(response.body()));
    }

    /** Writes with a token. Returns the token, which is the revision of the write. */
    public Answer<Long> put(String key, long number, long token) {
        return byStatus(
                request("/kvstore/" + key + "?token=" + token).PUT(BodyPublishers.ofString(Long.toString(number))),
                _ -> token);
    }

    /** Reads a key linearizably. Returns an empty value if the key does not exist. */
    public Answer<Optional<Long>> get(String key) {
        return byStatus(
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
        HttpResponse<Path> response = send(request("/api/v1/admin/snapshot").GET(), BodyHandlers.ofFile(file));
        if (response.statusCode() != 200) {
            throw new IllegalStateException("no snapshot: " + response);
        }
    }

    /** Writes a value with the REST API. Returns the response. */
    HttpResponse<String> put(String key, byte[] value) {
        return send(request("/api/v1/kv/" + key).PUT(BodyPublishers.ofByteArray(value)));
    }

    /** Sends a request, and returns the response with any status. Throws an exception if there is none. */
    public HttpResponse<String> send(HttpRequest.Builder request) {
        return send(request, BodyHandlers.ofString(UTF_8));
    }

    /** The same for another type of body. */
    public <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body) {
        try {
            return client.send(request.build(), body);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    public static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException broken) {
            throw new IllegalStateException("no JSON: " + text, broken);
        }
    }

    /** Whether it serves linearizable requests. */
    public boolean isReady() {
        return passes("/q/health/ready");
    }

    /** Whether a probe answers with the status 200. */
    boolean passes(String probe) {
        return call(request(probe).GET(), response -> new Answer.Done<>(response.statusCode()))
                .equals(new Answer.Done<>(200));
    }

    /** A request to this node, which the caller completes. */
    public HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(base + target)).timeout(timeout);
    }

    /** Sends a request of the REST API. An error response must say whether the request may have taken effect. */
    public <T> Answer<T> rest(HttpRequest.Builder request, Function<HttpResponse<String>, T> value) {
        return call(
                request,
                response -> ANSWERED.contains(response.statusCode())
                        ? new Answer.Done<>(value.apply(response))
                        : failed(response));
    }

    private static <T> Answer<T> failed(HttpResponse<String> response) {
        String text = response.statusCode() + " " + response.body();
        boolean expected = TRANSIENT.contains(response.statusCode());
        if (expected && response.body().contains("\"outcome\":\"none\"")) {
            return new Answer.Rejected<>(text);
        }
        return expected && response.body().contains("\"outcome\":\"unknown\"")
                ? new Answer.Unknown<>(text)
                : new Answer.Wrong<>("REST answered " + text);
    }

    /** Sends a request whose status alone tells the outcome, as on the token routes. */
    private <T> Answer<T> byStatus(HttpRequest.Builder request, Function<HttpResponse<String>, T> value) {
        return call(request, response -> switch (response.statusCode()) {
            case 200 -> new Answer.Done<>(value.apply(response));
            case 404 -> isRead(response) ? new Answer.Done<>(value.apply(response)) : wrong(response);
            case 409 -> isRead(response) ? wrong(response) : new Answer.Conflict<>();
            case 503 -> new Answer.Rejected<>(response.body());
            case 504 -> new Answer.Unknown<>(response.body());
            default -> wrong(response);
        });
    }

    private <T> Answer<T> call(HttpRequest.Builder request, Function<HttpResponse<String>, Answer<T>> outcome) {
        try {
            return outcome.apply(client.send(request.build(), BodyHandlers.ofString(UTF_8)));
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
