package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a backup. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaxosKVBackupStatus(
        @JsonPropertyDescription("The generation of the spec that this status refers to.") @Nullable Long observedGeneration,

        @JsonPropertyDescription(
                "The path of the file in the destination. Use it as bootstrap.restore.path to restore the backup.")
        @Nullable String file,

        @JsonPropertyDescription("The uncompressed size in bytes.") @PrinterColumn(name = "Size") @Nullable Long sizeBytes,

        @JsonPropertyDescription("The SHA-256 checksum inside the snapshot, in hex.") @Nullable String sha256,

        @JsonPropertyDescription("The revision of the store in the file.") @PrinterColumn(name = "Revision") @Nullable String revision,

        @JsonPropertyDescription("The number of keys in the file.") @Nullable String keys,

        @JsonPropertyDescription("The id of the cluster that was backed up, 16 hex digits.") @Nullable String clusterId,

        @JsonPropertyDescription("The image that wrote the file. It also deletes it.") @Nullable String image,

        @JsonPropertyDescription(
                "Settings of the cluster that the job needs to delete the file, even if the cluster no "
                        + "longer exists.")
        @Nullable BackupPodsStatus pods,

        @JsonPropertyDescription("When the job started.") @Nullable String startedAt,

        @JsonPropertyDescription("When the file was complete.") @Nullable String completedAt,

        @JsonPropertyDescription("The job that writes the file. It is deleted ten minutes after it has finished.")
        @Nullable String job,

        @JsonPropertyDescription("Complete and Failed; Deleting, while the file is being deleted.") @Nullable List<Condition> conditions) {}
