package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import org.jspecify.annotations.Nullable;

/** The jobs that replay the archive of a cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VerificationSpec(
        @JsonPropertyDescription("When a job verifies the archive, in cron format and UTC, for example 0 3 * * 0. The"
                + " condition ArchiveVerified has the result. The default is never.")
        @Size(max = 100) @Pattern("^[^\\s]+( +[^\\s]+){4}$") @Nullable String schedule,

        @JsonPropertyDescription(
                "CPU and memory of these jobs, and of those of deploy/undo. The default is spec.resources"
                        + " with twice the memory limit, or else a limit of 2 GiB.")
        @Nullable ResourceRequirements resources) {

    /** No settings. */
    public static final VerificationSpec NONE = Unset.of(VerificationSpec.class);
}
