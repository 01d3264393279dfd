package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.SimKube.Claim;
import dev.paxoskv.operator.plan.SimKube.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Simulates the actions of users and other controllers, and failures of machines. */
final class SimFaults {

    /** Covers all possible pods, and some more ordinals. */
    private static final int FOREIGN_ORDINALS = 7;

    private final SimWorld world;

    SimFaults(SimWorld world) {
        this.world = world;
    }

    /** Injects a minor fault while the operator observes the cluster. */
    void injectMinor() {
        switch (world.random.nextInt(4)) {
            case 0 -> killPod();
            case 1 -> unreachable();
            case 2 -> changeLeader();
            default -> scaleManually();
        }
    }

    /** Injects a random fault or change of the spec. */
    void inject() {
        switch (world.random.nextInt(32)) {
            case 0, 1, 2 -> scale();
            case 3, 4 -> edit();
            case 5 -> grow();
            case 6 -> policy();
            case 7 -> hibernate();
            case 8, 9 -> killPod();
            case 10 -> drain();
            case 11, 12 -> loseVolume();
            case 13 -> loseNode();
            case 14, 15 -> scaleManually();
            case 16 -> deleteSet();
            case 17 -> unreachable();
            case 18 -> changeLeader();
            case 19 -> world.restore.deleteJob();
            case 22 -> isolateOperator();
            case 23 -> powerOff();
            case 24 -> removePodsOfStoppedNodes();
            case 25 -> world.requestRecovery(world.random.nextInt(4) - 1, world.random.nextBoolean());
            case 26, 27 -> changeTls();
            case 20, 21 -> foreignClaim(world.random.nextInt(FOREIGN_ORDINALS));
            case 28 -> reject();
            case 30, 31 -> changeClass();
            default -> world.paused = world.chance(20);
        }
    }

    private void scale() {
        world.generation++;
        world.replicas = 1 + 2 * world.random.nextInt(3);
        world.note("spec.replicas = " + world.replicas);
    }

    private void edit() {
        world.generation++;
        world.revision++;
        world.kube.badRevision = world.chance(30) ? world.revision : -1;
        world.note("template " + world.revision + (world.kube.badRevision < 0 ? "" : ", which does not start"));
    }

    private void reject() {
        world.frozen = world.chance(50);
        world.note("the spec is " + (world.frozen ? "invalid" : "valid"));
    }

    private void changeTls() {
        world.generation++;
        world.tls = world.anyTls();
        world.note("tls " + world.tls);
    }

    private void grow() {
        world.generation++;
        world.storage++;
        if (world.storage % 2 == 0) {
            world.note("the volumes are full");
            world.kube.claims.values().stream()
                    .filter(claim -> claim.memberId != null && !claim.deleting)
                    .forEach(claim -> claim.needed = world.storage);
        }
        world.note("storage " + world.storage);
    }

    private void changeClass() {
        world.generation++;
        world.storageClass = pick(List.of(ClaimClass.DEFAULT, SimKube.DEFAULT_CLASS, "fast", SimKube.MISSING_CLASS))
                .orElseThrow();
        world.note("storage class " + world.storageClass);
    }

    private void policy() {
        world.generation++;
        world.deleteClaims = world.random.nextBoolean();
        world.auto = world.random.nextBoolean();
        world.note("delete claims " + world.deleteClaims + ", auto replacement " + world.auto);
    }

    /** Creates a claim with the name of a member's claim, unless a running restore uses this name. */
    void foreignClaim(int ordinal) {
        boolean taken = world.kube.claims.containsKey(ordinal) || (ordinal == 0 && world.restore.view() != null);
        if (!taken) {
            Claim claim = new Claim(ordinal, world.kube.newUid(), world.kube.newDisk(), world.storage);
            claim.foreign = true;
            world.kube.claims.put(ordinal, claim);
            world.note("a user creates a claim with the name of " + ordinal);
        }
    }

    /** Deletes the foreign claims and their pods, as the operator asks users to do. Returns false if there are none. */
    boolean deleteForeignClaims() {
        List<Claim> foreign = world.kube.claims.values().stream()
                .filter(claim -> claim.foreign && !claim.deleting)
                .toList();
        List<Pod> users = world.kube.pods.values().stream()
                .filter(pod -> pod.claim.foreign && !pod.isDeleting())
                .toList();
        foreign.forEach(claim -> {
            world.note("a user deletes the foreign claim " + claim.ordinal);
            world.kube.deleteClaim(claim);
        });
        users.forEach(world.kube::deletePod);
        return !foreign.isEmpty() || !users.isEmpty();
    }

    private void hibernate() {
        world.generation++;
        world.hibernate = !world.hibernate && world.chance(50);
        world.note("hibernate " + world.hibernate);
    }

    private void killPod() {
        pick(world.kube.pods.values()).ifPresent(pod -> {
            world.note("pod " + pod.ordinal + " is deleted");
            world.kube.deletePod(pod);
        });
    }

    private void drain() {
        pick(world.kube.pods.values()).ifPresent(pod -> {
            world.note("node of pod " + pod.ordinal + " is drained");
            world.kube.pods.put(
                    pod.ordinal, new Pod(pod.ordinal, world.kube.newUid(), pod.revision, pod.tls, pod.claim, 12));
        });
    }

    private void unreachable() {
        pick(world.kube.pods.values()).ifPresent(pod -> {
            world.note("pod " + pod.ordinal + " is temporarily unreachable");
            pod.ticksUnreachable = 1 + world.random.nextInt(6);
        });
    }

    /** Isolates only the operator from the members. */
    private void isolateOperator() {
        world.operatorIsolatedTicks = 1 + world.random.nextInt(40);
        world.note("the operator temporarily reaches no member");
    }

    private void powerOff() {
        pick(world.kube.pods.values()).ifPresent(pod -> {
            world.note("the node of pod " + pod.ordinal + " is off");
            pod.off = true;
        });
    }

    /** Removes the pods of stopped nodes, as the operator asks users to do. Returns false if there are none. */
    boolean removePodsOfStoppedNodes() {
        boolean removed = world.kube.pods.values().removeIf(pod -> pod.off);
        if (removed) {
            world.note("a user removes the pods of stopped nodes");
        }
        return removed;
    }

    private void scaleManually() {
        SimKube.Set set = world.kube.set;
        if (set != null) {
            set.replicas = world.random.nextInt(7);
            set.version++;
            world.note("kubectl scale sts --replicas=" + set.replicas);
        }
    }

    private void deleteSet() {
        boolean cascade = world.random.nextBoolean();
        world.note("the StatefulSet is deleted" + (cascade ? " with its pods" : ""));
        world.kube.set = null;
        if (cascade) {
            world.kube.pods.values().forEach(world.kube::deletePod);
        }
    }

    private void changeLeader() {
        SimPaxos cluster = world.current();
        if (cluster != null) {
            pick(cluster.members.keySet()).ifPresent(cluster::transfer);
        }
    }

    private void loseVolume() {
        pick(world.kube.claims.values()).filter(this::isLossTolerable).ifPresent(claim -> {
            switch (world.random.nextInt(3)) {
                case 0 -> {
                    world.note("a user deletes claim " + claim.ordinal);
                    world.kube.deleteClaim(claim);
                }
                case 1 -> {
                    world.note("a user deletes claim " + claim.ordinal + " and its finalizer");
                    world.kube.deleteProtectedClaim(claim);
                }
                default -> {
                    world.note("the volume of claim " + claim.ordinal + " is lost");
                    replaceByEmptyVolume(claim);
                }
            }
        });
    }

    /** Replaces the disk of a claim with an empty one. The operator cannot see this in the claim. */
    private void replaceByEmptyVolume(Claim claim) {
        Claim empty = new Claim(claim.ordinal, claim.uid, world.kube.newDisk(), claim.requested);
        empty.version = claim.version;
        empty.owned = claim.owned;
        empty.storageClass = claim.storageClass;
        empty.deleting = claim.deleting;
        empty.foreign = claim.foreign;
        empty.memberId = claim.memberId;
        empty.podUid = claim.podUid;
        empty.origin = claim.origin;
        empty.clusterId = claim.clusterId;
        empty.restoration = claim.restoration;
        world.kube.claims.put(claim.ordinal, empty);
        Pod pod = world.kube.pods.get(claim.ordinal);
        if (pod != null) {
            world.kube.pods.put(
                    claim.ordinal, new Pod(pod.ordinal, world.kube.newUid(), pod.revision, pod.tls, empty, 3));
        }
    }

    private void loseNode() {
        pick(world.kube.claims.values()).filter(this::isLossTolerable).ifPresent(claim -> {
            world.note("the node of claim " + claim.ordinal + " is permanently lost");
            claim.nodeGone = true;
            claim.version++;
        });
    }

    /** Whether a majority of the disks remains after this loss. Rarely allows the loss of the majority, and records it. */
    private boolean isLossTolerable(Claim claim) {
        SimPaxos cluster = world.current();
        if (cluster == null) {
            // The bootstrap record names a disk. Without this disk, the operator can never create the cluster.
            return world.forming == null || (world.restores && world.chance(10));
        }
        long intact = cluster.members.values().stream()
                .filter(member -> member.voter && member.disk != claim.disk && isIntact(member))
                .count();
        boolean tolerable = intact > cluster.voters() / 2;
        if (!tolerable && world.chance(4)) {
            world.quorumLost = true;
            world.note("most disks are lost");
            return true;
        }
        return tolerable;
    }

    boolean isIntact(SimPaxos.Member member) {
        return world.kube.claims.values().stream()
                .anyMatch(claim -> claim.disk == member.disk && !claim.deleting && !claim.nodeGone);
    }

    /** Ends all faults, and makes the spec valid. */
    void endFaults() {
        world.note("the faults end");
        world.generation++;
        world.paused = false;
        world.hibernate = false;
        world.frozen = false;
        world.auto = true;
        if (world.storageClass.equals(SimKube.MISSING_CLASS)) {
            world.storageClass = "fast";
        }
        world.operatorIsolatedTicks = 0;
        if (world.kube.badRevision == world.revision) {
            edit();
            world.kube.badRevision = -1;
        }
        world.kube.pods.values().forEach(pod -> pod.ticksUnreachable = 0);
    }

    private <T> Optional<T> pick(Collection<T> from) {
        List<T> all = new ArrayList<>(from);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(world.random.nextInt(all.size())));
    }
}
