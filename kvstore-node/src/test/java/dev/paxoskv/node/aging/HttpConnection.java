package dev.paxoskv.node.aging;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.platform.tls.TestCertificates;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.net.TrustOptions;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Plain HTTP: REST with HTTP/1.1 or HTTP/2, and etcd's JSON gateway with its WebSocket. It ends with a TCP reset. */
final class HttpConnection implements Connection {
    private static final String HOST = "127.0.0.1";
    private static final TrustOptions TRUST =
            TrustOptions.wrap(TestCertificates.USER.client().trust());

    static final List<Kind<HttpConnection>> REST = List.of(
            get("get", 520, "/api/v1/kv/" + AgedCluster.FIXED_KEY),
            kind("put", 100, (to, names) -> to.call("PUT /api/v1/kv/" + names.key(), "value")),
            kind("delete", 30, (to, names) -> to.call("DELETE /api/v1/kv?prefix=" + names.key(), "")),
            kind(
                    "txn",
                    40,
                    (to, names) -> to.call(
                            "POST /api/v1/txn",
                            "{'success': [{'put': {'key': '" + names.key() + "', 'value': 'v'}}]}")),
            get("list", 50, "/api/v1/kv?prefix=small/&limit=20"),
            get("folders", 20, "/api/v1/kv?delimiter=/"),
            get("search", 20, "/api/v1/search?q=17"),
            get("history", 20, "/api/v1/history?key=small/1&limit=5"),
            get("keys", 30, "/kvstore_keys"),
            get("status", 10, "/api/v1/cluster/status"),
            get("usage", 2, "/api/v1/usage"),
            get("log", 5, "/api/v1/admin/log"),
            kind("login", 5, (to, _) -> to.call("POST /api/v1/auth/login", AgedCluster.LOGIN)),
            kind("watch", 80, (to, _) -> to.stream("GET /api/v1/watch?prefix=small/&prev=true", "")),
            kind(
                    "keepalive",
                    30,
                    (to, _) -> to.withLease(id -> to.call("POST /api/v1/leases/" + id + "/keepalive", ""))),
            kind(
                    "lock",
                    30,
                    (to, names) -> to.withLease(id ->
                            to.call("POST /api/v1/locks/" + names.lock() + "?wait=60", "{'lease': '" + id + "'}"))),
            kind(
                    "large-request",
                    2,
                    (to, _) ->
                            to.call("POST /api/v1/txn", " ".repeat(1 << 20) + "{'success': [{'get': {'key': 'a'}}]}")),
            get("large-list", 2, "/api/v1/kv?prefix=large/"),
            get("large-snapshot", 2, "/api/v1/admin/snapshot"));

    static final List<Kind<HttpConnection>> GATEWAY = List.of(
            kind("get", 620, (to, names) -> to.call("POST /v3/kv/range", key(names))),
            kind("put", 150, (to, names) -> to.call("POST /v3/kv/put", key(names))),
            kind("watch", 100, (to, names) -> to.stream("POST /v3/watch", "{'create_request': " + key(names) + "}")),
            kind("watch-socket", 50, (to, names) -> to.socket("/v3/watch", "{'create_request': " + key(names) + "}")),
            kind("keepalive", 50, (to, _) -> to.call("POST /v3/lease/keepalive", "{'ID': 1}")),
            kind("lock", 20, HttpConnection::lockOverGateway),
            kind(
                    "large-list",
                    3,
                    (to, _) -> to.call(
                            "POST /v3/kv/range",
                            "{'key': '" + base64("large/") + "', 'range_end': '" + base64("large0") + "'}")),
            kind("large-snapshot", 3, (to, _) -> to.call("POST /v3/maintenance/snapshot", "{}")));

    private final Set<HttpClientRequest> open = ConcurrentHashMap.newKeySet();
    private final Context context;
    private final HttpClient client;
    private final WebSocketClient sockets;
    private final HttpVersion version;
    private final String authorization;
    private final int port;
    private volatile CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    HttpConnection(Vertx vertx, int port, HttpVersion version, String token, Runnable onConnect) {
        this.port = port;
        this.version = version;
        authorization = "Bearer " + token;
        context = vertx.getOrCreateContext();
        HttpClientOptions options = new HttpClientOptions()
                .setSsl(true)
                .setTrustOptions(TRUST)
                .setSoLinger(0)
                .setProtocolVersion(version)
                .setUseAlpn(version == HttpVersion.HTTP_2);
        client = vertx.httpClientBuilder()
                .with(options)
                .withConnectHandler(connection -> {
                    connection.exceptionHandler(_ -> {}); // the call fails too
                    onConnect.run();
                })
                .build();
        sockets = vertx.createWebSocketClient(
                new WebSocketClientOptions().setSsl(true).setTrustOptions(TRUST));
    }

    private static Kind<HttpConnection> get(String name, int weight, String target) {
        return kind(name, weight, (to, _) -> to.call("GET " + target, ""));
    }

    /** A call starts on the event loop, so that no part of its answer arrives before it has a handler. */
    private static Kind<HttpConnection> kind(
            String name, int weight, BiFunction<HttpConnection, Names, Future<?>> call) {
        return new Kind<>(name, weight, (to, names) -> {
            to.last = CompletableFuture.completedFuture(true)
                    .thenComposeAsync(
                            _ -> call.apply(to, names).toCompletionStage(),
                            task -> to.context.runOnContext(_ -> task.run()));
            return to.last;
        });
    }

    /** Sends a request. Its body has single quotes in place of double quotes. */
    private Future<HttpClientResponse> send(String line, String body) {
        String[] words = line.split(" ", 2);
        return client.request(HttpMethod.valueOf(words[0]), port, HOST, words[1])
                .compose(request -> {
                    open.add(request);
                    return request.exceptionHandler(_ -> {})
                            .putHeader("Authorization", authorization)
                            .putHeader("Content-Type", "application/json")
                            .send(body.replace('\'', '"'));
                })
                .compose(response -> response.statusCode() < 300
                        ? Future.succeededFuture(response)
                        : response.body()
                                .compose(problem -> Future.failedFuture(response.statusCode() + " " + problem)));
    }

    private Future<Buffer> call(String line, String body) {
        return send(line, body).compose(response -> response.body().andThen(_ -> open.remove(response.request())));
    }

    /** Waits for the first part of an endless answer. */
    private Future<Buffer> stream(String line, String body) {
        return send(line, body)
                .compose(response -> Future.future(first -> response.handler(first::tryComplete)
                        .exceptionHandler(first::tryFail)
                        .endHandler(_ -> first.tryFail("no answer"))));
    }

    private Future<String> socket(String path, String message) {
        WebSocketConnectOptions options = new WebSocketConnectOptions()
                .setHost(HOST)
                .setPort(port)
                .setURI(path)
                .setAllowOriginHeader(false)
                .addHeader("Authorization", authorization);
        return sockets.connect(options)
                .compose(socket -> Future.<String>future(first -> {
                    socket.textMessageHandler(first::tryComplete)
                            .exceptionHandler(first::tryFail)
                            .closeHandler(_ -> first.tryFail("no answer"));
                    socket.writeTextMessage(message.replace('\'', '"'));
                }))
                .compose(answer ->
                        answer.contains("\"created\"") ? Future.succeededFuture(answer) : Future.failedFuture(answer));
    }

    private Future<?> withLease(Function<String, Future<?>> use) {
        return call("POST /api/v1/leases", "{'ttl': " + TTL_SECONDS + "}")
                .map(lease -> lease.toJsonObject().getString("id"))
                .compose(id -> use.apply(id).compose(_ -> call("DELETE /api/v1/leases/" + id, "")));
    }

    private Future<?> lockOverGateway(Names names) {
        return call("POST /v3/lease/grant", "{'TTL': " + TTL_SECONDS + "}")
                .map(lease -> lease.toJsonObject().getString("ID"))
                .compose(id -> call(
                                "POST /v3/lock/lock", "{'name': '" + base64(names.lock()) + "', 'lease': '" + id + "'}")
                        .compose(_ -> call("POST /v3/lease/revoke", "{'ID': '" + id + "'}")));
    }

    private static String key(Names names) {
        return "{'key': '" + base64(names.key()) + "'}";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public boolean cancel() {
        boolean survives = version == HttpVersion.HTTP_2 || (last.isDone() && open.isEmpty());
        context.runOnContext(_ -> {
            List.copyOf(open).forEach(request -> request.reset(Http2Error.CANCEL.code()));
            open.clear();
        });
        return survives;
    }

    @Override
    public void close() {
        context.runOnContext(_ -> {
            client.close();
            sockets.close();
        });
    }

    @Override
    public String toString() {
        return version + " on port " + port;
    }
}
