package dev.paxoskv.node.server.api.decisions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** The REST API. It has the client of the {@link GatewayDoor}, which can leave a stream. */
record RestDoor(HttpClient client, String url) implements Door {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public boolean serves(Row row) {
        return !row.rest().method().equals(Row.NONE);
    }

    @Override
    public Answer send(Row row, String authorization) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(url + row.rest().target()))
                .header("Content-Type", "application/json")
                .method(row.rest().method(), BodyPublishers.ofString(row.rest().body()));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());
        String type = response.headers().firstValue("Content-Type").orElse("");
        try (InputStream stream = response.body()) {
            // the status of a watch is its decision
            byte[] bytes = type.startsWith("text/event-stream") ? new byte[0] : stream.readAllBytes();
            JsonNode body = type.contains("json") ? JSON.readTree(bytes) : JSON.missingNode();
            if (response.statusCode() >= 300) {
                return new Answer(body.path("code").asText(codeOf(response.statusCode())));
            }
            return new Answer(body.path("succeeded").asBoolean(true) ? OK : "not_succeeded", body);
        }
    }

    /** The errors of the token routes are text, and have no code. */
    private static String codeOf(int status) {
        return status == 403 ? "permission_denied" : Integer.toString(status);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
