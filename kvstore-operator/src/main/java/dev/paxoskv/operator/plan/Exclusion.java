package dev.paxoskv.operator.plan;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Why a member serves no client. The operator itself handles nodes that are removed, wiped or not added yet. */
public enum Exclusion {
    ROLLED_BACK,
    DIVERGED,
    FILES_MISSING,
    SECOND_CLUSTER,
    OTHER_ADDRESS;

    /** Reads the {@link #text} of a cause; null for any other text. */
    public static @Nullable Exclusion of(@Nullable String text) {
        return Stream.of(values())
                .filter(cause -> cause.text().equals(text))
                .findFirst()
                .orElse(null);
    }

    /** The name that nodes use for this cause. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the volume may have the only copy of a write. A restarted pod can be at another address until DNS follows. */
    public boolean keepsVolume() {
        return this != OTHER_ADDRESS;
    }
}
