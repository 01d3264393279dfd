package dev.paxoskv.operator.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What an archiver says about its archive.
 *
 * @param window null until the archiver knows a restorable point
 * @param error its last failure; null while it works
 */
public record ArchiverReport(
        @Nullable Window window, @Nullable String error) {

    /** The times that the archive of a cluster can restore, apart from a number of gaps. */
    public record Window(String clusterId, Instant earliest, Instant latest, int gaps, long bytes) {}

    /** Reads the answer to {@code GET /status}. */
    static ArchiverReport of(JsonNode json) {
        boolean restorable =
                json.hasNonNull("cluster_id") && json.hasNonNull("earliest_time") && json.hasNonNull("latest_time");
        return new ArchiverReport(
                restorable ? window(json) : null, json.path("error").textValue());
    }

    private static Window window(JsonNode json) {
        return new Window(
                json.path("cluster_id").asText(),
                Instant.parse(json.path("earliest_time").asText()),
                Instant.parse(json.path("latest_time").asText()),
                json.path("gaps").asInt(),
                json.path("bytes").asLong());
    }
}
