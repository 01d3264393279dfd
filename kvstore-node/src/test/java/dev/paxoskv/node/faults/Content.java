package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The keys of a node with their revisions. No key is written twice, so this is its whole history. */
record Content(long revision, Map<String, Long> keys) {
    static Content of(Machine machine, String consistency) {
        Map<String, Long> keys = new HashMap<>();
        String cursor = "";
        while (true) {
            JsonNode page = machine.http().ask("/api/v1/kv?limit=10000&consistency=" + consistency + cursor);
            assertThat(page.has("revision"))
                    .as("%s serves a %s read", machine, consistency)
                    .isTrue();
            page.path("items")
                    .forEach(item -> keys.put(
                            item.path("key").asText(), item.path("mod_revision").asLong()));
            if (!page.has("cursor")) {
                return new Content(page.path("revision").asLong(), keys);
            }
            cursor = "&cursor=" + URLEncoder.encode(page.path("cursor").asText(), StandardCharsets.UTF_8);
        }
    }

    /** The writes that only one of two histories has, after a revision and up to the end of the shorter one. */
    List<Map.Entry<String, Long>> conflictsWith(Content other, long after) {
        return Stream.concat(keys.entrySet().stream(), other.keys.entrySet().stream())
                .filter(write -> write.getValue() > after && write.getValue() <= Math.min(revision, other.revision))
                .filter(write -> !Objects.equals(keys.get(write.getKey()), other.keys.get(write.getKey())))
                .toList();
    }
}
