package dev.paxoskv.node.server.runtime;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.function.Supplier;

/** Reports what a member sees of the backups, so that an alert does not depend on the program that has stopped. */
final class BackupMetrics {
    private BackupMetrics() {}

    static void register(MeterRegistry registry, Supplier<Instant> snapshotSent, Supplier<Instant> archiverSeen) {
        Gauge.builder(
                        "paxoskv.snapshot.sent.timestamp.seconds",
                        () -> snapshotSent.get().getEpochSecond())
                .description(
                        "When this member last sent a whole snapshot to a client, in seconds since 1970; 0 if it never did")
                .register(registry);
        Gauge.builder(
                        "paxoskv.archiver.report.timestamp.seconds",
                        () -> archiverSeen.get().getEpochSecond())
                .description(
                        "When an archiver last reported to this member, in seconds since 1970; 0 if it expects none")
                .register(registry);
    }
}
