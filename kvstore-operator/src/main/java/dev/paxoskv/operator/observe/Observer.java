package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.client.model.Cluster;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.admin.ClusterTrust;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.UpdateStrategySpec;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.FormingRecord;
import dev.paxoskv.operator.plan.Intent;
import dev.paxoskv.operator.plan.Memory;
import dev.paxoskv.operator.plan.MissingPods;
import dev.paxoskv.operator.plan.PodView;
import dev.paxoskv.operator.plan.RestoreJob;
import dev.paxoskv.operator.plan.RestoreRecord;
import dev.paxoskv.operator.plan.SetView;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Observes one cluster: first the Kubernetes objects, then the configuration, and last the status of each node. The reason
 * for this order is in {@link ClusterObservation}.
 */
@Singleton
public final class Observer {

    private static final Duration STUCK = Duration.ofMinutes(1);
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(10);

    private final NodeAdmin admin;
    private final Clock clock;
    private final LostNodes lostNodes = new LostNodes();
    private final PodCreation creation = new PodCreation();

    @Inject
    public Observer(NodeAdmin admin, Clock clock) {
        this.admin = admin;
        this.clock = clock;
    }

    /**
     * Observes a cluster.
     *
     * @param trust how members with TLS are verified; null to connect without TLS
     */
    public Observed observe(
            PaxosKVCluster resource, Intent intent, @Nullable ClusterTrust trust, ClusterObjects objects) {
        String name = resource.getMetadata().getName();
        FormingRecord formed = objects.formed()
                .filter(map -> map.hasOwnerReferenceFor(resource))
                .map(map -> ObjectViews.forming(map.getData()))
                .orElse(null);
        Memory memory = memory(resource, objects);
        StatefulSet set = objects.set().orElse(null);
        Map<Integer, PersistentVolumeClaim> claims = claims(name, objects.claims());
        Map<Integer, Pod> pods = byOrdinal(name, objects.pods());
        addNewClaims(name, claims, pods.keySet(), objects);
        LostNodes.Found nodes =
                lostNodes.find(resource.getSpec().replacement(), claims, pods, objects, clock.instant());
        Map<Integer, NodeAddress> hosts = hosts(pods, trust);
        Optional<Cluster> report = confirmed(name, hosts, resource.getStatus());
        Map<Integer, AdminWire.Status> statuses = statuses(hosts);
        List<ClaimView> claimViews = claimViews(resource, intent, claims, nodes, statuses, objects);
        ClusterObservation observation = new ClusterObservation(
                intent,
                formed,
                restoreJob(resource, formed, objects),
                memory.orOfClaims(intent, formed, claimViews),
                set == null
                        ? null
                        : setView(
                                resource,
                                set,
                                creation.missing(set, pods.keySet(), readyTimeout(resource), objects, clock.instant())),
                claimViews,
                podViews(resource, set, pods, statuses, nodes),
                report.map(found -> NodeViews.membership(name, found)).orElse(null),
                List.of());
        return new Observed(
                observation.withForeignClaims(foreignClaims(name, observation, objects)),
                set,
                statuses,
                hosts,
                report.map(found -> NodeViews.withoutSpace(name, found)).orElse(List.of()));
    }

    /** Asks how far the move from an etcd is now. */
    public Optional<FollowProgress> followProgress(Observed seen) {
        return seen.readyMember().flatMap(admin::follow);
    }

    /** Whether each of these nodes answers, and serves clients. */
    boolean areReady(List<NodeAddress> nodes) {
        return admin.statuses(nodes).values().stream()
                        .filter(AdminWire.Status::ready)
                        .count()
                == nodes.size();
    }

    /**
     * Pods use claims by name, even without the label of the cluster. The selector does not find such claims. So this reads
     * them by name if no claim of the cluster has the name.
     */
    private static List<Integer> foreignClaims(String name, ClusterObservation seen, ClusterObjects objects) {
        return seen.ordinalsWithoutClaim().stream()
                .filter(ordinal -> objects.claim(ordinal)
                        .filter(claim -> !ObjectViews.isOf(name, claim))
                        .isPresent())
                .toList();
    }

    /** Reads the job only until the cluster has run. Afterwards, the job has no meaning. */
    private static @Nullable RestoreJob restoreJob(
            PaxosKVCluster resource, @Nullable FormingRecord formed, ClusterObjects objects) {
        PaxosKVClusterStatus status = resource.getStatus();
        boolean seen = status != null && status.clusterId() != null;
        return formed instanceof RestoreRecord recorded && !seen
                ? objects.job(Names.restore(resource.getMetadata().getName()))
                        .map(job -> ObjectViews.restore(resource, job, objects.progressOf(job), recorded.clusterId()))
                        .orElse(null)
                : null;
    }

    private static Memory memory(PaxosKVCluster resource, ClusterObjects objects) {
        PaxosKVClusterStatus status = resource.getStatus();
        return status == null
                ? Memory.NONE
                : ObjectViews.memory(resource.getMetadata().getName(), status, objects);
    }

    private static Map<Integer, PersistentVolumeClaim> claims(String cluster, List<PersistentVolumeClaim> claims) {
        Map<Integer, PersistentVolumeClaim> byOrdinal = new TreeMap<>();
        for (PersistentVolumeClaim claim : claims) {
            int ordinal = Names.ordinalOfClaim(cluster, claim.getMetadata().getName());
            if (ordinal >= 0) {
                byOrdinal.put(ordinal, claim);
            }
        }
        return byOrdinal;
    }

    /** A claim and its pod may have been created between the two lists. Such a pod has not lost its volume. */
    private static void addNewClaims(
            String cluster, Map<Integer, PersistentVolumeClaim> claims, Set<Integer> pods, ClusterObjects objects) {
        for (int ordinal : pods) {
            claims.computeIfAbsent(
                    ordinal,
                    _ -> objects.claim(ordinal)
                            .filter(claim -> ObjectViews.isOf(cluster, claim))
                            .orElse(null));
        }
    }

    private static Map<Integer, Pod> byOrdinal(String cluster, List<Pod> pods) {
        Map<Integer, Pod> byOrdinal = new HashMap<>();
        for (Pod pod : pods) {
            int ordinal = Names.ordinalOfPod(cluster, pod.getMetadata().getName());
            if (ordinal >= 0) {
                byOrdinal.put(ordinal, pod);
            }
        }
        return byOrdinal;
    }

    private static Map<Integer, NodeAddress> hosts(Map<Integer, Pod> pods, @Nullable ClusterTrust trust) {
        Map<Integer, NodeAddress> hosts = new HashMap<>();
        pods.forEach((ordinal, pod) -> {
            String address = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
            if (address != null && !address.isEmpty() && !ObjectViews.hasEnded(pod)) {
                boolean secured = tls(pod.getMetadata()) != TlsStage.OFF;
                hosts.put(ordinal, new NodeAddress(address, secured ? trust : null));
            }
        });
        return hosts;
    }

    /** Prefers the answer of the leader, because only the leader knows the progress of the members. */
    private Optional<Cluster> confirmed(
            String name, Map<Integer, NodeAddress> hosts, @Nullable PaxosKVClusterStatus status) {
        SequencedSet<Integer> order = new LinkedHashSet<>();
        if (status != null && status.leader() != null) {
            order.add(Names.ordinalOfPod(name, status.leader()));
        }
        order.addAll(hosts.keySet().stream().sorted().toList());
        order.retainAll(hosts.keySet());
        for (int ordinal : order) {
            Optional<Cluster> answer = Optional.ofNullable(hosts.get(ordinal)).flatMap(admin::confirmed);
            if (answer.isPresent()) {
                return Optional.of(fromLeader(name, hosts, answer.get()));
            }
        }
        return Optional.empty();
    }

    private Cluster fromLeader(String name, Map<Integer, NodeAddress> hosts, Cluster answer) {
        Cluster.Leader leader = answer.leader();
        NodeAddress host = leader == null ? null : hosts.get(Names.ordinalOfPod(name, leader.name()));
        return NodeViews.isFromLeader(answer) || host == null
                ? answer
                : admin.confirmed(host).orElse(answer);
    }

    private Map<Integer, AdminWire.Status> statuses(Map<Integer, NodeAddress> hosts) {
        Map<NodeAddress, AdminWire.Status> byHost =
                admin.statuses(hosts.values().stream().distinct().toList());
        Map<Integer, AdminWire.Status> statuses = new HashMap<>();
        hosts.forEach((ordinal, host) -> {
            AdminWire.Status status = byHost.get(host);
            if (status != null) {
                statuses.put(ordinal, status);
            }
        });
        return statuses;
    }

    private static SetView setView(PaxosKVCluster resource, StatefulSet set, @Nullable MissingPods missing) {
        int replicas = Objects.requireNonNullElse(set.getSpec().getReplicas(), 1);
        int first = ObjectViews.firstOrdinal(set);
        return new SetView(
                set.getMetadata().getUid(),
                set.getMetadata().getResourceVersion(),
                replicas == 0 ? 0 : first,
                replicas == 0 ? 0 : first + replicas,
                ObjectViews.isObserved(set),
                ObjectViews.storage(set),
                ObjectViews.storageClass(resource, set),
                tls(set.getSpec().getTemplate().getMetadata()),
                missing);
    }

    private static List<ClaimView> claimViews(
            PaxosKVCluster resource,
            Intent intent,
            Map<Integer, PersistentVolumeClaim> claims,
            LostNodes.Found nodes,
            Map<Integer, AdminWire.Status> statuses,
            ClusterObjects objects) {
        return claims.entrySet().stream()
                .map(claim -> ObjectViews.claim(
                        resource,
                        claim.getValue(),
                        claim.getKey(),
                        nodes.lost().contains(claim.getKey()),
                        ObjectViews.storageClass(claim.getValue()).isOutdated(intent.storageClass())
                                && objects.isVolumeRetained(claim.getValue()),
                        statuses.get(claim.getKey())))
                .toList();
    }

    private List<PodView> podViews(
            PaxosKVCluster resource,
            @Nullable StatefulSet set,
            Map<Integer, Pod> pods,
            Map<Integer, AdminWire.Status> statuses,
            LostNodes.Found nodes) {
        String name = resource.getMetadata().getName();
        Duration readyTimeout = readyTimeout(resource);
        Instant now = clock.instant();
        List<PodView> views = new ArrayList<>();
        pods.forEach((ordinal, pod) -> {
            AdminWire.Status status = statuses.get(ordinal);
            boolean silent = ObjectViews.isSilent(pod, now);
            views.add(new PodView(
                    ordinal,
                    pod.getMetadata().getUid(),
                    ObjectViews.isReady(pod),
                    ObjectViews.isNotReadyFor(pod, STUCK, now),
                    ObjectViews.isNotReadyFor(pod, readyTimeout, now),
                    set != null && ObjectViews.isOutdated(pod, set),
                    pod.getMetadata().getDeletionTimestamp() != null,
                    silent,
                    tls(pod.getMetadata()),
                    trouble(pod, silent, nodes.problems().get(ordinal)),
                    status == null ? null : NodeViews.report(name, status)));
        });
        views.sort(Comparator.comparingInt(PodView::ordinal));
        return views;
    }

    private static @Nullable String trouble(Pod pod, boolean silent, @Nullable String nodeProblem) {
        String text = Stream.of(Optional.ofNullable(PodTrouble.of(pod, silent)), Optional.ofNullable(nodeProblem))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        return text.isEmpty() ? null : text;
    }

    private static TlsStage tls(ObjectMeta metadata) {
        return TlsStage.of(Names.tls(metadata));
    }

    /** How long a member may take to become ready. */
    public static Duration readyTimeout(PaxosKVCluster resource) {
        UpdateStrategySpec strategy = resource.getSpec().updateStrategy();
        return strategy == null || strategy.readyTimeout() == null
                ? READY_TIMEOUT
                : Durations.parse(strategy.readyTimeout());
    }
}
