package dev.paxoskv.operator.job;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.OptionalLong;

/** Reads the memory limit of a container. */
public final class MemoryLimit {

    private MemoryLimit() {}

    /**
     * The limit in bytes. Empty if there is none, or if it is invalid, such as {@code 1GB}. The API server then rejects the
     * object, and the status reports that.
     */
    public static OptionalLong of(ResourceRequirements resources) {
        Quantity limit =
                resources.getLimits() == null ? null : resources.getLimits().get("memory");
        try {
            return limit == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(limit.getNumericalAmount().longValue());
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            return OptionalLong.empty();
        }
    }
}
