package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The data volume of each member. */
@JsonInclude(JsonInclude.Include.NON_NULL)
// Only changes are checked, so that a stored resource with an invalid name can still be updated.
@ValidationRule(
        value = "!has(self.storageClassName) || (has(oldSelf.storageClassName) && self.storageClassName =="
                + " oldSelf.storageClassName) ||"
                + " self.storageClassName.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*)?$')",
        message = "storageClassName must be a name of lowercase letters, digits, hyphens and dots")
public record StorageSpec(
        @JsonPropertyDescription("The size of the volume, for example 20Gi. You can increase it if the storage class "
                + "supports this. A smaller size takes back an incomplete growth, and applies to new volumes.")
        @Required
        @Size(max = 32) @ValidationRule(
                value = "isQuantity(self) && quantity(self).compareTo(quantity('256Mi')) >= 0",
                message = "size must be a quantity of at least 256Mi, for example 20Gi")
        String size,

        @JsonPropertyDescription(
                "The storage class. The default is that of the Kubernetes cluster. If you name another one, the operator "
                        + "replaces one member at a time and deletes its old claim. That needs three members or more, "
                        + "and with the deletionPolicy Retain, volumes whose reclaim policy is Retain.")
        @Size(max = 253) @Nullable String storageClassName,

        @JsonPropertyDescription(
                "What happens to volume claims when the cluster is deleted or scaled down: Retain keeps "
                        + "them, Delete deletes them. When the cluster is deleted, this also applies to its CA, "
                        + "certificates and generated password.")
        @Default("Retain")
        @Nullable DeletionPolicy deletionPolicy) {

    /** The policy for volume claims that no member needs anymore. */
    public enum DeletionPolicy {
        Retain,
        Delete
    }
}
