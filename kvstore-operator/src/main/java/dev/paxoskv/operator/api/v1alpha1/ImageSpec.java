package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The image of the members. By default, its tag is the version in the spec. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ImageSpec(
        @JsonPropertyDescription("The repository, without a tag. The default is a setting of the operator.")
        @Size(min = 1, max = 255) @Nullable String repository,

        @JsonPropertyDescription("The build of PaxosKV for members, jobs and the archiver. The default is JVM. Native "
                + "adds -native to the tag.")
        @Nullable Variant variant,

        @JsonPropertyDescription("The digest of the image. It replaces the tag.")
        @Pattern("^sha256:[0-9a-f]{64}$") @Nullable String digest,

        @JsonPropertyDescription("When a node pulls the image.") @Nullable PullPolicy pullPolicy,

        @JsonPropertyDescription("Names of Secrets with the credentials of the registry.") @Nullable List<String> pullSecrets) {

    /** The build of PaxosKV. The schema has no default, because that would change the spec of existing clusters. */
    public enum Variant {
        JVM,
        Native
    }

    /** When a node pulls the image. */
    public enum PullPolicy {
        Always,
        IfNotPresent,
        Never
    }
}
