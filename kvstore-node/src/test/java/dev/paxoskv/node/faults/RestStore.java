package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.Member;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;

/** Requests over the REST API. */
final class RestStore implements StoreClient {
    @Override
    public Answer<Result> get(Member node, String key, boolean stale) {
        return node.http()
                .rest(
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
        return node.http()
                .rest(
                        node.http().request("/api/v1/txn").POST(BodyPublishers.ofString(body)),
                        response -> Result.written(
                                HttpNode.json(response.body()).path("revision").asLong(), true));
    }

    private static HttpRequest.Builder request(Member node, String key) {
        return node.http().request("/api/v1/kv/" + key);
    }

    private static Answer<Result> write(Member node, HttpRequest.Builder request) {
        return node.http().rest(request, response -> Result.written(revision(response), response.statusCode() != 412));
    }

    private static long revision(HttpResponse<String> response) {
        return response.headers().firstValueAsLong("X-KV-Revision").orElseThrow();
    }

    private static long tag(HttpResponse<String> response) {
        return Long.parseLong(
                response.headers().firstValue("ETag").orElseThrow().replace("\"", ""));
    }

    @Override
    public String toString() {
        return "REST";
    }
}
