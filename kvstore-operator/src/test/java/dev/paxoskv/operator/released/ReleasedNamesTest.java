package dev.paxoskv.operator.released;

import dev.paxoskv.operator.OperatorSettings;
import dev.paxoskv.operator.manifests.Golden;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Manifests and values that were written for a release keep working. {@code OperatorMetricsTest} checks the metrics. */
class ReleasedNamesTest {

    @Test
    void keepsChartValues() throws IOException {
        Releases.assertNothingIsMissing("chart-values", SchemaNames.chartValues(Golden.path("")));
    }

    @Test
    void keepsResourceFields() throws IOException {
        Releases.assertNothingIsMissing("resource-fields", SchemaNames.resourceFields(Golden.path("")));
    }

    @Test
    void keepsSettings() throws IOException {
        Releases.assertNothingIsMissing(
                "settings",
                ConfigMappings.getProperties(ConfigClass.configClass(OperatorSettings.class))
                        .keySet());
    }
}
