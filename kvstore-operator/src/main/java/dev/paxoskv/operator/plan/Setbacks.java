package dev.paxoskv.operator.plan;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the operator has recently tried in vain. The planner does not repeat it, so that other changes can continue.
 *
 * @param growth why the storage rejected a new size, by the ordinal of the claim
 * @param stopsFailed the pod of a leaving member cannot be stopped, or always serves again before the member is removed
 */
public record Setbacks(Map<Integer, String> growth, boolean stopsFailed) {

    public static final Setbacks NONE = new Setbacks(Map.of(), false);

    public Setbacks {
        growth = Map.copyOf(growth);
    }

    /** Why the first of the rejected claims cannot grow; null if there is none. */
    public @Nullable String growthRejection() {
        return growth.keySet().stream().min(Integer::compare).map(growth::get).orElse(null);
    }
}
