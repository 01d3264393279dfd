package dev.paxoskv.node.runtime;

import dev.paxoskv.node.config.NodeConfig;
import dev.paxoskv.node.replica.ReplicatedStore;
import dev.paxoskv.node.scope.PeriodicTasks;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Warns when a node begins to serve other machines without authentication. Whether authentication is enabled is part of
 * the replicated state, so it is known only when the node is ready, and can change at any time.
 */
final class OpenAccessWarning {
    private static final Logger LOG = Logger.getLogger(OpenAccessWarning.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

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

    /** Checks in the background. */
    void start(PeriodicTasks tasks) {
        if (config.admitsRemoteClientsWithoutCertificate()) {
            tasks.every("open access", Duration.ZERO, INTERVAL, this::check);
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
}
