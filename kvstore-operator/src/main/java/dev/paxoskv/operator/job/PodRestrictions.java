package dev.paxoskv.operator.job;

import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The security contexts of the pods of members and jobs. They meet the Pod Security Standard <i>Restricted</i>. */
public final class PodRestrictions {

    /** The user and group that the image runs as. They own the volume. */
    private static final long USER = 10_001;

    /**
     * The annotation without which Cluster Autoscaler never removes the Kubernetes node of a pod with a temporary directory.
     * Jobs do not have it: they end by themselves, and would lose their work.
     */
    public static final Map<String, String> EVICTABLE =
            Map.of("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes", "tmp");

    private PodRestrictions() {}

    /**
     * The default security context of a pod.
     *
     * @param assignsUsers whether Kubernetes assigns the user and the groups
     */
    public static PodSecurityContext ofPod(boolean assignsUsers) {
        Long user = assignsUsers ? null : USER;
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(user)
                .withRunAsGroup(user)
                .withFsGroup(user)
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    /**
     * The security context of a pod for which the spec may set some fields. Another user keeps the primary group that the
     * container runtime gives it, because its access to an existing volume may depend on that. Its
     * volumes get one of its own ids, which a policy is more likely to admit.
     */
    public static PodSecurityContext ofPod(@Nullable PodSecurityContext given, boolean assignsUsers) {
        PodSecurityContext strictest = ofPod(assignsUsers);
        if (given == null) {
            return strictest;
        }
        Long group = Objects.requireNonNullElse(
                given.getRunAsGroup(), Objects.requireNonNullElse(given.getRunAsUser(), USER));
        boolean defaultUser = given.getRunAsUser() == null;
        return new PodSecurityContextBuilder(given)
                .withRunAsUser((defaultUser ? strictest : given).getRunAsUser())
                .withRunAsGroup((defaultUser && given.getRunAsGroup() == null ? strictest : given).getRunAsGroup())
                .withFsGroup(given.getFsGroup() != null || assignsUsers ? given.getFsGroup() : group)
                .withRunAsNonRoot(Objects.requireNonNullElse(given.getRunAsNonRoot(), true))
                .withSeccompProfile(
                        Objects.requireNonNullElse(given.getSeccompProfile(), strictest.getSeccompProfile()))
                .withFsGroupChangePolicy(
                        Objects.requireNonNullElse(given.getFsGroupChangePolicy(), strictest.getFsGroupChangePolicy()))
                .build();
    }

    /** The security context of a container for which the spec may set some fields. */
    public static SecurityContext ofContainer(@Nullable SecurityContext given) {
        SecurityContext strictest = ofContainer();
        return given == null
                ? strictest
                : new SecurityContextBuilder(given)
                        .withAllowPrivilegeEscalation(Objects.requireNonNullElse(
                                given.getAllowPrivilegeEscalation(), strictest.getAllowPrivilegeEscalation()))
                        .withReadOnlyRootFilesystem(Objects.requireNonNullElse(
                                given.getReadOnlyRootFilesystem(), strictest.getReadOnlyRootFilesystem()))
                        .withCapabilities(
                                Objects.requireNonNullElse(given.getCapabilities(), strictest.getCapabilities()))
                        .build();
    }

    /** The default security context of a container. */
    public static SecurityContext ofContainer() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }
}
