package dev.paxoskv.operator.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;

/** Reads the termination message of a successful restore job, whose log is deleted with it. */
final class RestoreResult {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private RestoreResult() {}

    /** Returns what was restored, in words. Empty if the message does not say, as that of an older image. */
    static String describe(String message) {
        try {
            JsonNode json = MAPPER.readTree(message);
            if (!json.has("keys")) {
                return "";
            }
            String source = json.has("from_cluster_id")
                    ? "cluster " + json.path("from_cluster_id").asText()
                    : "etcd";
            return json.path("keys").asText() + " keys of " + source + ", at revision "
                    + json.path("revision").asText();
        } catch (IOException e) {
            return "";
        }
    }
}
