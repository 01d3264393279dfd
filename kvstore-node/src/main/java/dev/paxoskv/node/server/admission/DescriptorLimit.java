package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.host.HostFeature;
import dev.paxoskv.node.platform.host.ProcFiles;
import dev.paxoskv.node.platform.memory.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/** Keeps client connections from using the file descriptors that a node needs for its disk and its peers. */
final class DescriptorLimit {
    private static final Pattern SOFT_LIMIT = Pattern.compile("(?m)^Max open files +(\\d{1,18}) ");

    /** For data files, ports, peers, the node's own event loops, and connections that are being refused. */
    private static final int RESERVE = 150;

    /** The HTTP server has an event loop for each processor. */
    private static final int RESERVE_PER_PROCESSOR = 3;

    /** A JVM can keep each jar of the program open. */
    private static final int RESERVE_FOR_JARS = 250;

    private static final int FEWEST_CONNECTIONS = 32;
    private static final int USUAL_CONNECTIONS = 10_000;

    /** The limit for the connections of all client ports. The runtime has raised the soft limit before it is read. */
    static final long OF_NODE =
            connections(limitsOfProcess(), Runtime.getRuntime().availableProcessors(), Build.current());

    /** One port leaves a few connections to the others, so that probes still reach a port for metrics. */
    static final long OF_PORT = OF_NODE - OF_NODE / FEWEST_CONNECTIONS;

    static {
        if (OF_NODE < USUAL_CONNECTIONS) {
            Logger.getLogger(DescriptorLimit.class)
                    .infof(
                            "the limit for open files allows only %d client connections; for more, raise LimitNOFILE or ulimit -n",
                            OF_NODE);
        }
    }

    private DescriptorLimit() {}

    /** Returns the limit for connections, from a text in the format of Linux's {@code /proc/self/limits}. */
    static long connections(String limits, int processors, Build build) {
        Matcher files = SOFT_LIMIT.matcher(limits);
        if (!files.find()) {
            return Long.MAX_VALUE;
        }
        int reserve = RESERVE + RESERVE_PER_PROCESSOR * processors + (build == Build.NATIVE ? 0 : RESERVE_FOR_JARS);
        return Math.max(FEWEST_CONNECTIONS, Long.parseLong(files.group(1)) - reserve);
    }

    private static String limitsOfProcess() {
        try {
            return ProcFiles.read(Path.of("/proc/self/limits"));
        } catch (IOException hidden) {
            HostFeature.OPEN_FILE_LIMIT.reportMissing(hidden);
            return "";
        }
    }
}
