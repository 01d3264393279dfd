package dev.paxoskv.operator.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * A class of requests as the REST API has it. The limits are decimal numbers, 0 for none.
 *
 * @param prefixesBase64 the prefixes that are not UTF-8
 */
public record RequestClass(
        String name,
        List<String> users,
        List<String> roles,
        List<String> prefixes,
        List<String> prefixesBase64,
        int weight,
        String maxRequestsPerSecond,
        String maxBytesPerSecond) {

    static RequestClass of(JsonNode json) {
        return new RequestClass(
                json.path("name").asText(),
                texts(json, "users"),
                texts(json, "roles"),
                texts(json, "prefixes"),
                texts(json, "prefixes_base64"),
                json.path("weight").asInt(),
                json.path("max_requests_per_second").asText(),
                json.path("max_bytes_per_second").asText());
    }

    private static List<String> texts(JsonNode json, String field) {
        return json.path(field).valueStream().map(JsonNode::asText).toList();
    }

    Map<String, Object> json() {
        return Map.of(
                "users",
                users,
                "roles",
                roles,
                "prefixes",
                prefixes,
                "prefixes_base64",
                prefixesBase64,
                "weight",
                weight,
                "max_requests_per_second",
                maxRequestsPerSecond,
                "max_bytes_per_second",
                maxBytesPerSecond);
    }
}
