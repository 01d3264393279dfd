package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The backup that a new cluster starts from. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "has(self.claimName) != has(self.s3)", message = "set either claimName or s3")
public record RestoreSpec(
        @JsonPropertyDescription("The claim of the volume with the backup, in the same namespace.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String claimName,

        @JsonPropertyDescription("The bucket with the backup.") @Nullable S3Spec s3,

        @JsonPropertyDescription(
                "The path of the backup on the volume or in the bucket, as in status.file of the backup.")
        @Required
        @Size(max = 1024) @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$") String path,

        @JsonPropertyDescription(BackupDestinationSpec.ENCRYPTION)
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String encryptionSecret) {}
