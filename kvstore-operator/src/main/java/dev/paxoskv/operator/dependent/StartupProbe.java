package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

/**
 * The default startup probe of a member. A kubelet reports each failed probe as a warning, so this one waits instead of
 * failing, and holds back the readiness probe until the member has joined. A member that needs longer than one attempt counts
 * as started if it listens.
 */
final class StartupProbe {
    /** The launcher creates this file, and the node writes a line to it when it is ready. */
    static final String READY_FILE = "/tmp/ready";

    private static final int WAIT_SECONDS = 60;
    private static final int ATTEMPTS = 10;

    /** Needs only a POSIX shell. Arguments: the file, the seconds to wait, and the kernel's tables of sockets. */
    private static final String SCRIPT = """
        file=$1 left=$2; shift 2
        listens() {
          for table; do
            [ ! -r "$table" ] || while read -r _ address _ state _; do
              case $address$state in *:%04X0A) return 0 ;; esac
            done <"$table"
          done
          return 1
        }
        while [ "$left" -gt 0 ]; do
          if listens "$@" && { [ -s "$file" ] || [ ! -e "$file" ]; }; then exit 0; fi
          sleep 1; left=$((left - 1))
        done
        listens "$@" || { echo "the HTTP port is not open"; exit 1; }
        """.formatted(Names.HTTP_PORT);

    private StartupProbe() {}

    static Probe build() {
        String seconds = Integer.toString(WAIT_SECONDS);
        return new ProbeBuilder()
                .withNewExec()
                .withCommand("sh", "-c", SCRIPT, "startup", READY_FILE, seconds, "/proc/net/tcp", "/proc/net/tcp6")
                .endExec()
                .withPeriodSeconds(1)
                .withTimeoutSeconds(2 * WAIT_SECONDS)
                .withFailureThreshold(ATTEMPTS)
                .build();
    }
}
