package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.observe.SpecReading.Rejection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks changes of the version. Allowed are any patch of the same minor version, and the next minor version. */
final class VersionSkew {

    private static final Pattern VERSION = Pattern.compile("^([0-9]{1,6})\\.([0-9]{1,6})\\.");

    private record Minor(int major, int minor) {}

    private VersionSkew() {}

    static @Nullable Rejection rejection(String running, String wanted) {
        Optional<Minor> from = minor(running);
        Optional<Minor> to = minor(wanted);
        if (from.isEmpty() || to.isEmpty()) {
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
