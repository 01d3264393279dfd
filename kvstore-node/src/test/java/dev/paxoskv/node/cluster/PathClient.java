package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import dev.paxoskv.node.platform.tls.ClientTls;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Puts and gets over one {@link RequestPath}, without deadlines or retries. With HTTP/2, it has one connection. */
final class PathClient implements AutoCloseable {
    static final String OK = "OK";

    /**
     * The end of a request.
     *
     * @param outcome {@link #OK}, the code of gRPC, the status of HTTP, or "closed" if there was no response
     */
    record Reply(String outcome, String text) {
        boolean isOk() {
            return outcome.equals(OK);
        }
    }

    final RequestPath path;

    private final HttpVersion version;
    private final Context context;
    private final HttpClient http;
    private final ManagedChannel channel;
    private volatile Consumer<HttpClientRequest> head = _ -> {};

    PathClient(Vertx vertx, RequestPath path, int port, HttpVersion version, @Nullable ClientTls tls) {
        this.path = path;
        this.version = version;
        HttpClientOptions options = new HttpClientOptions()
                .setDefaultHost("127.0.0.1")
                .setDefaultPort(port)
                .setProtocolVersion(version)
                .setHttp2ClearTextUpgrade(false);
        if (tls != null) {
            options.setSsl(true)
                    .setUseAlpn(true)
                    .setSslHandshakeTimeout(TestCluster.PATIENCE.toSeconds())
                    .setTrustOptions(TrustOptions.wrap(Objects.requireNonNull(tls.trust())));
            if (tls.keys() != null) {
                options.setKeyCertOptions(KeyCertOptions.wrap(tls.keys()));
            }
        }
        context = vertx.getOrCreateContext();
        http = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(200));
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress("127.0.0.1", port).directExecutor();
        channel = (tls == null ? builder.usePlaintext() : tls.secure(builder)).build();
    }

    /** Starts all calls at once, and counts their outcomes. */
    static Map<String, Long> burst(int calls, IntFunction<CompletableFuture<String>> call) {
        List<CompletableFuture<String>> started =
                IntStream.range(0, calls).mapToObj(call).toList();
        return started.stream().collect(groupingBy(CompletableFuture::join, TreeMap::new, counting()));
    }

    /** Changes the head of all later requests other than gRPC. */
    PathClient with(Consumer<HttpClientRequest> change) {
        head = change;
        return this;
    }

    /** Returns the outcome. The key and the value must need no escapes. */
    CompletableFuture<String> put(String key, String value) {
        CompletableFuture<Reply> reply = switch (path) {
            case GRPC, GRPC_ON_HTTP_PORT ->
                reply(
                        KVGrpc.newFutureStub(channel)
                                .put(PutRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8(key))
                                        .setValue(ByteString.copyFromUtf8(value))
                                        .build()),
                        _ -> "");
            case GATEWAY ->
                send("POST", "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64(key), base64(value)));
            case REST_ON_CLIENT_PORT, RAW_ROUTES -> send("PUT", "/api/v1/kv/" + key, value);
            case TOKEN_ROUTES ->
                ask("/kvstore_next")
                        .thenCompose(next ->
                                send("PUT", "/kvstore/" + key + "?token=" + (next.isOk() ? next.text() : "1"), value));
            case RESOURCES ->
                send(
                        "POST",
                        "/api/v1/txn",
                        "{\"success\":[{\"put\":{\"key\":\"%s\",\"value\":\"%s\"}}]}".formatted(key, value));
        };
        return reply.thenApply(Reply::outcome);
    }

    /** Returns the outcome, which is only {@link #OK} if the answer has this value. */
    CompletableFuture<String> get(String key, String value) {
        CompletableFuture<Reply> reply = switch (path) {
            case GRPC, GRPC_ON_HTTP_PORT ->
                reply(
                        KVGrpc.newFutureStub(channel)
                                .range(RangeRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8(key))
                                        .build()),
                        range -> range.getCount() == 0
                                ? ""
                                : range.getKvs(0).getValue().toStringUtf8());
            case GATEWAY -> send("POST", "/v3/kv/range", "{\"key\":\"%s\"}".formatted(base64(key)));
            case REST_ON_CLIENT_PORT, RAW_ROUTES -> ask("/api/v1/kv/" + key);
            case TOKEN_ROUTES -> ask("/kvstore/" + key);
            case RESOURCES -> ask("/api/v1/kv?prefix=" + key);
        };
        return reply.thenApply(got ->
                got.isOk() && !got.text().contains(path == RequestPath.GATEWAY ? base64(value) : value)
                        ? "another value"
                        : got.outcome());
    }

    CompletableFuture<Reply> ask(String target) {
        return send("GET", target, "");
    }

    CompletableFuture<Reply> send(String method, String target, String body) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        // on another thread, a body could arrive before its handler is set
        context.runOnContext(_ -> http.request(HttpMethod.valueOf(method), target)
                .compose(request -> {
                    head.accept(request.putHeader("Content-Type", "application/json"));
                    return body.isEmpty() ? request.send() : request.send(body);
                })
                .compose(response -> response.body()
                        .map(text -> new Reply(
                                response.statusCode() < 300 ? OK : Integer.toString(response.statusCode()),
                                text.toString())))
                .otherwise(failure -> new Reply("closed", failure.toString()))
                .onSuccess(reply::complete));
        return reply;
    }

    private static <T> CompletableFuture<Reply> reply(ListenableFuture<T> call, Function<T, String> text) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        call.addListener(
                () -> reply.complete(
                        call.state() == Future.State.SUCCESS
                                ? new Reply(OK, text.apply(call.resultNow()))
                                : new Reply(
                                        Status.fromThrowable(call.exceptionNow())
                                                .getCode()
                                                .name(),
                                        "")),
                Runnable::run);
        return reply;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return path + " over " + version;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        var _ = http.close();
    }
}
