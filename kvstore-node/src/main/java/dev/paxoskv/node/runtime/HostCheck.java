package dev.paxoskv.node.runtime;

import dev.paxoskv.node.host.HostFeature;
import dev.paxoskv.node.host.ProcFiles;
import dev.paxoskv.node.insight.Vitals;
import dev.paxoskv.node.network.TcpOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jboss.logging.Logger;

/** Shows each {@link HostFeature} that the machine lacks: once in the log, and in the status of the cluster. */
final class HostCheck {
    private static final Logger LOG = Logger.getLogger(HostCheck.class);

    private HostCheck() {}

    static void start(Vitals vitals) {
        HostFeature.reportTo((feature, cause) ->
                LOG.warnf("the node runs without %s. %s Cause: %s", feature.effect(), feature.remedy(), cause));
        vitals.watchHost(HostFeature::missing);
        // The start uses the other features by itself. These are used later, or by libraries that report no failure.
        TcpOptions.tryForClients();
        for (String file : List.of("/proc/self/status", "/proc/self/stat", "/proc/stat")) {
            tryToRead(file, HostFeature.PROCESS_METRICS);
        }
        if (hasIpv6()) {
            tryToRead("/proc/net/if_inet6", HostFeature.IPV6);
        }
    }

    private static void tryToRead(String file, HostFeature needing) {
        try {
            var _ = ProcFiles.read(Path.of(file));
        } catch (IOException hidden) {
            needing.reportMissing(hidden);
        }
    }

    /** A sandbox that shows only processes still has this copy of the file from which Java learns about IPv6. */
    private static boolean hasIpv6() {
        try {
            return !ProcFiles.read(Path.of("/proc/self/net/if_inet6")).isBlank();
        } catch (IOException switchedOff) {
            return false;
        }
    }
}
