package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The volume or bucket where backups are stored. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "has(self.claimName) != has(self.s3)", message = "set either claimName or s3")
public record BackupDestinationSpec(
        @JsonPropertyDescription(
                "The claim of the volume for backups, in the same namespace. It must exist. The operator never creates"
                        + " or deletes it.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String claimName,

        @JsonPropertyDescription("The bucket for backups.") @Nullable S3Spec s3,

        @JsonPropertyDescription(
                "The directory on the volume or in the bucket. It is created if it does not exist. The default is the"
                        + " top.")
        @Size(max = 512) @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$") @Nullable String directory,

        @JsonPropertyDescription(BackupDestinationSpec.ENCRYPTION)
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String encryptionSecret) {

    static final String ENCRYPTION =
            "A Secret in the same namespace whose entry keys is a key file from paxoskv snapshot"
                    + " keygen. The data is encrypted with it. The default is no encryption.";

    /** The pattern for names of volume claims and Secrets in Kubernetes. */
    static final String CLAIM = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$";
}
