package dev.paxoskv.node.service.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.util.concurrent.TimeUnit;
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

    @Test
    void deprecatedSummaryCountsRejectedAndCanceledRequestsAsRefused() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        RequestMetrics.Recorder recorder = new RequestMetrics(registry).recorder("etcd", "put");
        for (RequestMetrics.Outcome outcome : RequestMetrics.Outcome.values()) {
            recorder.record(outcome, System.nanoTime() - 1_000_000_000L);
        }
        String series = "paxoskv_requests_seconds_count{api=\"etcd\",operation=\"put\",outcome=";
        assertThat(registry.scrape().lines().filter(line -> line.startsWith(series)))
                .map(line -> line.substring(series.length()))
                .containsExactlyInAnyOrder(
                        "\"ok\",} 1.0",
                        "\"refused\",} 2.0",
                        "\"unavailable\",} 1.0",
                        "\"unknown\",} 1.0",
                        "\"failed\",} 1.0");
        assertThat(registry.get("paxoskv.requests.seconds")
                        .tag("outcome", "refused")
                        .timer()
                        .totalTime(TimeUnit.SECONDS))
                .isGreaterThanOrEqualTo(2);
    }
}
