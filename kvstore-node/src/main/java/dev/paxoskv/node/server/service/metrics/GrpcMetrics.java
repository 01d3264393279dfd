package dev.paxoskv.node.server.service.metrics;

import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.Histogram;
import org.jspecify.annotations.Nullable;

/** The part of {@link EtcdMetrics} that counts the calls of clients. Thread-safe. */
public final class GrpcMetrics {
    /** The status code of a successful call. */
    public static final String OK = "OK";

    private final Counter started;
    private final Counter handled;
    private final Histogram durations;
    private final Counter sentBytes;
    private final Counter receivedBytes;

    GrpcMetrics(CollectorRegistry registry) {
        started = Counter.build("grpc_server_started_total", "Calls that started")
                .labelNames("grpc_type", "grpc_service", "grpc_method")
                .register(registry);
        handled = Counter.build("grpc_server_handled_total", "Calls that ended")
                .labelNames("grpc_type", "grpc_service", "grpc_method", "grpc_code")
                .register(registry);
        durations = Histogram.build("grpc_server_handling_seconds", "Duration of unary calls for keys and leases")
                .labelNames("grpc_type", "grpc_service", "grpc_method")
                .register(registry);
        sentBytes = Counter.build("etcd_network_client_grpc_sent_bytes_total", "Bytes of messages to clients")
                .register(registry);
        receivedBytes = Counter.build("etcd_network_client_grpc_received_bytes_total", "Bytes of messages from clients")
                .register(registry);
    }

    /**
     * Creates the series of a method. Call it at the start, never with names from clients.
     *
     * @param timed whether to measure the duration of its calls
     */
    public Method method(String type, String service, String name, boolean timed) {
        return new Method(type, service, name, timed);
    }

    public void sent(int bytes) {
        sentBytes.inc(bytes);
    }

    public void received(int bytes) {
        receivedBytes.inc(bytes);
    }

    /** The series of one method. */
    public final class Method {
        private final String type;
        private final String service;
        private final String name;
        private final Counter.Child starts;
        private final Counter.Child successes;
        private final Histogram.@Nullable Child duration;

        private Method(String type, String service, String name, boolean timed) {
            this.type = type;
            this.service = service;
            this.name = name;
            starts = started.labels(type, service, name);
            successes = handled.labels(type, service, name, OK);
            duration = timed ? durations.labels(type, service, name) : null;
        }

        public void started() {
            starts.inc();
        }

        /** A call has ended with a status code, as Go spells it. */
        public void ended(String code, long nanos) {
            (code.equals(OK) ? successes : handled.labels(type, service, name, code)).inc();
            if (duration != null) {
                duration.observe(EtcdMetrics.seconds(nanos));
            }
        }
    }
}
