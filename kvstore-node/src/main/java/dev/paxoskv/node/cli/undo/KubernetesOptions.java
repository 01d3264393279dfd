package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.usage.Quantities;
import dev.paxoskv.node.tools.undo.kubernetes.NamespaceOrCrd;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code revert} undoes a {@code kubectl delete}. */
@SuppressWarnings("unused") // picocli sets the fields
final class KubernetesOptions {
    private static final Duration DEFAULT_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "Restore a deleted Kubernetes namespace with its objects. POINT defaults to the last"
                    + " revision before the deletion began.")
    private @Nullable String namespace;

    @Option(
            names = "--crd",
            paramLabel = "PLURAL.GROUP",
            description = "Restore a deleted Kubernetes CRD with its resources, and the objects that they owned.")
    private @Nullable String crd;

    @Option(
            names = "--etcd-prefix",
            paramLabel = "PREFIX",
            description =
                    "With --namespace or --crd: the value of the API server's --etcd-prefix (default:" + " /registry).")
    private @Nullable String etcdPrefix;

    @Option(
            names = "--pause",
            paramLabel = "DURATION",
            converter = Quantities.Time.class,
            description = "With --namespace or --crd: how long to wait after restoring owners, so that controllers"
                    + " see them before their dependents (default: 2s).")
    private @Nullable Duration pause;

    /** Returns null if the command reverts plain keys. */
    @Nullable NamespaceOrCrd target() {
        if (namespace != null && crd != null) {
            throw new CommandFailure(ExitCode.USAGE, "give either --namespace or --crd");
        }
        String prefix = Objects.requireNonNullElse(etcdPrefix, "/registry");
        try {
            if (namespace != null) {
                return NamespaceOrCrd.namespace(prefix, namespace);
            }
            if (crd != null) {
                return NamespaceOrCrd.crd(prefix, crd);
            }
        } catch (IllegalArgumentException invalid) {
            String given = namespace != null ? "--namespace \"" + namespace : "--crd \"" + crd;
            throw new CommandFailure(ExitCode.USAGE, "invalid " + given + "\": " + invalid.getMessage());
        }
        if (etcdPrefix != null) {
            throw new CommandFailure(ExitCode.USAGE, "--etcd-prefix needs --namespace or --crd");
        }
        return null;
    }

    /** @param applies whether the command may execute a plan with stages */
    Duration pause(boolean applies) {
        if (pause != null && !applies) {
            throw new CommandFailure(ExitCode.USAGE, "--pause needs --namespace, --crd or --resume");
        }
        if (pause != null && (pause.isNegative() || pause.compareTo(LONGEST_PAUSE) > 0)) {
            throw new CommandFailure(ExitCode.USAGE, "invalid --pause: expected a duration from 0s to 1m");
        }
        return Objects.requireNonNullElse(pause, DEFAULT_PAUSE);
    }
}
