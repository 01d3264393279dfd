package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A bucket in S3, or in a compatible service. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record S3Spec(
        @JsonPropertyDescription("The name of the bucket. It must exist.")
        @Required
        @Size(max = 63) @Pattern("^[a-z0-9][a-z0-9.-]*[a-z0-9]$") String bucket,

        @JsonPropertyDescription("The region of the bucket, for example eu-central-1.") @Size(max = 63) @Nullable String region,

        @JsonPropertyDescription(
                "The URL of the service if it is not Amazon's, for example https://minio.storage:9000.")
        @Size(max = 253) @Pattern("^https?://[^/]+$") @Nullable
        String endpoint,

        @JsonPropertyDescription(
                "A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the same namespace. Not needed"
                        + " with a workload identity.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String credentialsSecret,

        @JsonPropertyDescription(
                "The service account of the pod that accesses the bucket, for a workload identity such as IAM roles"
                        + " for service accounts.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String serviceAccountName,

        @JsonPropertyDescription(
                "A Secret whose key ca.crt has the CA certificates of the service, if it has a private CA.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String caSecret) {}
