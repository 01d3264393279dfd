package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists keys page by page at one revision, so that memory use does not grow with the store. */
final class KeyPages {
    private static final int PAGE = 1000;

    private KeyPages() {}

    /**
     * Reads the pages.
     *
     * @param query how to read the first page; its cursor fixes the revision of the following pages
     * @param limit the maximum number of keys to read
     * @param item receives a key, and returns whether to continue
     */
    static void read(
            RestClient client,
            RestPaths.Query query,
            @Nullable String prefix,
            boolean keysOnly,
            long limit,
            Predicate<JsonNode> item) {
        long left = limit;
        RestPaths.Query next = query;
        while (true) {
            next.with("prefix", prefix)
                    .with("keys_only", keysOnly ? true : null)
                    .with("limit", Math.min(left, PAGE));
            JsonNode page = Json.objectOf(client.read(RestPaths.ofRange() + next));
            boolean wanted = true;
            for (JsonNode each : page.path("items")) {
                wanted = item.test(each);
                left--;
            }
            String cursor = page.path("cursor").asText("");
            if (cursor.isEmpty() || left <= 0 || !wanted) {
                return;
            }
            next = new RestPaths.Query().with("cursor", cursor);
        }
    }

    /**
     * Reads the pages of a folder or a search, which repeat their parameters. Passes on folders and keys in one order.
     *
     * @param target the path with its query
     * @return the number of items that were passed on
     */
    static long browse(RestClient client, String target, long limit, Predicate<JsonNode> item) {
        long count = 0;
        String cursor = "";
        do {
            JsonNode page = Json.objectOf(client.read(
                    target + "&limit=" + Math.min(limit - count, PAGE) + "&cursor=" + RestPaths.escape(cursor)));
            List<JsonNode> items = Stream.concat(
                            page.path("folders").valueStream(),
                            page.path("items").valueStream())
                    .sorted(Comparator.comparing(each -> Json.bytesOf(each, nameField(each)), Arrays::compareUnsigned))
                    .toList();
            count += items.size();
            cursor = items.stream().allMatch(item) ? page.path("cursor").asText("") : "";
        } while (!cursor.isEmpty() && count < limit);
        return count;
    }

    /** The field with the name of a folder or a key. */
    static String nameField(JsonNode item) {
        return item.has("count") ? "prefix" : "key";
    }
}
