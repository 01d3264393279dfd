package dev.paxoskv.node.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cluster.HttpNode;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.faults.WatchLog.Change;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Watches over the REST API, as Server-Sent Events. */
record RestWatch(String prefix) implements Watcher.Stream {
    private static final String DATA = "data: ";

    /** The timeout for the response headers. The stream itself has no limit. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Override
    public void receive(Member node, WatchLog log) throws IOException, InterruptedException {
        HttpRequest request = node.http()
                .request("/api/v1/watch?prefix=" + prefix + "&from_revision=" + (log.revision() + 1))
                .timeout(TIMEOUT)
                .build();
        HttpResponse<InputStream> response = node.http().client().send(request, BodyHandlers.ofInputStream());
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(response.body(), UTF_8))) {
            if (response.statusCode() != 200) {
                return;
            }
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(DATA)) {
                    log.add(changes(HttpNode.json(line.substring(DATA.length()))));
                }
            }
        }
    }

    private static List<Change> changes(JsonNode event) {
        List<Change> changes = new ArrayList<>();
        for (JsonNode change : event.path("changes")) {
            changes.add(new Change(
                    event.path("revision").asLong(),
                    change.path("key").asText(),
                    change.path("type").asText().equals("delete")
                            ? null
                            : change.path("value").asText()));
        }
        return changes;
    }
}
