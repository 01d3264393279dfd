package dev.paxoskv.node.main;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A server for answers that the real API of the tests cannot give: failures, and the views of other members and
 * releases. It records each request. If it is in front of the real API, it passes on those without a scripted answer.
 */
public final class FakeNode implements AutoCloseable {
    /** Each connection has its own. */
    private static final Set<String> OWN_HEADERS = Set.of("connection", "content-length", "host", "transfer-encoding");

    private final HttpServer server;
    private final List<String> requests = new ArrayList<>();
    private final Queue<Reply> scripted = new ArrayDeque<>();
    private final Map<String, Queue<Scripted>> scriptedFor = new HashMap<>();
    private final List<String> bodies = new ArrayList<>();
    private final List<String> lastEventIds = new ArrayList<>();
    private final List<String> authorizations = new ArrayList<>();
    private String cluster = "{}";
    private @Nullable Upstream upstream;

    public FakeNode() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
    }

    /** Passes requests on to the API at this URL. Their answers must end, so a watch cannot pass. */
    public synchronized FakeNode inFrontOf(String url) {
        upstream = new Upstream(
                url,
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
        return this;
    }

    public String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    /** Sets the answer to the next request. Status 0 closes the connection without an answer. */
    public FakeNode answering(int status, String contentType, String body) {
        return answering(status, contentType, body.getBytes(UTF_8));
    }

    /** The same for a binary body. */
    public synchronized FakeNode answering(int status, String contentType, byte[] body) {
        scripted.add(new Reply(status, Map.of("Content-Type", contentType), body));
        return this;
    }

    public FakeNode answeringProblem(int status, String json) {
        return answering(status, "application/problem+json", json);
    }

    /**
     * Sets the answer to the next request with this method and path. Repeated calls set the answers to later requests.
     *
     * @param request method and path, without the query
     * @param status the status; 0 closes the connection without an answer
     * @param json the body
     * @param effect runs before the node answers
     */
    public synchronized FakeNode answeringTo(String request, int status, String json, Runnable effect) {
        Map<String, String> headers =
                Map.of("Content-Type", status < 300 ? "application/json" : "application/problem+json");
        Reply reply = new Reply(status, headers, json.getBytes(UTF_8));
        scriptedFor.computeIfAbsent(request, _ -> new ArrayDeque<>()).add(new Scripted(reply, effect));
        return this;
    }

    public FakeNode answeringTo(String request, int status, String json) {
        return answeringTo(request, status, json, () -> {});
    }

    /** The bodies of the requests so far, as text. */
    public synchronized List<String> bodies() {
        return List.copyOf(bodies);
    }

    /** The header {@code Last-Event-ID} of the requests that had one. */
    public synchronized List<String> lastEventIds() {
        return List.copyOf(lastEventIds);
    }

    /** The header {@code Authorization} of the requests that had one. */
    public synchronized List<String> authorizations() {
        return List.copyOf(authorizations);
    }

    /** Sets the answer to all later requests for {@code /api/v1/cluster}, at a node that passes none on. */
    public synchronized FakeNode saysOfItsCluster(String json) {
        cluster = json;
        return this;
    }

    /** Method and raw target of each request so far. */
    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() {
        server.stop(0);
        if (upstream != null) {
            upstream.client().shutdownNow();
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        Reply reply = exchange.getRequestURI().getPath().equals("/q/health/ready")
                ? Reply.json("{}")
                : answer(exchange, body);
        if (reply.status() != 0) {
            reply.headers().forEach(exchange.getResponseHeaders()::set);
            boolean bare = reply.body().length == 0;
            exchange.sendResponseHeaders(reply.status(), bare ? -1 : reply.body().length);
            exchange.getResponseBody().write(reply.body());
        }
        exchange.close();
    }

    private synchronized Reply answer(HttpExchange exchange, byte[] body) throws IOException {
        String method = exchange.getRequestMethod();
        requests.add(method + " " + exchange.getRequestURI());
        bodies.add(new String(body, UTF_8));
        lastEventIds.addAll(exchange.getRequestHeaders().getOrDefault("Last-Event-ID", List.of()));
        authorizations.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
        Reply next = scripted.poll();
        if (next != null) {
            return next;
        }
        String path = exchange.getRequestURI().getRawPath();
        Scripted known = scriptedFor
                .getOrDefault(method + " " + path, new ArrayDeque<>())
                .poll();
        if (known != null) {
            known.effect().run();
            return known.reply();
        }
        if (upstream != null) {
            return upstream.forward(exchange, body);
        }
        return path.equals("/api/v1/cluster") ? Reply.json(cluster) : Reply.UNSCRIPTED;
    }

    private record Upstream(String url, HttpClient client) {
        Reply forward(HttpExchange exchange, byte[] body) throws IOException {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + exchange.getRequestURI()))
                    .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
            passed(exchange.getRequestHeaders()).forEach(request::header);
            try {
                HttpResponse<byte[]> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
                return new Reply(answer.statusCode(), passed(answer.headers().map()), answer.body());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
        }

        private static Map<String, String> passed(Map<String, List<String>> headers) {
            return headers.entrySet().stream()
                    .filter(header -> !OWN_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT)))
                    .collect(Collectors.toMap(Map.Entry::getKey, header -> String.join(", ", header.getValue())));
        }
    }

    private record Scripted(Reply reply, Runnable effect) {}

    private record Reply(int status, Map<String, String> headers, byte[] body) {
        static final Reply UNSCRIPTED = new Reply(
                404,
                Map.of("Content-Type", "application/problem+json"),
                "{\"detail\":\"the test has scripted no answer\",\"outcome\":\"none\"}".getBytes(UTF_8));

        static Reply json(String json) {
            return new Reply(200, Map.of("Content-Type", "application/json"), json.getBytes(UTF_8));
        }
    }
}
