package dev.paxoskv.node.platform.network;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** An HTTP client with a single connection. Unlike Java's, it speaks HTTP/2 in plain text without an upgrade, as proxies do. */
public final class OneConnection implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client;
    private final int port;

    public OneConnection(int port, HttpVersion version) {
        this.port = port;
        client = vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(version)
                .setHttp2ClearTextUpgrade(false)
                .setMaxPoolSize(1));
    }

    /** Returns the status, a space and the body. Each header has the form {@code name: value}. */
    public String ask(String method, String target, String body, String... headers) {
        return begin(method, target, body, headers).get();
    }

    /** Waits until the response begins. The result waits for its end, as {@link #ask} does. */
    public Supplier<String> begin(String method, String target, String body, String... headers) {
        return client.request(HttpMethod.valueOf(method), port, "127.0.0.1", target)
                .compose(request -> {
                    for (String header : headers) {
                        String[] parts = header.split(": ", 2);
                        request.putHeader(parts[0], parts[1]);
                    }
                    return (body.isEmpty() ? request.send() : request.send(body)).map(OneConnection::text);
                })
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private static Supplier<String> text(HttpClientResponse response) {
        CompletableFuture<Buffer> body = response.body().toCompletionStage().toCompletableFuture();
        return () -> response.statusCode() + " " + body.join();
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
