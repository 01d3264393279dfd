package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.observe.SpecReading.Rejection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the versions of a cluster. A rolling upgrade can go to any patch of the same minor version, and to the next minor
 * version. Members below the oldest supported version may be unable to talk to new ones, so a rolling upgrade could lose the
 * quorum. The operator leaves them alone until the user has stopped all of them.
 */
final class VersionSkew {

    private static final Pattern VERSION = Pattern.compile("^([0-9]{1,6})\\.([0-9]{1,6})\\.");

    private static final int OLDEST_MINOR = 5;

    private record Minor(int major, int minor) {}

    private VersionSkew() {}

    /** Whether the operator manages no member of this version. */
    static boolean isUnsupported(@Nullable String version) {
        return Optional.ofNullable(version)
                .flatMap(VersionSkew::minor)
                .filter(found -> found.major() == 0 && found.minor() < OLDEST_MINOR)
                .isPresent();
    }

    /** The rejection of a cluster with such a version, which names the way forward. */
    static Rejection unsupported(PaxosKVCluster cluster, String version) {
        return new Rejection(
                Rejection.UNSUPPORTED,
                ("the cluster has version %1$s, and the operator neither changes nor repairs a cluster before 0.%2$s: back it"
                                + " up, set spec.version to 0.%2$s.0 or later, and stop all members with kubectl -n %3$s scale"
                                + " statefulset %4$s --replicas=0. The operator then starts them with the new version")
                        .formatted(
                                version,
                                OLDEST_MINOR,
                                cluster.getMetadata().getNamespace(),
                                cluster.getMetadata().getName()));
    }

    static @Nullable Rejection rejection(String running, String wanted) {
        Optional<Minor> from = minor(running);
        Optional<Minor> to = minor(wanted);
        if (from.isEmpty() || to.isEmpty() || isUnsupported(running)) {
            return null;
        }
        if (from.get().major() != to.get().major()) {
            return new Rejection(
                    "VersionSkew",
                    "the members run " + running + ": restore a backup into a new cluster to change the major version");
        }
        int step = to.get().minor() - from.get().minor();
        if (step < 0) {
            return new Rejection(
                    "VersionSkew",
                    "the members run " + running + ", and older minor versions may not read their data: set version to "
                            + from.get().major() + "." + from.get().minor() + ".x");
        }
        return step <= 1
                ? null
                : new Rejection(
                        "VersionSkew",
                        "the members run " + running + ": upgrade to "
                                + from.get().major() + "." + (from.get().minor() + 1) + ".x first");
    }

    private static Optional<Minor> minor(String version) {
        Matcher matcher = VERSION.matcher(version);
        return matcher.find()
                ? Optional.of(new Minor(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }
}
