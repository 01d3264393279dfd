package dev.paxoskv.node.tools.bench;

import dev.paxoskv.node.platform.tls.ClientTls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** An HTTP/1.1 interface, with one persistent connection per client and few event loop threads. */
final class HttpTarget implements BenchTarget {
    private final BenchPlan plan;
    private final HttpDialect dialect;
    private final Vertx vertx;
    private final HttpClient http;

    HttpTarget(BenchPlan plan, HttpDialect dialect) {
        this.plan = plan;
        this.dialect = dialect;
        vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(plan.ioThreads())
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false)));
        http = vertx.createHttpClient(options(plan));
    }

    private static HttpClientOptions options(BenchPlan plan) {
        HttpClientOptions options = new HttpClientOptions()
                .setMaxPoolSize(plan.clients())
                .setMaxWaitQueueSize(plan.clients())
                .setConnectTimeout((int) plan.timeout().toMillis())
                .setTcpNoDelay(true);
        ClientTls tls = plan.tls();
        if (tls == null) {
            return options;
        }
        return options.setSsl(true)
                .setTrustOptions(tls.trust() == null ? null : TrustOptions.wrap(tls.trust()))
                .setKeyCertOptions(tls.keys() == null ? null : KeyCertOptions.wrap(tls.keys()));
    }

    @Override
    public void send(int client, BenchOperation operation, Completion completion) {
        HttpDialect.Request request = dialect.request(operation);
        http.request(options(plan.endpointOf(client), request))
                .compose(prepared -> transmit(prepared, request.body()))
                .compose(response ->
                        bodyOf(response).map(body -> dialect.errorIn(operation, response.statusCode(), body)))
                .onComplete(result -> completion.done(result.succeeded() ? result.result() : kindOf(result.cause())));
    }

    /** The timeout of a request ends with the headers of its response. */
    private Future<Buffer> bodyOf(HttpClientResponse response) {
        return response.body()
                .timeout(plan.timeout().toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(_ -> response.request().reset());
    }

    private static Future<HttpClientResponse> transmit(HttpClientRequest request, Buffer body) {
        return body.length() == 0 ? request.send() : request.send(body);
    }

    private static String kindOf(Throwable problem) {
        return switch (problem) {
            case TimeoutException _ -> "timeout";
            case ConnectException _ -> "cannot connect";
            case SSLException _ -> "TLS failed";
            case UnknownHostException _ -> "unknown host";
            default -> "connection failed";
        };
    }

    private RequestOptions options(BenchPlan.Endpoint endpoint, HttpDialect.Request request) {
        return new RequestOptions()
                .setMethod(request.method())
                .setHost(endpoint.host())
                .setPort(endpoint.port())
                .setURI(request.uri())
                .setTimeout(plan.timeout().toMillis());
    }

    @Override
    public void close() {
        http.close();
        vertx.close();
    }
}
