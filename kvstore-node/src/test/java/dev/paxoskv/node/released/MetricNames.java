package dev.paxoskv.node.released;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.insight.Vitals;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Lists each series that Prometheus can scrape from a node: its name, its type and the names of its labels. */
@SuppressWarnings("deprecation") // the registry of Quarkus
final class MetricNames {
    private static final Map<Class<?>, Object> ARGUMENTS = Map.of(
            Vitals.class,
            new Vitals(System::nanoTime),
            int.class,
            1,
            long.class,
            1L,
            boolean.class,
            false,
            String.class,
            "an event of a test",
            MemberId.class,
            new MemberId(2),
            Ballot.class,
            Ballot.ZERO);

    private MetricNames() {}

    static Set<String> all() throws ReflectiveOperationException {
        return with(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
    }

    /** The same, with the series that a registry has already. */
    static Set<String> with(PrometheusMeterRegistry registry) throws ReflectiveOperationException {
        reportEveryEvent(registry);
        new RequestMetrics(registry).recorder("rest", "get").record(RequestMetrics.Outcome.OK, System.nanoTime());
        Set<String> names = new TreeSet<>();
        for (var family : Collections.list(registry.getPrometheusRegistry().metricFamilySamples())) {
            String type = family.type.name().toLowerCase(Locale.ROOT);
            family.samples.forEach(
                    sample -> names.add(sample.name + " " + type + " {" + String.join(",", sample.labelNames) + "}"));
        }
        return names;
    }

    /** Many series exist only after their first event. Gauges get no source, and have no value. */
    private static void reportEveryEvent(MeterRegistry registry) throws ReflectiveOperationException {
        Class<?> type = Class.forName("dev.paxoskv.node.server.runtime.NodeMetrics");
        Constructor<?> constructor = type.getDeclaredConstructor(MeterRegistry.class);
        constructor.setAccessible(true);
        Object metrics = constructor.newInstance(registry);
        for (Method method : type.getDeclaredMethods()) {
            if (!Modifier.isPrivate(method.getModifiers())) {
                method.setAccessible(true);
                method.invoke(
                        metrics,
                        Arrays.stream(method.getParameterTypes())
                                .map(each -> each.isEnum() ? each.getEnumConstants()[0] : ARGUMENTS.get(each))
                                .toArray());
            }
        }
    }
}
