package dev.paxoskv.operator;

import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.RuntimeInfo;
import io.javaoperatorsdk.operator.health.InformerWrappingEventSourceHealthIndicator;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.jboss.logging.Logger;

/**
 * Fails the liveness probe when an informer has ended, because only a restart starts it again. An informer that waits for the
 * API server or for permissions still runs.
 */
@Liveness
@Singleton
final class InformerLiveness implements HealthCheck {

    private static final Logger LOG = Logger.getLogger(InformerLiveness.class);

    private final Operator operator;

    @Inject
    InformerLiveness(Operator operator) {
        this.operator = operator;
    }

    @Override
    public HealthCheckResponse call() {
        RuntimeInfo runtime = operator.getRuntimeInfo();
        List<String> ended = runtime.isStarted() ? controllersWithEndedInformer(runtime) : List.of();
        if (!ended.isEmpty()) {
            LOG.errorf("an informer of %s has ended: the operator needs a restart", String.join(", ", ended));
        }
        return HealthCheckResponse.named("informers").status(ended.isEmpty()).build();
    }

    @SuppressWarnings("rawtypes") // The framework returns one.
    private static List<String> controllersWithEndedInformer(RuntimeInfo runtime) {
        return runtime.unhealthyInformerWrappingEventSourceHealthIndicator().entrySet().stream()
                .filter(controller -> controller.getValue().values().stream().anyMatch(InformerLiveness::hasEnded))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean hasEnded(InformerWrappingEventSourceHealthIndicator<?> source) {
        return source.informerHealthIndicators().values().stream().anyMatch(informer -> !informer.isRunning());
    }
}
