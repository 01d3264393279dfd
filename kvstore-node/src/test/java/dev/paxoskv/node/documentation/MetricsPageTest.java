package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.server.fairness.Work;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.runtime.AllMeters;
import dev.paxoskv.node.server.service.PortMemory;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.transport.TransportListener;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.distribution.HistogramSupport;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the reference of the metrics from the meters of a node. Their descriptions are also Prometheus' HELP. */
@SuppressWarnings("deprecation") // this version of Quarkus provides this registry
class MetricsPageTest {

    /** How the adapters of each API name an operation. */
    private static final Map<String, Pattern> RECORDERS = Map.of(
            "etcd", Pattern.compile("calls\\.of\\(\"(\\w+)\"\\)"),
            "rest", Pattern.compile("(?:@Measured\\(|recorder\\(| rest\\([^,]+, )\"(\\w+)\"(?!, operation)"),
            "token", Pattern.compile(" token\\([^,]+, \"(\\w+)\""));

    private final PageTemplate page = new PageTemplate();

    @Test
    void pageIsCurrent() throws IOException {
        addMetrics();
        recordedOperations()
                .forEach((api, names) ->
                        page.add("operation." + api, "`" + api + "`", PageTemplate.code(names.stream())));
        addLabel("limit", Stream.of(Limit.values()).map(Limit::label));
        addLabel(
                "work",
                Stream.concat(
                        Stream.of(Work.values()).map(Work::label),
                        Stream.of(PortMemory.Use.values()).map(PortMemory.Use::label)));
        page.add(
                "label.exclusion",
                "`paxoskv_excluded`",
                PageTemplate.code(Stream.of(Exclusion.Cause.values()).map(MetricsPageTest::lowerCase)));
        addValues("outcome", RequestMetrics.Outcome.class);
        addValues("drop", TransportListener.Drop.class);
        page.assertCurrent("metrics.md", "the descriptions of the meters");
    }

    private void addMetrics() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        AllMeters.register(registry);
        Map<String, Meter> meters = new TreeMap<>();
        registry.forEachMeter(meter ->
                meters.put(meter.getId().getConventionName(registry.config().namingConvention()), meter));
        meters.forEach((name, meter) -> {
            String help = Objects.requireNonNullElse(meter.getId().getDescription(), "");
            assertThat(help).as("the description of %s", name).isNotBlank();
            page.add(
                    name.replaceFirst("^paxoskv_", ""),
                    "`" + name + "`",
                    type(meter),
                    PageTemplate.code(meter.getId().getTags().stream().map(Tag::getKey)),
                    help.replaceAll("paxoskv_\\w+", "`$0`"));
        });
    }

    private static String type(Meter meter) {
        if (meter instanceof HistogramSupport distribution) {
            return distribution.takeSnapshot().histogramCounts().length > 0 ? "histogram" : "summary";
        }
        return lowerCase(meter.getId().getType());
    }

    private void addLabel(String label, Stream<String> values) {
        page.add("label." + label, "`" + label + "`", PageTemplate.code(values));
    }

    /** Adds a row for each value of a label, with the comment of its constant. */
    private void addValues(String table, Class<? extends Enum<?>> type) throws IOException {
        Map<String, String> comments = Javadoc.ofFile(type);
        for (Enum<?> value : type.getEnumConstants()) {
            String key = type.getSimpleName() + "." + value.name();
            page.add(
                    table + "." + value.name(),
                    "`" + lowerCase(value) + "`",
                    Objects.requireNonNull(comments.get(key), key));
        }
    }

    private static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Set<String>> recordedOperations() throws IOException {
        Map<String, Set<String>> operations = new TreeMap<>();
        try (Stream<Path> adapters = Files.walk(Path.of("src/main/java/dev/paxoskv/node/server/api"));
                Stream<Path> port = Files.walk(Path.of("src/main/java/dev/paxoskv/node/server/port"))) {
            Stream<Path> files = Stream.concat(adapters, port);
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                RECORDERS.forEach((api, recorder) -> recorder.matcher(source)
                        .results()
                        .forEach(call -> operations
                                .computeIfAbsent(api, _ -> new TreeSet<>())
                                .add(call.group(1))));
            }
        }
        return operations;
    }
}
