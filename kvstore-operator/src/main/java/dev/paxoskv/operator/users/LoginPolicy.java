package dev.paxoskv.operator.users;

import dev.paxoskv.operator.api.v1alpha1.AuthSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.dependent.MemberOptions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the clients of a cluster must log in. This depends on no Secret.
 *
 * @param members the options of the pods and of their template
 */
public record LoginPolicy(boolean required, List<MemberOptions> members) {

    /**
     * Decides for a cluster. Members keep their gate until an accepted spec disables authentication.
     *
     * @param rejected whether the spec is rejected. Then earlier decisions apply
     * @param template null if there are neither pods nor a StatefulSet
     */
    public static LoginPolicy of(
            PaxosKVCluster cluster,
            boolean rejected,
            TlsSpec.Mode tls,
            @Nullable MemberOptions template,
            List<MemberOptions> pods) {
        AuthSpec spec = cluster.getSpec().auth();
        boolean gated = template != null && template.gated() && tls != TlsSpec.Mode.Disabled;
        boolean byDefault = DefaultLogin.isRequired(cluster, tls);
        boolean disabled = spec != null && Boolean.FALSE.equals(spec.enabled());
        boolean required = (spec == null || rejected) ? (gated || (byDefault && !disabled)) : !disabled;
        return new LoginPolicy(
                required,
                Stream.concat(Stream.ofNullable(template), pods.stream()).toList());
    }

    /** Whether some member serves everyone while authentication is disabled. */
    boolean hasOpenMember() {
        return !members.stream().allMatch(MemberOptions::gated);
    }

    /** Whether some member serves only root while authentication is disabled. */
    boolean hasGatedMember() {
        return members.stream().anyMatch(MemberOptions::gated);
    }

    /** Whether the operator can log in at all members. */
    boolean hasTls() {
        return members.stream().allMatch(MemberOptions::hasTls);
    }
}
