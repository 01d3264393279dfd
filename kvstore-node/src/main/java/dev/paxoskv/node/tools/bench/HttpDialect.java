package dev.paxoskv.node.tools.bench;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/** Encodes operations for one HTTP interface. */
interface HttpDialect {
    /** Returns the request for a put or a get. Other operations need gRPC ({@link Workload#needsGrpc}). */
    Request request(BenchOperation operation);

    /** Fails for an operation that has no HTTP request. */
    static IllegalArgumentException unsupported(BenchOperation operation) {
        return new IllegalArgumentException(operation.getClass().getSimpleName() + " is not supported over HTTP");
    }

    /** Returns the kind of error in a response, or null for success. */
    @Nullable String errorIn(BenchOperation operation, int status, Buffer body);

    /** One HTTP request; an empty body is not sent. */
    record Request(HttpMethod method, String uri, Buffer body) {}
}
