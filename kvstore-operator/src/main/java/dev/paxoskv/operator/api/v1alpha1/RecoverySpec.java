package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** Requests the recovery from the volume of one member after the permanent loss of most volumes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RecoverySpec(
        @JsonPropertyDescription("The clusterId in the status. It confirms that the latest writes may be lost.")
        @Required
        @Pattern("^[0-9a-f]{16}$") String acknowledgeDataLoss,

        @JsonPropertyDescription("The configEpoch in the status.") @Required @Pattern("^[0-9]{1,18}$") String configEpoch,

        @JsonPropertyDescription("The time of the request (RFC 3339). A request expires after 15 minutes.")
        @Required
        @Pattern("^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$") String requestedAt,

        @JsonPropertyDescription(
                "The pod of the member whose data to use. By default, the operator uses the volume with "
                        + "the most data. Required if the members have diverged.")
        @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?-[0-9]$") @Nullable String survivor,

        @JsonPropertyDescription(
                "Deletes the volumes of the other members, except excluded ones, so that new members can join. Set it"
                        + " when the survivor serves clients: until then, the operator removes it.")
        @Nullable Boolean deleteOtherVolumes) {}
