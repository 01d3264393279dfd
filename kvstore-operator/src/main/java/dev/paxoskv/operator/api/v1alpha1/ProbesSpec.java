package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The timing of the members' probes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProbesSpec(
        @JsonPropertyDescription("How long a member may take to start. The default is 10 minutes.") @Nullable ProbeSpec startup,

        @JsonPropertyDescription("When a member that does not respond is restarted. The default is after a minute.")
        @Nullable ProbeSpec liveness,

        @JsonPropertyDescription("When a member gets no more connections. The default is after 4 to 6 seconds.")
        @Nullable ProbeSpec readiness) {}
