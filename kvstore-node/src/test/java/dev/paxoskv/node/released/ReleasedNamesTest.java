package dev.paxoskv.node.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.api.LocalKeyValueService;
import dev.paxoskv.node.api.etcd.LocalEtcd;
import dev.paxoskv.node.replica.ReplicaOptions;
import dev.paxoskv.node.runtime.FairnessMetrics;
import dev.paxoskv.node.service.Turns;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Programs that were written against a release keep working, so a released name never disappears. */
class ReleasedNamesTest {

    private static void assertNothingIsMissing(String list, Set<String> existing) throws IOException {
        for (Release release : Release.all().toList()) {
            assertThat(release.names(list).stream().filter(name -> !existing.contains(name)))
                    .as("names of %s/%s.txt that are gone; keep them as deprecated aliases", release.commit(), list)
                    .isEmpty();
        }
    }

    @Test
    void keepsCommandsAndFlags() throws IOException {
        assertNothingIsMissing("commands", PublicNames.commands());
    }

    @Test
    void keepsSettings() throws IOException {
        assertNothingIsMissing("settings", PublicNames.settings());
    }

    @Test
    void keepsEnvironmentVariables() throws IOException {
        Set<String> names = new TreeSet<>(PublicNames.environment(Path.of("")));
        names.add("PAXOSKV_KEYTOOL_PASSWORD"); // releases set it for their own child process, and never read it
        assertNothingIsMissing("environment", names);
    }

    @Test
    @SuppressWarnings("deprecation") // the registry of Quarkus
    void keepsMetricsWithTheirTypesAndLabels() throws Exception {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new FairnessMetrics(registry).follow(new Turns(new LocalKeyValueService(), ReplicaOptions.defaults()));
        assertNothingIsMissing("metrics", MetricNames.with(registry));
    }

    /**
     * The OpenAPI document omits the alias {@code key_b64}, because another parameter would change the signatures of
     * generated clients. {@code ReleasedRoutesTest} checks that a node accepts it.
     */
    @Test
    void keepsRoutesParametersAndFields() throws IOException {
        Set<String> names = new TreeSet<>(RestNames.all());
        for (String method : List.of("GET", "PUT", "DELETE")) {
            names.add(method + " /api/v1/kv/{key} query key_b64");
        }
        assertNothingIsMissing("rest", names);
    }

    @Test
    void keepsGrpcMethodsAndFields() throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(0)) {
            assertNothingIsMissing("grpc", GrpcNames.all(etcd.port, Duration.ofMillis(300)));
        }
    }
}
