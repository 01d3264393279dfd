package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Labels and annotations for all objects of a cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MetadataSpec(
        @JsonPropertyDescription("More labels. They are not part of any selector.")
        @Size(max = 100) @ValidationRule(value = MetadataSpec.KEYS, message = MetadataSpec.KEYS_MESSAGE)
        @ValidationRule(
                value =
                        "self.all(k, !k.matches('^(paxoskv[.]dev/.*|app[.]kubernetes[.]io/(name|instance|component|managed-by))$'))",
                message = "labels below paxoskv.dev/ are reserved, and so are name, instance, component and managed-by"
                        + " below app.kubernetes.io/")
        @Nullable Map<String, @Pattern("^(" + MetadataSpec.NAME + ")?$") String> labels,

        @JsonPropertyDescription("More annotations.")
        @Size(max = 100) @ValidationRule(value = MetadataSpec.KEYS, message = MetadataSpec.KEYS_MESSAGE)
        @ValidationRule(
                value = "self.all(k, !k.startsWith('paxoskv.dev/'))",
                message = "annotations below paxoskv.dev/ are reserved")
        @Nullable Map<String, String> annotations) {

    static final String NAME = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    static final String KEYS = "self.all(k, k.matches('^(" + Formats.DOMAIN + "/)?" + NAME + "$'))";
    static final String KEYS_MESSAGE = "keys are names such as team or example.org/team";
}
