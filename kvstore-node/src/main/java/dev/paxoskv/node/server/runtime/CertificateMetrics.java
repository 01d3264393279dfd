package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.platform.tls.NodeTls;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Reports when the certificate and the revocation lists that are in use expire. */
final class CertificateMetrics {
    private CertificateMetrics() {}

    /** Registers a gauge for each kind of file that the node has. */
    static void register(MeterRegistry registry, NodeTls tls) {
        if (tls.certificateExpiry().isPresent()) {
            gauge(registry, "certificate", tls::certificateExpiry);
        }
        if (tls.hasRevocationLists()) {
            gauge(registry, "crl", tls::revocationsExpiry);
        }
    }

    private static void gauge(MeterRegistry registry, String file, Supplier<Optional<Instant>> expiry) {
        Gauge.builder(
                        "paxoskv.tls.expiry.timestamp",
                        () -> expiry.get()
                                .map(time -> (double) time.getEpochSecond())
                                .orElse(Double.POSITIVE_INFINITY))
                .baseUnit("seconds")
                .description("Earliest expiry, in seconds since 1970, of this node's certificates and their known"
                        + " CAs (file=certificate), or of its revocation lists (file=crl)")
                .tag("file", file)
                .register(registry);
    }
}
