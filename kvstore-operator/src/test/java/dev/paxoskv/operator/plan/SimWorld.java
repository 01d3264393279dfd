package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Memory.RecoveryMemory;
import dev.paxoskv.operator.plan.SimKube.Claim;
import dev.paxoskv.operator.plan.SimKube.Pod;
import dev.paxoskv.operator.plan.SimPaxos.Disk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of the simulation for one PaxosKVCluster: its spec, its objects in Kubernetes, and the PaxosKV clusters that the
 * operator created for it.
 */
final class SimWorld {

    private static final int REQUEST_LIFETIME = 60;
    private static final List<TlsStage> TLS_STAGES = List.of(TlsStage.values());

    final Random random;
    final SimKube kube;
    final Map<String, SimPaxos> clusters = new TreeMap<>();
    final SimRestore restore = new SimRestore(this);
    final List<String> history = new ArrayList<>();

    // The spec and the annotations.
    int replicas = 3;
    int revision = 1;
    int generation = 1;
    long storage = 1;
    String storageClass = ClaimClass.DEFAULT;
    boolean rolls = true;
    TlsStage tls = TlsStage.OFF;
    boolean deleteClaims;
    boolean hibernate;
    /** Whether the spec is invalid. */
    boolean frozen;

    boolean paused;
    boolean auto;
    boolean restores;

    @Nullable String replace;

    /** Whether the reclaim policy of the volumes is Retain. */
    boolean volumesRetained = true;

    /** Whether the user has requested the deletion of the other volumes in the last stage of the recovery. */
    boolean survivorChecked;

    Intent.@Nullable Recovery recovery;
    private int recoveryAge;

    /** The rule for the TLS stage of the pod template. Tests replace it with a wrong one. */
    Function<ClusterObservation, TlsStage> tlsRule = TlsStage::next;

    // The state that the operator stores in Kubernetes.
    @Nullable FormingRecord forming;

    Memory memory = Memory.NONE;
    final SimRecovery recoveries = new SimRecovery(this);
    private int recoveryIds;
    /** The number of ticks during which operators reach no member. Clients still reach them. */
    int operatorIsolatedTicks;

    Setbacks setbacks = Setbacks.NONE;

    int formed;
    /** Whether faults destroyed a majority of the disks. */
    boolean quorumLost;

    SimWorld(long seed) {
        this.random = new Random(seed);
        this.kube = new SimKube(random);
    }

    void note(String text) {
        history.add(text);
    }

    @Nullable SimPaxos current() {
        SimPaxos newest = null;
        for (SimPaxos cluster : clusters.values()) {
            newest = newest == null || newest.id.compareTo(cluster.id) < 0 ? cluster : newest;
        }
        return newest;
    }

    /** The number of voters in the newest cluster, or 0 if there is no cluster. */
    long voters() {
        SimPaxos cluster = current();
        return cluster == null ? 0 : cluster.voters();
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    TlsStage anyTls() {
        return TLS_STAGES.get(random.nextInt(TLS_STAGES.size()));
    }

    /** Simulates one step of all components except the operator. */
    void tick() {
        kube.tick();
        for (SimPaxos cluster : clusters.values()) {
            cluster.running.clear();
            connected().map(pod -> pod.claim.disk).forEach(cluster.running::add);
            cluster.tick(chance(10));
        }
        kube.pods.values().stream().filter(kube::isRunning).forEach(pod -> pod.ready = takesPart(pod));
        recoveryAge++;
        operatorIsolatedTicks = Math.max(0, operatorIsolatedTicks - 1);
        recoveries.tick();
        restore.tick();
        checkThatOneClusterServes();
    }

    /** The pods that can connect to each other. Members without TLS cannot connect to those that require it. */
    private Stream<Pod> connected() {
        List<Pod> running = kube.pods.values().stream().filter(kube::isRunning).toList();
        long without = running.stream().filter(pod -> pod.tls == TlsStage.OFF).count();
        long requiring =
                running.stream().filter(pod -> pod.tls == TlsStage.REQUIRED).count();
        TlsStage cutOff = without > requiring ? TlsStage.REQUIRED : TlsStage.OFF;
        return running.stream().filter(pod -> without == 0 || requiring == 0 || pod.tls != cutOff);
    }

    /** Requests a recovery with the values from the status, as a user would. */
    void requestRecovery(int survivor, boolean deletesOthers) {
        String id = memory.clusterId();
        if (id != null) {
            recovery = new Intent.Recovery(survivor, id, memory.epoch(), false, deletesOthers);
            recoveryAge = 0;
            survivorChecked = memory.recovery() != null && memory.recovery().stage() == Memory.Stage.SERVING;
            // Claims that were created by hand do not name their cluster, so the recovery must record it.
            kube.claims.values().stream().skip(1).forEach(claim -> claim.clusterId = null);
            note("the user requests a recovery from " + survivor);
        }
    }

    /** Changes {@code deleteOtherVolumes} of the request. */
    void deleteOtherVolumes(boolean deletes) {
        Intent.Recovery asked = Objects.requireNonNull(recovery);
        recovery = new Intent.Recovery(asked.survivor(), asked.clusterId(), asked.epoch(), false, deletes);
        survivorChecked = deletes;
    }

    String newClusterId() {
        return String.format("cluster-b%03d", ++recoveryIds);
    }

    private void checkThatOneClusterServes() {
        long live = clusters.values().stream().filter(SimPaxos::isLive).count();
        if (live > 1) {
            throw new SimFailure("two clusters have a quorum at the same time");
        }
        if (formed > 1) {
            throw new SimFailure("the operator created two clusters");
        }
    }

    // The parts of an observation.

    Intent intent() {
        Intent.Recovery asked = recovery;
        return new Intent(
                "demo",
                replicas,
                paused,
                hibernate,
                frozen,
                deleteClaims,
                rolls,
                storage,
                storageClass,
                setbacks,
                restores,
                tls,
                replace,
                asked == null
                        ? null
                        : new Intent.Recovery(
                                asked.survivor(),
                                asked.clusterId(),
                                asked.epoch(),
                                recoveryAge > REQUEST_LIFETIME,
                                asked.deletesOtherVolumes()));
    }

    Memory seenMemory() {
        RecoveryMemory recorded = memory.recovery();
        return recorded == null || recorded.stage() == Memory.Stage.DONE
                ? memory
                : new Memory(
                        memory.clusterId(),
                        memory.epoch(),
                        memory.topOrdinal(),
                        new RecoveryMemory(
                                recorded.survivor(),
                                recorded.oldClusterId(),
                                recorded.newClusterId(),
                                recorded.stage(),
                                recoveries.view(recorded.newClusterId())));
    }

    @Nullable SetView setView() {
        SimKube.Set set = kube.set;
        return set == null
                ? null
                : new SetView(
                        set.uid,
                        Integer.toString(set.version),
                        set.first,
                        set.replicas,
                        true,
                        set.storage,
                        set.storageClass,
                        set.tls,
                        null);
    }

    List<ClaimView> claimViews() {
        return kube.claims.values().stream()
                .filter(claim -> !claim.foreign)
                .map(claim -> new ClaimView(
                        claim.ordinal,
                        claim.uid,
                        Integer.toString(claim.version),
                        claim.size(),
                        claim.storageClass,
                        claim.deleting,
                        claim.owned,
                        auto && claim.nodeGone,
                        volumesRetained,
                        claim.memberId,
                        claim.clusterId,
                        claim.podUid,
                        claim.restoration,
                        claim.origin,
                        claim.exclusion))
                .toList();
    }

    boolean isForeignClaim(int ordinal) {
        Claim claim = kube.claims.get(ordinal);
        return claim != null && claim.foreign;
    }

    List<PodView> podViews(boolean withReports) {
        return kube.pods.values().stream()
                .map(pod -> new PodView(
                        pod.ordinal,
                        pod.uid,
                        kube.isRunning(pod) && takesPart(pod) && !pod.probeFails,
                        pod.age > 10,
                        pod.age > 20,
                        isOutdated(pod),
                        pod.isDeleting(),
                        kube.isSilent(pod),
                        pod.tls,
                        null,
                        withReports ? report(pod) : null))
                .toList();
    }

    boolean isOutdated(Pod pod) {
        return pod.revision != revision || (kube.set != null && pod.tls != kube.set.tls);
    }

    boolean takesPart(Pod pod) {
        SimPaxos cluster = clusters.get(Objects.requireNonNullElse(pod.claim.disk.clusterId, ""));
        if (cluster == null || cluster.leader == null) {
            return false;
        }
        SimPaxos.Member member = cluster.members.get(pod.claim.disk.memberId);
        return member != null && cluster.runs(member);
    }

    @Nullable NodeReport report(Pod pod) {
        if (!kube.isRunning(pod) || operatorIsolatedTicks > 0) {
            return null;
        }
        Disk disk = pod.claim.disk;
        SimPaxos cluster = clusters.get(Objects.requireNonNullElse(disk.clusterId, ""));
        List<Integer> known = cluster == null || !cluster.members.containsKey(disk.memberId)
                ? List.of()
                : cluster.members.values().stream()
                        .map(member -> member.ordinal)
                        .toList();
        return new NodeReport(disk.memberId, disk.clusterId, takesPart(pod), disk.durable, known, null);
    }

    @Nullable Membership membershipView() {
        SimPaxos live = clusters.values().stream()
                .filter(cluster -> cluster.isLive() && cluster.leader != null)
                .findFirst()
                .orElse(null);
        if (live == null || operatorIsolatedTicks > 0) {
            return null;
        }
        List<Membership.Member> members = live.members.values().stream()
                .map(member -> new Membership.Member(
                        member.id, member.ordinal, member.voter, live.caughtUp(member), member.id.equals(live.leader)))
                .toList();
        return new Membership(live.id, live.epoch, live.isSettled(), members, live.removed);
    }
}
