package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Which backups of a schedule the operator keeps. It always keeps the newest successful one of each cluster id. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "has(self.count) || has(self.age)", message = "retention needs a count, an age, or both")
public record BackupRetentionSpec(
        @JsonPropertyDescription("How many successful backups are kept.") @Min(1) @Max(1000) @Nullable Integer count,

        @JsonPropertyDescription("How long successful backups are kept, for example 30d.")
        @Pattern(Formats.DURATION) @Nullable String age) {}
