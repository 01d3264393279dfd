package dev.paxoskv.operator.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Updates conditions. The transition time of a condition only changes with its status. Not thread-safe. */
public final class ConditionList {

    private final List<Condition> conditions;
    private final @Nullable Long generation;
    private final String now;

    /**
     * Starts with the previous conditions.
     *
     * @param generation the generation of the spec that the conditions describe
     */
    public ConditionList(@Nullable List<Condition> before, @Nullable Long generation, Instant now) {
        this.conditions = new ArrayList<>(before == null ? List.of() : before);
        this.generation = generation;
        this.now = now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Sets a condition, and returns it. */
    public Condition set(String type, boolean status, String reason, String message) {
        return set(type, status ? "True" : "False", reason, message);
    }

    /** Sets a condition that exists only while it is true. */
    public void setOnlyIf(boolean status, String type, String reason, String message) {
        if (status) {
            Condition _ = set(type, true, reason, message);
        } else {
            remove(type);
        }
    }

    /** Removes a condition, if it exists. */
    public void remove(String type) {
        conditions.removeIf(condition -> condition.getType().equals(type));
    }

    /** Sets a condition to {@code Unknown}. */
    public void setUnknown(String type, String reason, String message) {
        Condition _ = set(type, "Unknown", reason, message);
    }

    Condition set(String type, String status, String reason, String message) {
        Condition old = conditions.stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst()
                .orElse(null);
        Condition set = new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withObservedGeneration(generation)
                .withLastTransitionTime(
                        old != null && old.getStatus().equals(status) ? old.getLastTransitionTime() : now)
                .build();
        if (old == null) {
            conditions.add(set);
        } else {
            conditions.set(conditions.indexOf(old), set);
        }
        return set;
    }

    /** Returns all conditions. */
    public List<Condition> list() {
        return List.copyOf(conditions);
    }
}
