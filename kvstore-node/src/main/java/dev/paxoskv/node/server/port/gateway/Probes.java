package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers probes, the checks of load balancers, and requests for metrics.
 *
 * @param status the state of the node
 * @param reads completes with whether a read has succeeded
 * @param metrics all metrics in the text format of Prometheus; empty if nothing collects them yet
 * @param worker runs slow work
 */
public record Probes(
        Supplier<NodeStatus> status,
        Function<Consistency, CompletableFuture<Boolean>> reads,
        Supplier<Optional<String>> metrics,
        Executor worker) {
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    void answer(HttpMethod method, String path, String query, HttpAnswer answer) {
        boolean local = values("serializable", query).contains("true");
        List<String> excluded = new ArrayList<>(values("exclude", query));
        if (method.equals(HttpMethod.OPTIONS)) {
            // HAProxy checks this way, by default with the path /. It must keep full nodes, so that clients can delete
            // keys.
            excluded.add(EtcdProbe.NO_SPACE);
            NodeStatus now = status.get();
            send(
                    EtcdProbe.of(path, local, excluded, now)
                            .or(() -> EtcdProbe.of("/health", local, excluded, now))
                            .map(probe -> probe.confirmed(path, excluded, now, reads)),
                    answer);
        } else if (!method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD)) {
            answer.sendText(405, "Method Not Allowed\n");
        } else if (path.equals("/metrics")) {
            sendMetrics(answer);
        } else {
            NodeStatus now = status.get();
            send(
                    EtcdProbe.of(path, local, excluded, now).map(probe -> probe.confirmed(path, excluded, now, reads)),
                    answer);
        }
    }

    private static void send(Optional<CompletableFuture<EtcdProbe>> found, HttpAnswer answer) {
        if (found.isEmpty()) {
            answer.sendText(404, "404 page not found\n");
            return;
        }
        var _ = found.get()
                .thenAccept(probe -> answer.send(
                        probe.good() ? 200 : 503,
                        probe.json() ? HttpAnswer.JSON : HttpAnswer.TEXT,
                        probe.body().getBytes(UTF_8)));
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
