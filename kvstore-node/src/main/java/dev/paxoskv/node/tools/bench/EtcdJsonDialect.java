package dev.paxoskv.node.tools.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** etcd's JSON gateway: every request is a POST with keys and values in base64. */
final class EtcdJsonDialect implements HttpDialect {
    private static final Base64.Encoder BASE64 = Base64.getEncoder();
    private static final int OK = 200;

    @Override
    public Request request(BenchOperation operation) {
        return switch (operation) {
            case BenchOperation.Put(byte[] key, byte[] value) ->
                post("/v3/kv/put", "{\"key\":\"" + text(key) + "\",\"value\":\"" + text(value) + "\"}");
            case BenchOperation.Get(byte[] key, boolean serializable) ->
                post(
                        "/v3/kv/range",
                        "{\"key\":\"" + text(key) + "\"" + (serializable ? ",\"serializable\":true}" : "}"));
            case BenchOperation.CompareAndSet _,
                    BenchOperation.Range _,
                    BenchOperation.Page _,
                    BenchOperation.Notify _,
                    BenchOperation.GrantLease _,
                    BenchOperation.LeaseStep _ -> throw HttpDialect.unsupported(operation);
        };
    }

    @Override
    public @Nullable String errorIn(BenchOperation operation, int status, Buffer body) {
        if (status != OK) {
            return "HTTP " + status;
        }
        return operation instanceof BenchOperation.Put
                        || body.toString(US_ASCII).contains("\"kvs\"")
                ? null
                : "key is missing";
    }

    private static Request post(String uri, String json) {
        return new Request(HttpMethod.POST, uri, Buffer.buffer(json));
    }

    private static String text(byte[] bytes) {
        return BASE64.encodeToString(bytes);
    }
}
