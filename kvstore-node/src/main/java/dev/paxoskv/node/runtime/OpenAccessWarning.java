package dev.paxoskv.node.runtime;

import dev.paxoskv.node.config.NodeConfig;
import dev.paxoskv.node.replica.ReplicatedStore;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Warns when a node begins to serve other machines without authentication. Whether authentication is enabled is part of
 * the replicated state, so it is known only when the node is ready, and can change at any time.
 */
final class OpenAccessWarning implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(OpenAccessWarning.class);
    private static final long INTERVAL_SECONDS = 1;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("open-access").factory());
    private final NodeConfig config;
    private final BooleanSupplier isReady;
    private final BooleanSupplier hasLogins;
    private final Consumer<String> log;
    private boolean hasWarned;

    OpenAccessWarning(NodeConfig config, ReplicatedStore service) {
        this(config, () -> service.status().isReady(), () -> service.auth().isEnabled(), LOG::warn);
    }

    OpenAccessWarning(NodeConfig config, BooleanSupplier isReady, BooleanSupplier hasLogins, Consumer<String> log) {
        this.config = config;
        this.isReady = isReady;
        this.hasLogins = hasLogins;
        this.log = log;
    }

    /** Checks in the background until this is closed. */
    void start() {
        if (config.admitsRemoteClientsWithoutCertificate()) {
            var _ = timer.scheduleWithFixedDelay(this::check, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Warns once for each period without authentication. */
    void check() {
        if (!isReady.getAsBoolean()) {
            return;
        }
        boolean isOpen = config.admitsRemoteClientsWithoutCertificate() && !hasLogins.getAsBoolean();
        if (isOpen && !hasWarned) {
            log.accept(config.name() + " serves other machines without authentication, so anyone who can connect can"
                    + " read and change all data: enable authentication, or use TLS with --client-cert-auth");
        }
        hasWarned = isOpen;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
