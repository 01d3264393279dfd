package dev.paxoskv.operator.placement;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where the members of a cluster run.
 *
 * @param pods by ordinal; a pod that is not scheduled has its last place, if it had one
 * @param unreadable why the zone of a node is unknown; null if all could be read
 * @param rejected why a member does not have its placement; null if all that answer do
 */
public record Places(
        Map<Integer, Place> pods,
        @Nullable String unreadable,
        @Nullable String rejected) {
    public static final Places NONE = new Places(Map.of(), null, null);

    /** A Kubernetes node and its zone, each null if it is unknown. */
    public record Place(@Nullable String node, @Nullable String zone) {}

    public Places {
        pods = Map.copyOf(pods);
    }

    public Place of(int ordinal) {
        return pods.getOrDefault(ordinal, new Place(null, null));
    }
}
