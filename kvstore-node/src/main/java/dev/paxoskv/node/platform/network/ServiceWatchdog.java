package dev.paxoskv.node.platform.network;

import io.netty.channel.ChannelException;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Tells the watchdog of systemd that this process is alive. Each report also sets the watchdog's limit, so a unit can leave it to
 * the node to arm it. Then systemd does not kill a node that still opens its data, or that cannot report at all.
 */
public final class ServiceWatchdog {
    private static final Logger LOG = Logger.getLogger(ServiceWatchdog.class);

    /** As with the liveness probe on Kubernetes, this many reports must be missing. */
    private static final int REPORTS_PER_LIMIT = 6;

    private final String address;
    private final long limitMicros;
    private boolean failing;

    private ServiceWatchdog(String address, long limitMicros) {
        this.address = address;
        this.limitMicros = limitMicros;
    }

    /** Returns the watchdog that the environment asks this process to report to, if any. */
    public static Optional<ServiceWatchdog> of(Map<String, String> environment) {
        String address = environment.getOrDefault("NOTIFY_SOCKET", "");
        String limit = environment.getOrDefault("WATCHDOG_USEC", "");
        String process = Long.toString(ProcessHandle.current().pid());
        boolean isWanted = !address.isEmpty()
                && limit.matches("[1-9][0-9]{0,17}")
                && environment.getOrDefault("WATCHDOG_PID", process).equals(process);
        return isWanted ? Optional.of(new ServiceWatchdog(address, Long.parseLong(limit))) : Optional.empty();
    }

    /** The time between two reports. */
    public Duration interval() {
        return Duration.of(limitMicros, ChronoUnit.MICROS).dividedBy(REPORTS_PER_LIMIT);
    }

    /** Does not block, and only logs the first of consecutive failures. Not thread-safe. */
    public void reportAlive() {
        try {
            ServiceManager.send(address, "WATCHDOG_USEC=" + limitMicros + "\nWATCHDOG=1");
            failing = false;
        } catch (IOException | ChannelException failure) {
            if (!failing) {
                LOG.warnf("cannot report to the watchdog of systemd at %s: %s", address, failure);
            }
            failing = true;
        }
    }
}
