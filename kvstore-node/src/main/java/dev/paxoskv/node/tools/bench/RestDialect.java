package dev.paxoskv.node.tools.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paxoskv.client.internal.http.KeyCalls;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/** PaxosKV's REST v1: values are sent as raw bytes. */
final class RestDialect implements HttpDialect {
    private static final String KV = KeyCalls.LIST.target() + "/";
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int NO_CONTENT = 204;

    @Override
    public Request request(BenchOperation operation) {
        return switch (operation) {
            case BenchOperation.Put(byte[] key, byte[] value) ->
                new Request(HttpMethod.PUT, uri(key), Buffer.buffer(value));
            case BenchOperation.Get(byte[] key, boolean serializable) ->
                new Request(HttpMethod.GET, uri(key) + (serializable ? "?consistency=stale" : ""), Buffer.buffer());
            case BenchOperation.CompareAndSet _,
                    BenchOperation.Range _,
                    BenchOperation.Page _,
                    BenchOperation.Notify _,
                    BenchOperation.GrantLease _,
                    BenchOperation.LeaseStep _ -> throw HttpDialect.unsupported(operation);
        };
    }

    private static String uri(byte[] key) {
        return KV + new String(key, US_ASCII).replace("/", "%2F");
    }

    @Override
    public @Nullable String errorIn(BenchOperation operation, int status, Buffer body) {
        return status == OK || status == CREATED || status == NO_CONTENT ? null : "HTTP " + status;
    }
}
