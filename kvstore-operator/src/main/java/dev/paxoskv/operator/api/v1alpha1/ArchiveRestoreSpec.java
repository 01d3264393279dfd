package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The archive that a new cluster starts from, and the point in it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "!has(self.time) || !has(self.revision)", message = "set time or revision, not both")
public record ArchiveRestoreSpec(
        @JsonPropertyDescription("Where the archive is: a copy of spec.archive.destination of the archived cluster.")
        @Required
        BackupDestinationSpec source,

        @JsonPropertyDescription(
                "The id of the archived cluster, as in its status.archive.clusterId. Needed if the source has the"
                        + " archives of several clusters.")
        @Size(max = 16) @Pattern("^[0-9a-f]{16}$") @Nullable String clusterId,

        @JsonPropertyDescription(
                "The time to restore (RFC 3339), for example 2026-01-31T10:41:00Z. Without time and revision, the"
                        + " cluster starts from the latest restorable point.")
        @Size(max = 40) @Pattern("^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])[T ]([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]"
                + "([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$")
        @Nullable String time,

        @JsonPropertyDescription("The revision to restore.") @Min(1) @Nullable Long revision) {}
