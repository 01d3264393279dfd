package dev.paxoskv.node.server.api.decisions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;

/** etcd's API as JSON over HTTP. */
record GatewayDoor(HttpClient client, String url) implements Door {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public boolean serves(Row row) {
        return !row.etcd().path().equals(Row.NONE);
    }

    @Override
    public Answer send(Row row, String authorization) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(url + "/v3/" + row.etcd().path()))
                .POST(BodyPublishers.ofString(row.etcd().json()));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        try (InputStream body =
                client.send(request.build(), BodyHandlers.ofInputStream()).body()) {
            if (row.etcd().isEndless()) {
                return read(row, JSON.readerFor(JsonNode.class).readValues(body));
            }
            return read(row, JSON.readerFor(JsonNode.class).readValues(body.readAllBytes()));
        }
    }

    private static Answer read(Row row, MappingIterator<JsonNode> messages) throws IOException {
        Optional<Answer> answer = Optional.empty();
        while (answer.isEmpty()) {
            // only the messages of streams have an envelope
            JsonNode envelope = messages.nextValue();
            JsonNode message = envelope.has("result") || envelope.has("error")
                    ? envelope.elements().next()
                    : envelope;
            answer = message.has("code")
                    ? Optional.of(EtcdAnswers.ofError(message.path("message").asText()))
                    : EtcdAnswers.of(row, message);
        }
        return answer.get();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
