package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The status of a recovery from the volume of one member. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties("done") // in stored statuses, until the API server prunes it
public record RecoveryStatus(
        @JsonPropertyDescription("The phase of the recovery.")
        Phase phase,

        @JsonPropertyDescription("The pod of the member whose data is used.") @Nullable String survivor,

        @JsonPropertyDescription("The id of the cluster that lost its quorum.")
        String oldClusterId,

        @JsonPropertyDescription("The id of the new cluster.")
        String newClusterId) {

    /** A stored status may have no phase. Its recovery is never continued, because that stops all members. */
    public RecoveryStatus {
        phase = Objects.requireNonNullElse(phase, Phase.Abandoned);
    }

    /** The phase of a recovery. */
    public enum Phase {
        /** The operator stops all members, and compares their volumes. */
        Comparing,
        /** The operator converts the survivor's volume to a new cluster. */
        Converting,
        /** Only the survivor serves clients, and the other volumes still exist. */
        Serving,
        Completed,
        /** The recovery was unnecessary, or the user withdrew it. */
        Abandoned
    }
}
