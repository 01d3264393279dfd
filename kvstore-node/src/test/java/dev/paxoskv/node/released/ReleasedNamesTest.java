package dev.paxoskv.node.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.paxoskv.node.main.CommandLines;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.etcd.LocalEtcd;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.runtime.FairnessMetrics;
import dev.paxoskv.node.server.service.Turns;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that follow the manual of the latest release keep working, so its names still exist. */
class ReleasedNamesTest {

    private static void assertNothingIsMissing(String list, Set<String> existing) throws IOException {
        assertThat(Release.LATEST.names(list).stream().filter(name -> !existing.contains(name)))
                .as("names of %s.txt that are gone; restore them, or write an upgrade step and remove them there", list)
                .isEmpty();
    }

    @Test
    void keepsCommandsAndFlags() throws IOException {
        assertNothingIsMissing("commands", PublicNames.commands());
    }

    @Test
    @Tag("ci")
    void parsesTheCommandLinesOfTheManual() throws IOException {
        assertAll(Release.LATEST.names("command-lines").stream()
                .map(line -> () -> assertDoesNotThrow(() -> CommandLines.parse(words(line)), line)));
    }

    /** Splits at the spaces outside of quotes. */
    private static String[] words(String line) {
        return Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^ ])+")
                .matcher(line)
                .results()
                .map(word -> word.group().replaceFirst("^(['\"])(.*)\\1$", "$2"))
                .toArray(String[]::new);
    }

    @Test
    void keepsSettings() throws IOException {
        assertNothingIsMissing("settings", PublicNames.settings());
    }

    @Test
    void keepsEnvironmentVariables() throws IOException {
        assertNothingIsMissing("environment", PublicNames.environment(Path.of("")));
    }

    @Test
    @SuppressWarnings("deprecation") // the registry of Quarkus
    void keepsMetricsWithTheirTypesAndLabels() throws Exception {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new FairnessMetrics(registry).follow(new Turns(new LocalKeyValueService(), ReplicaOptions.defaults()));
        assertNothingIsMissing("metrics", MetricNames.with(registry));
    }

    @Test
    void keepsRoutesParametersAndFields() throws IOException {
        assertNothingIsMissing("rest", RestNames.all());
    }

    @Test
    void keepsGrpcMethodsAndFields() throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(0)) {
            assertNothingIsMissing("grpc", GrpcNames.all(etcd.port, Duration.ofMillis(300)));
        }
    }
}
