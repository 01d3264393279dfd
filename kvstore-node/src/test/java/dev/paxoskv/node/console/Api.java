package dev.paxoskv.node.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Member;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Another client of the cluster, beside the browser. Keys are percent-encoded. */
record Api(Member node, @Nullable String token) {
    private static final int KEYS_PER_TRANSACTION = 125;

    Api(Member node) {
        this(node, null);
    }

    Api loggedIn(String user, String password) {
        String login = JsonObject.of("user", user, "password", password).encode();
        return new Api(node, new JsonObject(send("POST", "auth/login", login)).getString("token"));
    }

    void put(String key, String value) {
        put(key, value.getBytes(UTF_8));
    }

    void put(String key, byte[] value) {
        send("PUT", "kv/" + key, value);
    }

    /** Writes so many keys, with the prefix and at least six digits. */
    void fill(String prefix, int keys) {
        int batches = Math.ceilDiv(keys, KEYS_PER_TRANSACTION);
        IntStream.range(0, batches).parallel().forEach(batch -> {
            JsonArray puts = new JsonArray();
            for (int i = 0; i < Math.min(KEYS_PER_TRANSACTION, keys - batch * KEYS_PER_TRANSACTION); i++) {
                String key = prefix + "%06d".formatted(batch * KEYS_PER_TRANSACTION + i);
                puts.add(JsonObject.of("put", JsonObject.of("key", key, "value", "v")));
            }
            send("POST", "txn", JsonObject.of("success", puts).encode());
        });
    }

    byte[] bytes(String key) {
        return send("GET", "kv/" + key, new byte[0]);
    }

    /** Returns the body of the answer, which must be a success. */
    String send(String method, String target, String json) {
        return new String(send(method, target, json.getBytes(UTF_8)), UTF_8);
    }

    private byte[] send(String method, String target, byte[] body) {
        HttpRequest.Builder request = node.http()
                .request("/api/v1/" + target)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofByteArray(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        HttpResponse<byte[]> response = node.http().send(request, BodyHandlers.ofByteArray());
        assertThat(response.statusCode())
                .as(() -> response + ": " + new String(response.body(), UTF_8))
                .isBetween(200, 299);
        return response.body();
    }
}
