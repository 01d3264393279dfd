package dev.paxoskv.node.cli.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.paxoskv.node.archive.Archiver;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.console.Causes;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.config.Address;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.ToDoubleFunction;

/** Serves the metrics, the health and the status of an archiver over plain HTTP. They contain no keys or values. */
@SuppressWarnings("deprecation") // this version of Quarkus provides this registry
final class ArchiverEndpoint implements AutoCloseable {
    private static final Duration OLDEST_WHEN_READY = Duration.ofMinutes(1);
    private static final double MILLIS = 1000;
    private static final String TEXT = "text/plain; charset=utf-8";

    private final Archiver archiver;
    private final ArchiverProblems problems;
    private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final HttpServer server;

    ArchiverEndpoint(Address address, Archiver archiver, ArchiverTasks tasks) {
        this.archiver = archiver;
        problems = new ArchiverProblems(archiver, tasks);
        gauge("latest.restorable.timestamp.seconds", "The newest restorable time", now -> now.toMillis() / MILLIS);
        gauge("earliest.restorable.timestamp.seconds", "The oldest restorable time", now -> now.fromMillis() / MILLIS);
        gauge("gaps", "Parts of the log that cannot be restored", Archiver.Status::gaps);
        gauge("size.bytes", "The size of the snapshots and segments", now -> (double) now.bytes());
        gauge("lag.entries", "Log entries that are not archived yet", now -> (double) now.behind());
        gauge(
                "failing",
                "1 while the status has an error",
                _ -> problems.current().isEmpty() ? 0 : 1);
        health(
                "latest.snapshot.timestamp.seconds",
                "The time of the newest snapshot",
                now -> now.snapshotMillis() / MILLIS);
        health(
                "snapshot.overdue.seconds",
                "For how long a snapshot has been due",
                now -> now.snapshotOverdue().toMillis() / MILLIS);
        health("latest.gap.timestamp.seconds", "The end of the newest gap", now -> now.gapMillis() / MILLIS);
        health("clock.jumps", "Periods that can only be restored by revision", Archiver.Health::doubts);
        health("clock.skew.seconds", "How far the cluster's clock is ahead", now -> now.skewMillis() / MILLIS);
        FunctionCounter.builder("paxoskv.archive.failures", tasks, all -> (double) all.failures())
                .description("Failed attempts and damaged files")
                .register(metrics);
        try {
            server = HttpServer.create(socket(address), 0, "/", this::serve);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot listen on " + address + ": " + Causes.of(e));
        }
        server.setExecutor(Thread::startVirtualThread); // a slow client must not block the probes
        server.start();
    }

    private static InetSocketAddress socket(Address address) throws IOException {
        return address.host().isEmpty()
                ? new InetSocketAddress(address.port())
                : new InetSocketAddress(InetAddress.getByName(address.host()), address.port());
    }

    private void gauge(String name, String description, ToDoubleFunction<Archiver.Status> value) {
        Gauge.builder("paxoskv.archive." + name, () -> value.applyAsDouble(archiver.status()))
                .description(description)
                .register(metrics);
    }

    private void health(String name, String description, ToDoubleFunction<Archiver.Health> value) {
        gauge(name, description, _ -> value.applyAsDouble(archiver.health()));
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            switch (exchange.getRequestURI().getPath()) {
                case "/metrics" -> answer(exchange, 200, "text/plain; version=0.0.4; charset=utf-8", metrics.scrape());
                case "/status" -> answer(exchange, 200, "application/json", Json.print(status()) + "\n");
                case "/healthz" -> answer(exchange, 200, TEXT, "ok\n");
                case "/readyz" -> {
                    boolean ready =
                            System.currentTimeMillis() - archiver.status().toMillis() < OLDEST_WHEN_READY.toMillis();
                    answer(exchange, ready ? 200 : 503, TEXT, ready ? "ok\n" : "no recent point can be restored\n");
                }
                default -> answer(exchange, 404, TEXT, "use /metrics, /status, /healthz or /readyz\n");
            }
        }
    }

    private static void answer(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        boolean withBody = !exchange.getRequestMethod().equals("HEAD");
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, withBody ? body.length : -1);
        if (withBody) {
            exchange.getResponseBody().write(body);
        }
    }

    private ObjectNode status() {
        Archiver.Status status = archiver.status();
        ObjectNode json = Json.object();
        status.cluster().ifPresent(cluster -> json.put("cluster_id", cluster.toString()));
        if (status.toMillis() != 0) {
            json.put("earliest_time", ArchiveInput.time(status.fromMillis()))
                    .put("latest_time", ArchiveInput.time(status.toMillis()))
                    .put("first_log_index", Long.toString(status.firstSlot()))
                    .put("last_log_index", Long.toString(status.lastSlot()));
        }
        json.put("gaps", status.gaps()).put("bytes", Long.toString(status.bytes()));
        Archiver.Health health = archiver.health();
        if (health.snapshotMillis() != 0) {
            json.put("snapshot_time", ArchiveInput.time(health.snapshotMillis()));
        }
        json.put("clock_jumps", health.doubts()).put("clock_skew_ms", Long.toString(health.skewMillis()));
        String error = problems.current();
        return error.isEmpty() ? json : json.put("error", error);
    }

    @Override
    public void close() {
        server.stop(0);
        metrics.close();
    }
}
