package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The parts of the pod template that depend on the history of a cluster, and not only on its spec. Annotations of the
 * template and the pods record them.
 *
 * @param tls which connections the members accept
 * @param headroom whether the default memory limit has room for commands that users run in the container. Clusters that were
 *     created without it keep their limit, because a quota might reject their pods
 */
public record MemberOptions(TlsStage tls, boolean headroom) {

    private static final String HEADROOM = "paxoskv.dev/memory-headroom";

    /** Reads the options of a pod or a template. */
    public static MemberOptions of(ObjectMeta metadata) {
        Map<String, String> annotations = Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
        return new MemberOptions(TlsStage.of(Names.tls(metadata)), annotations.containsKey(HEADROOM));
    }

    Map<String, String> annotations() {
        Map<String, String> annotations = new HashMap<>();
        if (tls != TlsStage.OFF) {
            annotations.put(Names.TLS, tls.text());
        }
        if (headroom) {
            annotations.put(HEADROOM, "true");
        }
        return annotations;
    }
}
