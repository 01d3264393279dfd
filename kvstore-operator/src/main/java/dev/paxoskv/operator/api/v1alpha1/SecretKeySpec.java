package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One value of a Secret. */
public record SecretKeySpec(
        @JsonPropertyDescription("The Secret, in the same namespace.")
        @Required
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) String name,

        @JsonPropertyDescription("The key in the Secret.") @Required @Size(max = 253) @Pattern("^[-._a-zA-Z0-9]+$") String key) {}
