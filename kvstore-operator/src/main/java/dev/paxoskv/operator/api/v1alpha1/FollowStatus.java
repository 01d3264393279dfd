package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How far the takeover of an etcd is. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FollowStatus(
        @JsonPropertyDescription("Whether the cut-over is complete. The condition TakenOver names the current step.")
        boolean complete,

        @JsonPropertyDescription(
                "Whether the operator also retires an etcd that is installed again under the same names."
                        + " The annotation paxoskv.dev/release-etcd ends that.")
        boolean guarded,

        @JsonPropertyDescription(
                "How far the copy was behind etcd at the follower's last report. It is missing while no"
                        + " follower reports.")
        @Nullable Long lagMillis,

        @JsonPropertyDescription("The revision at which the stores were last found equal.") @Nullable String comparedRevision,

        @JsonPropertyDescription("What prevents a cut-over.") @Nullable List<String> obstacles,

        @JsonPropertyDescription("What you should know before you request a cut-over.") @Nullable List<String> warnings) {}
