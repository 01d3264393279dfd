package dev.paxoskv.operator.placement;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.api.v1alpha1.MemberStatus;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.observe.Observed;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells each member its node, its zone and its leader priority. A member forgets them when it restarts. */
@Singleton
public final class PlacementKeeper {
    private final NodeZones zones;
    private final NodeAdmin admin;

    @Inject
    public PlacementKeeper(KubernetesClient client, NodeAdmin admin, Clock clock) {
        this.zones = new NodeZones(client, clock);
        this.admin = admin;
    }

    /** Finds the places of the pods. If it {@code applies}, it also corrects the members that report other ones. */
    public Places keep(PaxosKVCluster cluster, Collection<Pod> pods, Observed seen, boolean applies) {
        Map<Integer, Places.Place> places = recorded(cluster);
        List<String> preferred = Objects.requireNonNullElse(cluster.getSpec().leaderZones(), List.of());
        String unreadable = null;
        String rejected = null;
        for (Pod pod : pods.stream()
                .sorted(Comparator.comparing(each -> each.getMetadata().getName()))
                .toList()) {
            String name = pod.getMetadata().getName();
            int ordinal = Names.ordinalOfPod(cluster.getMetadata().getName(), name);
            String node = pod.getSpec().getNodeName();
            if (node == null || ordinal < 0) {
                continue;
            }
            NodeZones.Reading reading = zones.of(node);
            Places.Place last = places.get(ordinal);
            // a failure of the API server must not move the leader
            String zone = reading.problem() != null && last != null && node.equals(last.node())
                    ? last.zone()
                    : reading.zone();
            places.put(ordinal, new Places.Place(node, zone));
            if (zone == null && reading.problem() != null) {
                unreadable = reading.problem();
            }
            Reply reply = applies
                    ? tell(seen, ordinal, wanted(node, Objects.requireNonNullElse(zone, ""), preferred))
                    : Reply.DONE;
            if (!reply.done()) {
                rejected = "cannot set the zone, host and leader priority of " + name + ": " + reply.text();
            }
        }
        return new Places(places, unreadable, rejected);
    }

    private static Map<Integer, Places.Place> recorded(PaxosKVCluster cluster) {
        PaxosKVClusterStatus status = Objects.requireNonNullElse(cluster.getStatus(), PaxosKVClusterStatus.NONE);
        Map<Integer, Places.Place> places = new HashMap<>();
        for (MemberStatus member : Objects.requireNonNullElse(status.members(), List.<MemberStatus>of())) {
            places.put(
                    Names.ordinalOfPod(cluster.getMetadata().getName(), member.name()),
                    new Places.Place(member.node(), member.zone()));
        }
        return places;
    }

    private static Placed wanted(String node, String zone, List<String> preferred) {
        int rank = zone.isEmpty() ? -1 : preferred.indexOf(zone);
        return new Placed(zone, node, rank < 0 ? 0 : preferred.size() - rank);
    }

    private Reply tell(Observed seen, int ordinal, Placed wanted) {
        AdminWire.Status status = seen.statuses().get(ordinal);
        NodeAddress address = seen.hosts().get(ordinal);
        if (status == null || address == null || !status.ready() || wanted.equals(status.placement())) {
            return Reply.DONE;
        }
        return admin.place(address, status.memberId(), wanted);
    }
}
