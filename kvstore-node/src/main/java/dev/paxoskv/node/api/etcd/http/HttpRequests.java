package dev.paxoskv.node.api.etcd.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.api.probes.EtcdProbe;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.scope.Budget;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Routes requests to the gateway under {@code /v3/} and {@code /v3beta/}, and to probes and metrics. */
final class HttpRequests {
    private static final String GATEWAY = "/v3/";
    private static final String BETA_GATEWAY = "/v3beta/";
    private static final String METRICS = "/metrics";
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final WebPageGuard guard;
    private final Gateway gateway;
    private final Supplier<NodeStatus> status;
    private final Supplier<Optional<String>> metrics;
    private final Executor worker;
    private final Budget budget;

    HttpRequests(
            WebPageGuard guard,
            Gateway gateway,
            Supplier<NodeStatus> status,
            Supplier<Optional<String>> metrics,
            Executor worker,
            Budget budget) {
        this.guard = guard;
        this.gateway = gateway;
        this.status = status;
        this.metrics = metrics;
        this.worker = worker;
        this.budget = budget;
    }

    void answer(HttpRequest request, byte[] body, Channel channel, HttpAnswer answer) {
        if (!guard.rejects(request, channel.remoteAddress(), answer)) {
            route(request, body, channel, answer);
        }
    }

    private void route(HttpRequest request, byte[] body, Channel channel, HttpAnswer answer) {
        String uri = request.uri();
        int query = uri.indexOf('?');
        String path = query < 0 ? uri : uri.substring(0, query);
        boolean call = path.startsWith(GATEWAY) || path.startsWith(BETA_GATEWAY);
        if (call) {
            call(request, path.substring(path.indexOf('/', 1) + 1), body, channel, answer);
        } else if (!request.method().equals(HttpMethod.GET)) {
            answer.sendText(405, "Method Not Allowed\n");
        } else if (path.equals(METRICS)) {
            sendMetrics(answer);
        } else {
            String parameters = query < 0 ? "" : uri.substring(query + 1);
            boolean local = values("serializable", parameters).contains("true");
            EtcdProbe.of(path, local, values("exclude", parameters), status.get())
                    .ifPresentOrElse(
                            probe -> answer.send(
                                    probe.good() ? 200 : 503,
                                    probe.json() ? HttpAnswer.JSON : HttpAnswer.TEXT,
                                    probe.body().getBytes(UTF_8)),
                            () -> answer.sendText(404, "404 page not found\n"));
        }
    }

    private void call(HttpRequest request, String path, byte[] body, Channel channel, HttpAnswer answer) {
        CallHeaders headers = new CallHeaders(request, channel);
        if (GatewaySocket.isRequested(request)) {
            new GatewaySocket(gateway, path, headers, channel, budget).open(request, answer);
        } else if (request.method().equals(HttpMethod.POST)) {
            gateway.answer(path, body, headers, answer);
        } else {
            Gateway.reject(answer, Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
        }
    }

    /** The values that probes know need no escapes. */
    private static List<String> values(String name, String query) {
        return Stream.of(query.split("&", -1))
                .filter(parameter -> parameter.startsWith(name + "="))
                .map(parameter -> parameter.substring(name.length() + 1))
                .toList();
    }

    private void sendMetrics(HttpAnswer answer) {
        try {
            worker.execute(() -> metrics.get()
                    .ifPresentOrElse(
                            text -> answer.send(200, PROMETHEUS_TEXT, text.getBytes(UTF_8)),
                            () -> answer.sendText(503, "the node is starting; try again later\n")));
        } catch (RejectedExecutionException busy) {
            answer.sendText(503, "the node is busy; try again later\n");
        }
    }
}
