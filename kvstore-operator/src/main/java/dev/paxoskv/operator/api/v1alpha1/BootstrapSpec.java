package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The initial data of a new cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "!has(self.restore) || !has(self.archive)", message = "set restore or archive, not both")
@ValidationRule(
        value = "!has(self.follow) || (!has(self.restore) && !has(self.archive))",
        message = "follow excludes restore and archive")
public record BootstrapSpec(
        @JsonPropertyDescription("Starts from a backup instead of an empty store.") @Nullable RestoreSpec restore,

        @JsonPropertyDescription("Starts from a point in an archive instead of an empty store.") @Nullable ArchiveRestoreSpec archive,

        @JsonPropertyDescription("Copies a running etcd, and rejects writes until the cut-over.") @Nullable FollowSpec follow) {}
