package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The request to move the clients of the followed etcd. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CutoverSpec(
        @JsonPropertyDescription(
                "The value of status.clusterId, so that a resource that is created again does not cut over by"
                        + " itself.")
        @Required
        @Size(max = 16) @Pattern("^[0-9a-f]{16}$") String clusterId,

        @JsonPropertyDescription("Only compare and check. This changes nothing in etcd.") @Nullable Boolean dryRun,

        @JsonPropertyDescription("Abort if fencing etcd and copying the rest take longer. The default is 3s.")
        @Pattern(Formats.DURATION) @Nullable String maxPause,

        @JsonPropertyDescription(
                "The port at which etcd's pods serve metrics without TLS, if the client port has none.")
        @Min(1) @Max(65_535) @Nullable Integer metricsPort,

        @JsonPropertyDescription("Go live although no job watched the fence until etcd stopped. If somebody disarmed"
                + " its alarm, its last writes are lost.")
        @Nullable Boolean assumeFenced,

        @JsonPropertyDescription(
                "Cut over although a member seems to reject etcd's clients, or has lower request limits"
                        + " than they have used, or although etcd's v2 API is in use or cannot be asked. Its keys are"
                        + " then left behind. If the clients do fail, they can write to neither store.")
        @Nullable Boolean assumeClientsWork) {}
