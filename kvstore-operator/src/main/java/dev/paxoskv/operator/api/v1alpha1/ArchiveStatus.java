package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** What the archive of a cluster can restore, as the archiver last reported it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ArchiveStatus(
        @JsonPropertyDescription("Where the archive is: s3://BUCKET/DIRECTORY, or CLAIM:DIRECTORY.")
        String location,

        @JsonPropertyDescription("The id of the archived cluster.")
        String clusterId,

        @JsonPropertyDescription("The earliest restorable time.")
        String earliestTime,

        @JsonPropertyDescription("The latest restorable time. The operator updates it about once a minute.")
        String latestTime,

        @JsonPropertyDescription("How many periods between these times cannot be restored.")
        int gaps,

        @JsonPropertyDescription("The size of the archive.") long sizeBytes) {}
