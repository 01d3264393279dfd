package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.service.auth.RequiredLogin;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Says what disabled authentication means for a node that other machines reach: it serves all of them, or rejects them. Whether
 * authentication is enabled is part of the replicated state, so it is known only when the node is ready, and can change at any time.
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
        if (config.admitsRemoteClientsWithoutCertificate() || isClosedByDefault()) {
            tasks.every("open access", Duration.ZERO, INTERVAL, this::check);
        }
    }

    /** Warns once for each period without authentication. */
    void check() {
        if (!isReady.getAsBoolean()) {
            return;
        }
        boolean lacksLogins = !hasLogins.getAsBoolean();
        if (lacksLogins && !hasWarned) {
            warn();
        }
        hasWarned = lacksLogins;
    }

    private void warn() {
        if (isClosedByDefault()) {
            log.accept(config.name() + " serves only the certificate of root, because authentication is disabled:"
                    + " enable it, or use --client-cert-auth, or admit all clients with PAXOSKV_LOGIN_REQUIRED=false");
        } else if (config.admitsRemoteClientsWithoutCertificate()) {
            log.accept(config.name() + " serves other machines without authentication, so anyone who can connect can"
                    + " read and change all data: enable authentication, or use TLS with --client-cert-auth");
        }
    }

    private boolean isClosedByDefault() {
        return config.tokens().requiredLogin() == RequiredLogin.BY_DEFAULT;
    }
}
