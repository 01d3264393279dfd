package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import org.jspecify.annotations.Nullable;

/** The continuous archive of a cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value =
                "has(self.destination.encryptionSecret) == has(oldSelf.destination.encryptionSecret)"
                        + " || has(self.destination.directory) != has(oldSelf.destination.directory)"
                        + " || (has(self.destination.directory) && self.destination.directory != oldSelf.destination.directory)",
        message = "to turn encryption on or off, also change destination.directory")
public record ArchiveSpec(
        @JsonPropertyDescription("Where the archive is stored, with the same fields as the destination of a backup.")
        @Required
        BackupDestinationSpec destination,

        @JsonPropertyDescription("How far back the archive can restore. The default is 7d.")
        @Size(max = 6) @Pattern(Formats.DURATION) @ValidationRule(value = ArchiveSpec.IN_RANGE, message = "must be from 1m to 9999d")
        @Nullable String retention,

        @JsonPropertyDescription(
                "The time between two snapshots. A restore replays the log since a snapshot. The default is 6h.")
        @Size(max = 6) @Pattern(Formats.DURATION) @ValidationRule(value = ArchiveSpec.IN_RANGE, message = "must be from 1m to 9999d")
        @Nullable String snapshotInterval,

        @JsonPropertyDescription("CPU and memory of the archiver. The default is a tenth of a CPU and 512 MiB.")
        @Nullable ResourceRequirements resources,

        @JsonPropertyDescription("The jobs that replay the archive.") @Nullable VerificationSpec verification) {

    /** The archiver does not start with less than a minute, or with more than 100 years. */
    static final String IN_RANGE = "!self.matches('^([1-5]?[0-9]s|[0-9]{5}d)$')";
}
