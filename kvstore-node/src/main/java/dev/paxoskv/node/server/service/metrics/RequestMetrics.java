package dev.paxoskv.node.server.service.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Counts requests by interface, operation and outcome ({@code paxoskv_requests_total}), and measures their duration ({@code
 * paxoskv_request_duration_seconds}). Operations are fixed names, never client input, so the number of series is limited.
 *
 * <p>Thread-safe.
 */
@Singleton
public final class RequestMetrics {

    /** The upper bounds of the histogram's buckets. */
    private static final Duration[] BUCKETS = LongStream.of(
                    1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private static final Set<String> WRITES =
            Set.of("put", "delete", "delete_range", "txn", "compact", "lease_grant", "lease_revoke", "write");

    private static final Logger LOG = Logger.getLogger(RequestMetrics.class);

    private final MeterRegistry registry;
    private final SlowRequests slowRequests = new SlowRequests(System::nanoTime, LOG::warn);

    public RequestMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * Returns the recorder for a kind of request. Call it once, at the start.
     *
     * @param api the interface: {@code etcd}, {@code rest}, {@code token}
     * @param operation the operation
     */
    public Recorder recorder(String api, String operation) {
        return new Recorder(registry, slowRequests, api, operation);
    }

    /** Registers the gauges of something that the clients of a port share. */
    public void budget(String port, String name, LongSupplier used, LongSupplier limit) {
        Gauge.builder("paxoskv.budget.used", used::getAsLong)
                .description("Current use of a resource that the clients of a port share")
                .tags("port", port, "budget", name)
                .register(registry);
        Gauge.builder("paxoskv.budget.limit", limit::getAsLong)
                .description("Limit for paxoskv_budget_used. A limit in bytes includes the memory for data"
                        + " that arrives before the node can slow its sender down")
                .tags("port", port, "budget", name)
                .register(registry);
    }

    /** Returns all metrics of the process in Prometheus text format; empty if no registry collects them. */
    @SuppressWarnings("deprecation") // the registry of Quarkus
    public Optional<String> exposition() {
        Stream<MeterRegistry> registries = registry instanceof CompositeMeterRegistry composite
                ? composite.getRegistries().stream()
                : Stream.of(registry);
        return registries
                .filter(PrometheusMeterRegistry.class::isInstance)
                .map(PrometheusMeterRegistry.class::cast)
                .findFirst()
                .map(PrometheusMeterRegistry::scrape);
    }

    /** Returns the number of writes and transactions of all interfaces that the cluster could not serve. */
    public double failedWrites() {
        return registry.find("paxoskv.requests").counters().stream()
                .filter(counter -> WRITES.contains(tag(counter, "operation")))
                .filter(counter -> Set.of("unavailable", "unknown").contains(tag(counter, "outcome")))
                .mapToDouble(Counter::count)
                .sum();
    }

    private static String tag(Counter counter, String name) {
        return String.valueOf(counter.getId().getTag(name));
    }

    /** The outcome of a request. */
    public enum Outcome {
        /** The request succeeded. */
        OK,
        /** The request was malformed, not permitted, or in conflict with the state of the store. */
        REJECTED,
        /** The cluster could not serve the request, which had no effect. */
        UNAVAILABLE,
        /** The request has no result, for example after a timeout, and may have taken effect. */
        UNKNOWN,
        /** The client canceled the request before it had a result. */
        CANCELED,
        /** The request failed because of a bug, which the node's log shows. */
        FAILED
    }

    /** The metrics of a kind of request. */
    public static final class Recorder {

        private final Map<Outcome, Counter> counters = new EnumMap<>(Outcome.class);
        private final Timer durations;
        private final SlowRequests slowRequests;
        private final String api;
        private final String operation;

        private Recorder(MeterRegistry registry, SlowRequests slowRequests, String api, String operation) {
            this.slowRequests = slowRequests;
            this.api = api;
            this.operation = operation;
            for (Outcome outcome : Outcome.values()) {
                counters.put(
                        outcome,
                        Counter.builder("paxoskv.requests")
                                .description("Client requests")
                                .tag("api", api)
                                .tag("operation", operation)
                                .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                                .register(registry));
            }
            durations = Timer.builder("paxoskv.request.duration")
                    .description("Duration of client requests, from the complete request to the response")
                    .tag("api", api)
                    .tag("operation", operation)
                    .serviceLevelObjectives(BUCKETS)
                    .register(registry);
        }

        public String api() {
            return api;
        }

        public String operation() {
            return operation;
        }

        /** Records a request that started at {@code startedNanos} of {@link System#nanoTime()} and ends now. */
        public void record(Outcome outcome, long startedNanos) {
            count(outcome, System.nanoTime() - startedNanos);
        }

        /**
         * Records a request, and logs its stages if it was slow.
         *
         * @param stages the stages of the request and their times; empty if unknown
         */
        public void record(Outcome outcome, long startedNanos, Supplier<String> stages) {
            long nanos = System.nanoTime() - startedNanos;
            count(outcome, nanos);
            if (SlowRequests.isSlow(nanos)) {
                slowRequests.ended(api + " " + operation, outcome.name().toLowerCase(Locale.ROOT), nanos, stages.get());
            }
        }

        private void count(Outcome outcome, long nanos) {
            Counter counter = counters.get(outcome);
            if (counter != null) {
                counter.increment();
            }
            durations.record(nanos, TimeUnit.NANOSECONDS);
        }
    }
}
