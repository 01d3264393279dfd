package dev.paxoskv.operator.metrics;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.manifests.Golden;
import dev.paxoskv.operator.plan.Changes;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.distribution.HistogramSupport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Renders the reference of the operator's metrics. The descriptions of the meters are also Prometheus' HELP. */
final class MetricsPage {
    private static final String TEMPLATE = "kvstore-operator/src/test/resources/documentation/operator-metrics.md";

    private MetricsPage() {}

    static String render(MeterRegistry registry) throws IOException {
        Set<String> rows = new TreeSet<>();
        for (Meter meter : registry.getMeters()) {
            String name = meter.getId().getConventionName(registry.config().namingConvention());
            String help = Objects.requireNonNullElse(meter.getId().getDescription(), "");
            assertThat(help)
                    .as("the description of %s, which must fit into a table of the site", name)
                    .isNotBlank()
                    .doesNotContain("|", "<", "{{");
            String labels = code(meter.getId().getTags().stream().map(Tag::getKey));
            String row = "| `%s` | %s | %s | %s |"
                    .formatted(name, type(meter), labels, help.replaceAll("paxoskv_\\w+", "`$0`"));
            rows.add(row);
        }
        return Files.readString(Golden.path(TEMPLATE))
                        .replace("@metrics", String.join("\n", rows))
                        .replace(
                                "@actions",
                                code(Changes.names().stream().distinct().sorted()))
                + "\n<!-- Generated from OperatorMetrics.java and " + TEMPLATE + ". Do not edit. -->\n";
    }

    private static String type(Meter meter) {
        if (meter instanceof HistogramSupport distribution) {
            return distribution.takeSnapshot().histogramCounts().length > 0 ? "histogram" : "summary";
        }
        return meter.getId().getType().name().toLowerCase(Locale.ROOT);
    }

    private static String code(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(joining(", "));
    }
}
