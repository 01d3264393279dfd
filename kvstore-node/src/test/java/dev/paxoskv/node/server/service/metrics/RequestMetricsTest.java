package dev.paxoskv.node.server.service.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // Quarkus uses this registry
class RequestMetricsTest {

    /** The client gRPC port serves the metrics. It opens before Quarkus adds its registry. */
    @Test
    void exportsMetricsWhenARegistryIsAdded() {
        CompositeMeterRegistry all = new CompositeMeterRegistry();
        RequestMetrics metrics = new RequestMetrics(all);
        metrics.recorder("etcd", "put").record(RequestMetrics.Outcome.OK, System.nanoTime());
        assertThat(metrics.exposition()).isEmpty();
        all.add(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
        assertThat(metrics.exposition())
                .hasValueSatisfying(text -> assertThat(text)
                        .contains("paxoskv_requests_total{api=\"etcd\",operation=\"put\",outcome=\"ok\",}"));
    }
}
