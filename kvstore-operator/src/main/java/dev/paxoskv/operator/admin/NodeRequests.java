package dev.paxoskv.operator.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** Sends JSON requests to the HTTP port of nodes. Each has a deadline for its whole response. Thread-safe. */
final class NodeRequests {

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Logger LOG = Logger.getLogger(NodeRequests.class);
    private static final int MAX_BYTES = 64 << 20;

    private final SilentNodes silent = new SilentNodes(InstantSource.system(), LOG::warn);
    private final NodeClients clients;
    private final Duration timeout;
    private final int port;

    NodeRequests(Duration timeout, int port) {
        this.clients = new NodeClients(timeout);
        this.timeout = timeout;
        this.port = port;
    }

    /** Requests JSON from a node. The result is empty if the node does not answer with status 200. */
    CompletableFuture<Optional<JsonNode>> getAsync(NodeAddress node, String path) {
        return exchange(node, request(node, path).GET().build(), timeout)
                .thenApply(NodeRequests::json)
                .exceptionally(_ -> Optional.empty());
    }

    /** Like {@link #getAsync}, but waits for the result. */
    Optional<JsonNode> get(NodeAddress node, String path) {
        return getAsync(node, path).join();
    }

    /** The timeout of an {@link HttpRequest} would end with the headers of the response. */
    private CompletableFuture<HttpResponse<String>> exchange(NodeAddress node, HttpRequest request, Duration limit) {
        var sent = clients.of(node).sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), MAX_BYTES));
        String address = node.host() + ":" + port;
        return sent.copy().orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS).whenComplete((_, failure) -> {
            if (failure == null) {
                silent.answered(address);
            } else {
                sent.cancel(true); // closes the connection
                silent.failed(
                        address,
                        Objects.requireNonNullElse(failure.getCause(), failure).toString());
            }
        });
    }

    private HttpRequest.Builder request(NodeAddress node, String path) {
        String address = node.host().contains(":") ? "[" + node.host() + "]" : node.host();
        String scheme = node.trust() == null ? "http://" : "https://";
        return HttpRequest.newBuilder(URI.create(scheme + address + ":" + port + path));
    }

    /** Sends a change. If the map is empty, the request has no body. */
    Reply send(String method, NodeAddress node, String path, Map<String, ?> body) {
        try {
            HttpRequest request = request(node, path)
                    .header("Content-Type", "application/json")
                    .method(
                            method,
                            body.isEmpty()
                                    ? BodyPublishers.noBody()
                                    : BodyPublishers.ofString(MAPPER.writeValueAsString(body)))
                    .build();
            HttpResponse<String> response =
                    exchange(node, request, timeout.multipliedBy(3)).get();
            return response.statusCode() / 100 == 2 ? Reply.DONE : Reply.rejected(problem(response));
        } catch (IOException e) {
            return Reply.rejected("no answer: " + e);
        } catch (ExecutionException e) {
            return Reply.rejected("no answer: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reply.rejected("interrupted");
        }
    }

    private static Optional<JsonNode> json(HttpResponse<String> response) {
        if (response.statusCode() != 200) {
            return Optional.empty();
        }
        try {
            return Optional.of(MAPPER.readTree(response.body()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The code and the detail of an error response, for users. */
    private static String problem(HttpResponse<String> response) {
        try {
            JsonNode json = MAPPER.readTree(response.body());
            return json.path("code").asText("status " + response.statusCode()) + ": "
                    + json.path("detail").asText("");
        } catch (IOException e) {
            return "status " + response.statusCode();
        }
    }
}
