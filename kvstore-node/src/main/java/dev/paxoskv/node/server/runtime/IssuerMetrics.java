package dev.paxoskv.node.server.runtime;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToIntFunction;

/** Reports token issuers whose public keys cannot be read. */
final class IssuerMetrics {
    private IssuerMetrics() {}

    static void register(MeterRegistry registry, String issuer, ToIntFunction<String> failures) {
        Gauge.builder("paxoskv.token.issuer.failures", () -> failures.applyAsInt(issuer))
                .description("Consecutive failures to read the public keys of an OpenID Connect provider"
                        + " or of Kubernetes")
                .tag("issuer", issuer)
                .register(registry);
    }
}
