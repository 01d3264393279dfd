package dev.paxoskv.operator.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of one cluster.
 *
 * <p>The operator reads the Kubernetes objects, then the configuration, and last the reports of the nodes. So the membership
 * is never newer than the reports. A node that does not know the member id that the configuration has for its pod has
 * lost its disk. In another order, it might just have received this id.
 *
 * @param intent the desired state
 * @param forming the record of how the cluster is formed; null if there is none yet
 * @param restoreJob the job that restores a backup; null if there is none
 * @param memory the state from earlier reconciliations
 * @param set the StatefulSet; null if there is none
 * @param claims the volume claims, ordered by ordinal
 * @param pods the pods with the reports of their nodes, ordered by ordinal
 * @param membership the configuration that a quorum confirmed; null if no node could confirm one
 * @param foreignClaims the {@link #ordinalsWithoutClaim()} whose claim name another application uses, in order
 */
public record ClusterObservation(
        Intent intent,
        @Nullable FormingRecord forming,
        @Nullable RestoreJob restoreJob,
        Memory memory,
        @Nullable SetView set,
        List<ClaimView> claims,
        List<PodView> pods,
        @Nullable Membership membership,
        List<Integer> foreignClaims) {

    /** The maximum number of claims to read by name. No cluster has as many pods. */
    private static final int MAX_ORDINALS = 100;

    public ClusterObservation {
        claims = List.copyOf(claims);
        pods = List.copyOf(pods);
        foreignClaims = List.copyOf(foreignClaims);
    }

    /** Whether the cluster is a copy of one in another namespace: it has copied claims, and none of its own. */
    public boolean isCopy() {
        return claims.stream().anyMatch(ClaimView::isCopy)
                && claims.stream().noneMatch(claim -> claim.origin() == ClaimView.Origin.THIS_NAMESPACE);
    }

    /** Returns a copy with the given foreign claims. */
    public ClusterObservation withForeignClaims(List<Integer> found) {
        return new ClusterObservation(intent, forming, restoreJob, memory, set, claims, pods, membership, found);
    }

    /**
     * The ordinals of members whose claims were deleted, so their volumes are deleted with their pods. Without a quorum, the
     * members are unknown, and this returns the ordinals of pods with such claims.
     */
    public List<Integer> ordinalsOfDeletedClaims() {
        ClusterState now = new ClusterState(this);
        return pods.stream()
                .filter(pod -> membership == null
                        ? now.claim(pod.ordinal()).filter(ClaimView::deleting).isPresent()
                        : membership.at(pod.ordinal()).isPresent() && now.isClaimDeleted(pod))
                .map(PodView::ordinal)
                .toList();
    }

    /** The next voter that must move to another storage class. */
    public Optional<Membership.Member> nextToMigrate() {
        return membership == null
                ? Optional.empty()
                : StorageMigration.outdated(new ClusterState(this)).stream().findFirst();
    }

    /** The claims whose volumes must be retained before their voters move to another storage class. */
    public List<ClaimView> claimsToRetain() {
        return membership == null ? List.of() : StorageMigration.unretained(new ClusterState(this));
    }

    /** The ordinals that have a pod or may get one, but have no claim of this cluster. */
    public List<Integer> ordinalsWithoutClaim() {
        ClusterState now = new ClusterState(this);
        int top = IntStream.of(
                        intent.replicas() - 1,
                        now.topKnownMember(),
                        now.topClaim(),
                        membership == null ? -1 : membership.topOrdinal(),
                        pods.stream().mapToInt(PodView::ordinal).max().orElse(-1))
                .max()
                .orElse(-1);
        return IntStream.rangeClosed(0, top)
                .filter(ordinal -> now.claim(ordinal).isEmpty())
                .limit(MAX_ORDINALS)
                .boxed()
                .toList();
    }
}
