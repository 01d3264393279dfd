package dev.paxoskv.operator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.manifests.Golden;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.released.Releases;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.javaoperatorsdk.operator.api.monitoring.Metrics.ControllerExecution;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the scraped metrics, and generates their reference. */
@SuppressWarnings("deprecation") // This version of Quarkus uses the deprecated registry.
class OperatorMetricsTest {

    private static final String CREATED = "1970-01-01T00:01:00Z";
    private static final ResourceID DEMO = new ResourceID("demo", "shop");
    private static final Map<String, Object> CLUSTERS = Map.of(Constants.CONTROLLER_NAME, OperatorMetrics.CLUSTERS);

    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final OperatorMetrics metrics = new OperatorMetrics(meters);

    private static Condition condition(String type, String status) {
        return new ConditionBuilder().withType(type).withStatus(status).build();
    }

    @Test
    void countsReconciliationsAndActions() {
        metrics.reconciled(new Action.Idle(), Outcome.NOTHING);
        metrics.reconciled(new Action.SetReplicas(3, "7"), Outcome.outdated());
        metrics.reconciliationFailed(new ConfigMap(), null, new IllegalStateException("x"), CLUSTERS);
        assertThat(meters.scrape())
                .contains("paxoskv_operator_reconciles_total{controller=\"paxoskvcluster\",result=\"stable\",} 1.0")
                .contains("paxoskv_operator_reconciles_total{controller=\"paxoskvcluster\",result=\"outdated\",} 1.0")
                .contains("paxoskv_operator_reconciles_total{controller=\"paxoskvcluster\",result=\"failed\",} 1.0")
                .contains("paxoskv_operator_actions_total{action=\"SetReplicas\",result=\"outdated\",} 1.0")
                .doesNotContain("action=\"Idle\"");
    }

    @Test
    void removesSeriesOfDeletedCluster() {
        begin(DEMO);
        metrics.cluster(DEMO, List.of(condition("Available", "True"), condition("Degraded", "False")));
        assertThat(series("Available")).endsWith(" 1.0");
        assertThat(series("Degraded")).endsWith(" 0.0");
        metrics.cluster(DEMO, List.of(condition("Available", "False"), condition("Degraded", "True")));
        assertThat(series("Available")).endsWith(" 0.0");
        metrics.cleanupDone(DEMO, Map.of(Constants.CONTROLLER_NAME, "another"));
        assertThat(series("Degraded")).endsWith(" 1.0");
        metrics.cleanupDone(DEMO, CLUSTERS);
        assertThat(meters.scrape()).doesNotContain("paxoskv_operator_cluster_condition{");
    }

    /** The SDK reports the deletion of a resource immediately, even during its reconciliation. */
    @Test
    void createsNoSeriesForDeletedCluster() {
        begin(DEMO);
        metrics.cleanupDone(DEMO, CLUSTERS);
        metrics.cluster(DEMO, List.of(condition("Degraded", "True")));
        assertThat(meters.scrape()).doesNotContain("paxoskv_operator_cluster_condition{");
        begin(DEMO);
        metrics.cluster(DEMO, List.of(condition("Degraded", "False")));
        assertThat(series("Degraded")).as("series of a recreated cluster").endsWith(" 0.0");
    }

    @Test
    void removesSeriesOfDeletedSchedule() {
        Map<String, Object> schedules = Map.of(Constants.CONTROLLER_NAME, OperatorMetrics.SCHEDULES);
        metrics.reconciliationSubmitted(resource(DEMO), null, schedules);
        metrics.schedule(DEMO, CREATED, "2026-11-22T00:00:00Z");
        assertThat(meters.scrape()).contains("paxoskv_operator_schedule_last_success_timestamp_seconds{");
        metrics.cleanupDone(DEMO, CLUSTERS);
        assertThat(meters.scrape()).contains("paxoskv_operator_schedule_last_success_timestamp_seconds{");
        metrics.cleanupDone(DEMO, schedules);
        metrics.schedule(DEMO, CREATED, "2026-11-22T00:00:00Z");
        assertThat(meters.scrape()).doesNotContain("schedule=\"demo\"");
    }

    @Test
    void timeOfScheduleIsItsCreationUntilASuccess() {
        metrics.reconciliationSubmitted(
                resource(DEMO), null, Map.of(Constants.CONTROLLER_NAME, OperatorMetrics.SCHEDULES));
        metrics.schedule(DEMO, CREATED, null);
        assertThat(gauge("schedule.last.success.timestamp")).isEqualTo(60);
        metrics.schedule(DEMO, CREATED, "1970-01-01T00:02:00Z");
        assertThat(gauge("schedule.last.success.timestamp")).isEqualTo(120);
    }

    @Test
    void gaugeShowsTheActiveOperator() {
        assertThat(gauge("is.leader")).isZero();
        metrics.setActing(true);
        assertThat(gauge("is.leader")).isEqualTo(1);
    }

    private double gauge(String name) {
        return meters.get("paxoskv.operator." + name).gauge().value();
    }

    private void registerAllMeters() throws Exception {
        metrics.reconciled(new Action.CreateSet(1), Outcome.rejected("no"));
        begin(DEMO);
        metrics.cluster(DEMO, List.of(condition("Ready", "True")));
        metrics.archive(
                DEMO,
                List.of(condition("Archived", "False")
                        .edit()
                        .withReason("ArchiverDown")
                        .withLastTransitionTime(CREATED)
                        .build()),
                null);
        metrics.backup(true);
        metrics.reconciliationSubmitted(
                resource(DEMO), null, Map.of(Constants.CONTROLLER_NAME, OperatorMetrics.SCHEDULES));
        metrics.schedule(DEMO, CREATED, CREATED);
        assertThat(metrics.timeControllerExecution(new Execution())).isEqualTo("done");
    }

    @Test
    void referenceIsCurrent() throws Exception {
        registerAllMeters();
        Golden.check(Golden.path("src-docs/reference/operator-metrics.md"), MetricsPage.render(meters));
    }

    @Test
    void keepsReleasedMetricsWithTheirTypesAndLabels() throws Exception {
        registerAllMeters();
        Set<String> names = new TreeSet<>();
        for (var family : Collections.list(meters.getPrometheusRegistry().metricFamilySamples())) {
            String type = family.type.name().toLowerCase(Locale.ROOT);
            family.samples.forEach(
                    sample -> names.add(sample.name + " " + type + " {" + String.join(",", sample.labelNames) + "}"));
        }
        Releases.assertNothingIsMissing("metrics", names);
    }

    private void begin(ResourceID cluster) {
        metrics.reconciliationSubmitted(resource(cluster), null, CLUSTERS);
    }

    private static ConfigMap resource(ResourceID id) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName(id.getName())
                .withNamespace(id.getNamespace().orElseThrow())
                .endMetadata()
                .build();
    }

    private String series(String condition) {
        return meters.scrape()
                .lines()
                .filter(line -> line.startsWith("paxoskv_operator_cluster_condition{"))
                .filter(line -> line.contains("cluster=\"demo\"") && line.contains("cluster_namespace=\"shop\""))
                .filter(line -> line.contains("condition=\"" + condition + "\""))
                .findFirst()
                .orElseThrow();
    }

    private static final class Execution implements ControllerExecution<String> {
        @Override
        public String name() {
            return "reconcile";
        }

        @Override
        public String controllerName() {
            return OperatorMetrics.CLUSTERS;
        }

        @Override
        public String successTypeName(String result) {
            return result;
        }

        @Override
        public ResourceID resourceID() {
            return DEMO;
        }

        @Override
        public Map<String, Object> metadata() {
            return CLUSTERS;
        }

        @Override
        public String execute() {
            return "done";
        }
    }
}
