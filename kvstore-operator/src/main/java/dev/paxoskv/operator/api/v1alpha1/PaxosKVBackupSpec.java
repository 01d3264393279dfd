package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import org.jspecify.annotations.Nullable;

/** The cluster and the destination of a backup. A schedule also uses this as the template of its backups. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaxosKVBackupSpec(
        @JsonPropertyDescription("The PaxosKVCluster to back up, in the same namespace.")
        @Required
        @Size(max = 40) @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$") @PrinterColumn(name = "Cluster")
        String clusterName,

        @JsonPropertyDescription("Where the backup is stored.") @Required
        BackupDestinationSpec destination,

        @JsonPropertyDescription(
                "What happens to the file when this resource is deleted: Retain (the default) keeps it, "
                        + "Delete deletes it.")
        @Nullable DeletionPolicy deletionPolicy,

        @JsonPropertyDescription("How long the backup may take, including waiting. The default is 1h.")
        @Pattern(Formats.DURATION) @Nullable String timeout,

        @JsonPropertyDescription(
                "CPU and memory of the pod that writes the file. The default is a tenth of a CPU and 256 " + "MiB.")
        @Nullable ResourceRequirements resources) {

    /** The policy for the file when the resource is deleted. */
    public enum DeletionPolicy {
        Retain,
        Delete
    }
}
