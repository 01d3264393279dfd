package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import org.jspecify.annotations.Nullable;

/** The strategy for restarting the members after a change of their pod template. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UpdateStrategySpec(
        @JsonPropertyDescription(
                "LeaderLast restarts one follower at a time, and the leader last. With Manual, you delete the"
                        + " pods yourself, and the operator only restarts pods that are not ready.")
        @Default("LeaderLast")
        @Nullable Type type,

        @JsonPropertyDescription(
                "How long a restarted member may take to become ready, for example 10m. After this time, "
                        + "the rollout stops. A problem that lasts this long sets the condition Stalled.")
        @Default("10m")
        @Pattern(Formats.DURATION) @Nullable String readyTimeout) {

    /** Whether the operator or the user restarts the members. */
    public enum Type {
        LeaderLast,
        Manual
    }
}
