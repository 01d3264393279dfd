package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.DeleteClaim;
import dev.paxoskv.operator.plan.Action.GrowClaim;
import dev.paxoskv.operator.plan.Action.RecordClaimClass;
import dev.paxoskv.operator.plan.Action.RecreateSet;
import dev.paxoskv.operator.plan.Action.SetClaimOwner;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.ClaimView.Restoration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules for the size and the owners of volume claims. */
final class Storage {

    private Storage() {}

    /**
     * The changes that wait for nothing. A full volume may be why there is no quorum, or why a restore or a recovery fails.
     * And a user may choose the policy Retain in order to delete a resource that does not work.
     */
    static Optional<Action> urgent(ClusterState now) {
        return ownerChange(
                        now,
                        now.claims().stream()
                                .filter(claim -> claim.owned() && claim.restoration() != Restoration.PREPARED))
                .or(() -> resize(now));
    }

    private static Optional<Action> resize(ClusterState now) {
        if (now.intent().frozen() || Restoring.hasNotBegun(now)) {
            return Optional.empty();
        }
        long wanted = now.intent().storageBytes();
        return Stream.concat(
                        tooSmall(now),
                        needed(now)
                                .filter(claim -> claim.size().request(wanted)
                                        != claim.size().requestedBytes()))
                .filter(claim -> !now.intent().setbacks().growth().containsKey(claim.ordinal()))
                .findFirst()
                .map(claim ->
                        new GrowClaim(claim.ordinal(), claim.uid(), claim.size().request(wanted)));
    }

    private static Stream<ClaimView> tooSmall(ClusterState now) {
        return needed(now)
                .filter(claim -> claim.size().requestedBytes() < now.intent().storageBytes());
    }

    /** The claims of members and of future members. Kubernetes resizes only those that have a volume. */
    private static Stream<ClaimView> needed(ClusterState now) {
        int count = Math.max(now.intent().replicas(), now.topKnownMember() + 1);
        return now.claims().stream()
                .filter(claim ->
                        claim.ordinal() < count || now.pod(claim.ordinal()).isPresent())
                .filter(claim -> !claim.deleting() && !claim.size().blank());
    }

    /**
     * Gives new claims the size of the spec, even if the existing ones cannot have it. That size cannot change in a
     * StatefulSet or in a claim without a volume, so both are created again. The pods stay.
     */
    static Optional<Action> newClaims(ClusterState now) {
        long wanted = now.intent().storageBytes();
        if (now.existingSet().storageBytes() != wanted) {
            return Optional.of(recreateSet(now));
        }
        return unprovided(now)
                .map(claim -> new DeleteClaim(
                        claim.ordinal(),
                        claim.uid(),
                        claim.version(),
                        "it has another size or class, and never got a volume"));
    }

    /** For claims without a record, only the StatefulSet shows which class the spec had. So that is saved first. */
    static Action recreateSet(ClusterState now) {
        SetView set = now.existingSet();
        return now.claims().stream()
                .filter(claim -> claim.storageClass().requested() == null && !claim.deleting())
                .findFirst()
                .<Action>map(claim ->
                        new RecordClaimClass(claim.ordinal(), claim.uid(), claim.version(), set.storageClass()))
                .orElse(new RecreateSet(set.uid()));
    }

    /** A wrong size or class may be why the first member has no volume. */
    static Optional<Action> newClaimsWithoutQuorum(ClusterState now) {
        return StorageMigration.template(now)
                .or(() -> unprovided(now).filter(_ -> !now.intent().frozen()).flatMap(_ -> newClaims(now)));
    }

    private static Optional<ClaimView> unprovided(ClusterState now) {
        return now.claims().stream()
                .filter(claim -> claim.size().blank() && claim.memberId() == null && !claim.deleting())
                .filter(claim -> claim.size().requestedBytes() != now.intent().storageBytes()
                        || claim.storageClass().isSuperseded(now.intent().storageClass()))
                .filter(claim -> now.pod(claim.ordinal()).filter(PodView::stuck).isPresent())
                .findFirst();
    }

    /** Reports that the volumes are too small. The operator tries again later. */
    static Optional<Action> rejectedGrowth(ClusterState now) {
        return tooSmall(now)
                .flatMap(claim ->
                        Stream.ofNullable(now.intent().setbacks().growth().get(claim.ordinal())))
                .findFirst()
                .map(rejection -> new Wait(Why.STORAGE_REJECTED, rejection));
    }

    /** Waits for the storage, which grows a volume some time after its claim. */
    static Optional<Action> pendingGrowth(ClusterState now) {
        return needed(now)
                .map(ClaimView::size)
                .filter(size -> size.capacityBytes() < now.intent().storageBytes())
                .map(ClaimSize::resize)
                .filter(Objects::nonNull)
                .findFirst()
                .map(resize -> new Wait(resize.failed() ? Why.STORAGE_REJECTED : Why.RESIZING, resize.text()));
    }

    static Optional<Action> claimOwners(ClusterState now) {
        return ownerChange(now, now.claims().stream());
    }

    private static Optional<Action> ownerChange(ClusterState now, Stream<ClaimView> claims) {
        boolean owned = now.intent().deleteClaims();
        return claims.filter(claim -> claim.owned() != owned && !claim.deleting())
                .findFirst()
                .map(claim -> new SetClaimOwner(claim.ordinal(), claim.uid(), claim.version(), owned));
    }
}
