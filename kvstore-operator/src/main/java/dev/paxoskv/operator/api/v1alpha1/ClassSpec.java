package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A class of requests. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "(has(self.users) && size(self.users) > 0) || (has(self.roles) && size(self.roles) > 0)"
                + " || (has(self.prefixes) && size(self.prefixes) > 0)",
        message = "a class needs a user, a role or a prefix")
public record ClassSpec(
        @JsonPropertyDescription("The name of the class, which is also its label in metrics.")
        @Required
        @Size(max = 63) @Pattern("^[a-z0-9]([a-z0-9-]*[a-z0-9])?$") @ValidationRule(
                value = "!(self in ['default', 'reserved'])",
                message = "metrics use this name for requests without a class: use another one")
        String name,

        @JsonPropertyDescription("Matches these users. Without users and roles, the class matches every client.")
        @Size(max = 16) @Nullable List<String> users,

        @JsonPropertyDescription("Matches the users with one of these roles.") @Size(max = 16) @Nullable List<String> roles,

        @JsonPropertyDescription("Matches only the keys with one of these prefixes.") @Size(max = 16) @Nullable List<String> prefixes,

        @JsonPropertyDescription("The share under overload. Each client without a class has the default weight.")
        @Min(1) @Max(1000) @Default("" + ClassSpec.DEFAULT_WEIGHT)
        @Nullable Integer weight,

        @JsonPropertyDescription("The limit on each member.") @Min(1) @Nullable Long maxRequestsPerSecond,

        @JsonPropertyDescription("The limit on each member, for example 10Mi.")
        @Size(max = 32) @Pattern("^[1-9][0-9]*([.][0-9]+)?(k|M|G|Ki|Mi|Gi)?$") @Nullable String maxBytesPerSecond) {

    public static final int DEFAULT_WEIGHT = 10;
}
