package dev.paxoskv.node.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Member;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Set;
import java.util.function.Function;

/** Requests over the REST API. */
final class RestStore implements StoreClient {
    static final ObjectMapper JSON = new ObjectMapper();

    /** Statuses of the store's answers, including 404 for a missing key and 412 for a failed condition. */
    private static final Set<Integer> ANSWERED = Set.of(200, 201, 204, 404, 412);

    @Override
    public Answer<Result> get(Member node, String key, boolean stale) {
        return send(
                node,
                request(node, key + (stale ? "?consistency=stale" : "")).GET(),
                response -> response.statusCode() == 200
                        ? new Result(revision(response), true, response.body(), tag(response))
                        : new Result(revision(response), true, null, 0));
    }

    @Override
    public Answer<Result> put(Member node, String key, String value) {
        return write(node, request(node, key).PUT(BodyPublishers.ofString(value)));
    }

    @Override
    public Answer<Result> delete(Member node, String key) {
        return write(node, request(node, key).DELETE());
    }

    @Override
    public Answer<Result> swap(Member node, String key, Result read, String value) {
        HttpRequest.Builder request = request(node, key).PUT(BodyPublishers.ofString(value));
        return write(
                node,
                read.value() == null
                        ? request.header("If-None-Match", "*")
                        : request.header("If-Match", "\"" + read.modRevision() + "\""));
    }

    @Override
    public Answer<Result> putBoth(Member node, String first, String second, String value) {
        String put = "{\"put\": {\"key\": \"%s\", \"value\": \"%s\"}}";
        String body = "{\"success\": [" + put.formatted(first, value) + ", " + put.formatted(second, value) + "]}";
        return send(
                node,
                node.http().request("/api/v1/txn").POST(BodyPublishers.ofString(body)),
                response -> Result.written(json(response, "revision"), true));
    }

    private static HttpRequest.Builder request(Member node, String key) {
        return node.http().request("/api/v1/kv/" + key);
    }

    private static Answer<Result> write(Member node, HttpRequest.Builder request) {
        return send(node, request, response -> Result.written(revision(response), response.statusCode() != 412));
    }

    private static long revision(HttpResponse<String> response) {
        return response.headers().firstValueAsLong("X-KV-Revision").orElseThrow();
    }

    private static long tag(HttpResponse<String> response) {
        return Long.parseLong(
                response.headers().firstValue("ETag").orElseThrow().replace("\"", ""));
    }

    private static long json(HttpResponse<String> response, String field) {
        try {
            return JSON.readTree(response.body()).path(field).asLong();
        } catch (JsonProcessingException broken) {
            throw new IllegalStateException("no JSON: " + response.body(), broken);
        }
    }

    /** Sends a request. An error response says whether the request may have taken effect. */
    static <T> Answer<T> send(Member node, HttpRequest.Builder builder, Function<HttpResponse<String>, T> value) {
        try {
            HttpResponse<String> response = node.http().client().send(builder.build(), BodyHandlers.ofString(UTF_8));
            return ANSWERED.contains(response.statusCode())
                    ? new Answer.Done<>(value.apply(response))
                    : failed(response);
        } catch (ConnectException | HttpConnectTimeoutException notSent) {
            return new Answer.Rejected<>(notSent.toString());
        } catch (IOException cut) {
            return new Answer.Unknown<>(cut.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Answer.Unknown<>("interrupted");
        }
    }

    private static <T> Answer<T> failed(HttpResponse<String> response) {
        String text = response.statusCode() + " " + response.body();
        boolean expected = Set.of(429, 503, 504, 507).contains(response.statusCode());
        if (expected && response.body().contains("\"outcome\":\"none\"")) {
            return new Answer.Rejected<>(text);
        }
        return expected && response.body().contains("\"outcome\":\"unknown\"")
                ? new Answer.Unknown<>(text)
                : new Answer.Wrong<>("REST answered " + text);
    }

    @Override
    public String toString() {
        return "REST";
    }
}
