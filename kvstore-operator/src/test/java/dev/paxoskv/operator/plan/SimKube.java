package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.ClaimView.Restoration;
import dev.paxoskv.operator.plan.SimPaxos.Disk;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the StatefulSet controller of Kubernetes. It starts pods in parallel, updates a pod only after its deletion, and
 * creates missing claims with empty volumes. Deleted claims exist until no pod uses them.
 */
final class SimKube {

    /** A size that the storage cannot provide. */
    static final long TOO_LARGE = 1_000_000;

    static final String DEFAULT_CLASS = "standard";

    /** A storage class that provides no volumes. */
    static final String MISSING_CLASS = "missing";

    /** A StatefulSet. */
    static final class Set {
        final String uid;
        int version;
        int first;
        /** One more than the highest ordinal. */
        int replicas;

        int revision;
        int generation;
        long storage;
        String storageClass = ClaimClass.DEFAULT;
        TlsStage tls;

        Set(String uid, int replicas, int revision, long storage, TlsStage tls) {
            this.tls = tls;
            this.uid = uid;
            this.replicas = replicas;
            this.revision = revision;
            this.storage = storage;
        }
    }

    /** A claim with the disk that is bound to it. */
    static final class Claim {
        final int ordinal;
        final String uid;
        final Disk disk;
        int version;
        long requested;

        /** The size of the volume; 0 if the storage has provided none. */
        long capacity;

        /** The node runs only on a volume of this size. */
        long needed;

        boolean ownRequest;

        @Nullable Exclusion exclusion;

        ClaimClass storageClass = new ClaimClass(DEFAULT_CLASS, null);
        ClaimView.Origin origin = ClaimView.Origin.UNRECORDED;

        @Nullable String clusterId;

        boolean deleting;
        boolean owned;
        boolean nodeGone;
        /** Whether the claim has the right name, but no label, because another owner created it. */
        boolean foreign;

        @Nullable String memberId;

        @Nullable String podUid;

        Restoration restoration = Restoration.NONE;

        Claim(int ordinal, String uid, Disk disk, long requested) {
            this.ordinal = ordinal;
            this.uid = uid;
            this.disk = disk;
            this.requested = requested;
            provide();
        }

        /** Sets the class of a new claim. */
        void request(String name) {
            storageClass = new ClaimClass(name.equals(ClaimClass.DEFAULT) ? DEFAULT_CLASS : name, name);
            capacity = name.equals(MISSING_CLASS) ? 0 : capacity;
        }

        void provide() {
            capacity = requested < TOO_LARGE ? Math.max(capacity, requested) : capacity;
        }

        ClaimSize size() {
            boolean fails = capacity > 0 && capacity < requested;
            return new ClaimSize(
                    requested,
                    capacity,
                    capacity == 0,
                    ownRequest,
                    fails ? new ClaimSize.Resize(true, "too large") : null);
        }
    }

    /** A pod. */
    static final class Pod {
        final int ordinal;
        final String uid;
        final int revision;
        final TlsStage tls;
        final Claim claim;
        int ticksToStart;
        int ticksToStop = -1;
        int ticksUnreachable;
        int age;
        /** Whether its node is powered off. Kubernetes cannot distinguish this from a network partition. */
        boolean off;
        /** The readiness that its node last reported. */
        boolean ready;

        /** Whether Kubernetes reports it as not ready, even if its member works. */
        boolean probeFails;

        Pod(int ordinal, String uid, int revision, TlsStage tls, Claim claim, int ticksToStart) {
            this.tls = tls;
            this.ordinal = ordinal;
            this.uid = uid;
            this.revision = revision;
            this.claim = claim;
            this.ticksToStart = ticksToStart;
        }

        boolean isDeleting() {
            return ticksToStop >= 0;
        }
    }

    private final Random random;
    final Map<Integer, Pod> pods = new TreeMap<>();
    final Map<Integer, Claim> claims = new TreeMap<>();

    @Nullable Set set;
    /** Pods of this revision do not start. */
    int badRevision = -1;

    private int uids;
    private int disks;

    SimKube(Random random) {
        this.random = random;
    }

    String newUid() {
        return "uid-" + ++uids;
    }

    /** The first resource version of a new object. Versions are unique, even among objects with the same name. */
    int firstVersion() {
        return ++uids * 10_000;
    }

    Disk newDisk() {
        return new Disk(String.format("%016x", ++disks));
    }

    boolean isRunning(Pod pod) {
        return pod.ticksToStart == 0
                && !pod.isDeleting()
                && !pod.off
                && pod.ticksUnreachable == 0
                && !pod.claim.nodeGone
                && pod.claim.capacity >= Math.max(1, pod.claim.needed)
                && pod.revision != badRevision;
    }

    void deletePod(Pod pod) {
        if (!pod.isDeleting()) {
            pod.ticksToStop = random.nextInt(3);
        }
    }

    void deleteClaim(Claim claim) {
        claim.deleting = true;
        claim.needed = 0;
        claim.version++;
    }

    /** Deletes a claim immediately. Its running pod keeps the volume. */
    void deleteProtectedClaim(Claim claim) {
        claims.remove(claim.ordinal, claim);
        claim.needed = 0;
    }

    /** Simulates one step: starts and stops pods, deletes claims, and runs the StatefulSet controller. */
    void tick() {
        pods.values().removeIf(pod -> pod.ticksToStop == 0 && !pod.off);
        for (Pod pod : pods.values()) {
            pod.age++;
            pod.ticksToStart = Math.max(0, pod.ticksToStart - 1);
            pod.ticksUnreachable = Math.max(0, pod.ticksUnreachable - 1);
            pod.ticksToStop = pod.ticksToStop > 0 ? pod.ticksToStop - 1 : pod.ticksToStop;
        }
        // A pod without a volume is not scheduled, so it does not hold its claim.
        pods.values().removeIf(pod -> pod.claim.deleting && pod.claim.capacity == 0);
        claims.values().removeIf(claim -> claim.deleting && !isUsed(claim));
        Set now = set;
        if (now != null) {
            control(now);
        }
    }

    /** Whether the node no longer reports the status of the pod, which may still run. */
    boolean isSilent(Pod pod) {
        return (pod.off || pod.ticksUnreachable > 0) && (pod.ready || pod.isDeleting());
    }

    boolean isUsed(Claim claim) {
        return pods.values().stream().anyMatch(pod -> pod.claim == claim);
    }

    private void control(Set now) {
        for (int ordinal = now.first; ordinal < now.replicas; ordinal++) {
            Claim claim = claims.get(ordinal);
            if (pods.containsKey(ordinal) || (claim != null && claim.deleting)) {
                continue;
            }
            if (claim == null) {
                claim = new Claim(ordinal, newUid(), newDisk(), now.storage);
                claim.request(now.storageClass);
                claims.put(ordinal, claim);
            }
            pods.put(ordinal, new Pod(ordinal, newUid(), now.revision, now.tls, claim, random.nextInt(4)));
        }
        pods.values().stream()
                .filter(pod -> pod.ordinal >= now.replicas || pod.ordinal < now.first)
                .forEach(this::deletePod);
    }
}
