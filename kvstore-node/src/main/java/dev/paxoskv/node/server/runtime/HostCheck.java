package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.platform.host.HostFeature;
import dev.paxoskv.node.platform.host.ProcFiles;
import dev.paxoskv.node.platform.network.TcpOptions;
import dev.paxoskv.node.server.insight.Vitals;
import java.io.IOException;
import java.nio.file.Files;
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
        try {
            for (String file : List.of("/proc/self/status", "/proc/self/stat", "/proc/stat")) {
                var _ = ProcFiles.read(Path.of(file));
            }
        } catch (IOException hidden) {
            HostFeature.PROCESS_METRICS.reportMissing(hidden);
        }
        // Java looks for IPv6 in /proc/net/if_inet6. If only that file is missing, IPv6 is switched off on purpose.
        if (!Files.isDirectory(Path.of("/proc/net"))) {
            HostFeature.IPV6.reportMissing("/proc/net is hidden");
        }
    }
}
