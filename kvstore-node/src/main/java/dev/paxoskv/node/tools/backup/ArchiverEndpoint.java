package dev.paxoskv.node.tools.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.tools.backup.archive.Archiver;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.function.ToDoubleFunction;

/** Serves the metrics, the health and the status of an archiver over plain HTTP. They contain no keys or values. */
@SuppressWarnings("deprecation") // this version of Quarkus provides this registry
public final class ArchiverEndpoint implements AutoCloseable {
    private static final Duration OLDEST_WHEN_READY = Duration.ofMinutes(1);
    private static final double MILLIS = 1000;
    private static final String TEXT = "text/plain; charset=utf-8";

    private final Archiver archiver;
    private final ArchiverProblems problems;
    private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final HttpServer server;

    public ArchiverEndpoint(Address address, Archiver archiver, ArchiverTasks tasks) {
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
            throw new OperationFailure(Kind.FAILED, "cannot listen on " + address + ": " + Causes.of(e));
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
                case "/status" ->
                    answer(exchange, 200, "application/json", new String(Wire.write(status()), UTF_8) + "\n");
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

    private ArchiverStatus status() {
        Archiver.Status status = archiver.status();
        Archiver.Health health = archiver.health();
        boolean restorable = status.toMillis() != 0;
        String error = problems.current();
        return new ArchiverStatus(
                status.cluster().map(Object::toString).orElse(null),
                restorable ? Instant.ofEpochMilli(status.fromMillis()) : null,
                restorable ? Instant.ofEpochMilli(status.toMillis()) : null,
                restorable ? status.firstSlot() : null,
                restorable ? status.lastSlot() : null,
                status.gaps(),
                status.bytes(),
                health.snapshotMillis() == 0 ? null : Instant.ofEpochMilli(health.snapshotMillis()),
                health.doubts(),
                health.skewMillis(),
                error.isEmpty() ? null : error);
    }

    @Override
    public void close() {
        server.stop(0);
        metrics.close();
    }
}
