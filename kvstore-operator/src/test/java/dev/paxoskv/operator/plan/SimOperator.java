package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.AddLearner;
import dev.paxoskv.operator.plan.Action.AdvanceRecovery;
import dev.paxoskv.operator.plan.Action.Bootstrap;
import dev.paxoskv.operator.plan.Action.ClearRecovery;
import dev.paxoskv.operator.plan.Action.CreateClaim;
import dev.paxoskv.operator.plan.Action.CreateSet;
import dev.paxoskv.operator.plan.Action.DeleteClaim;
import dev.paxoskv.operator.plan.Action.DeleteRecoveryJobs;
import dev.paxoskv.operator.plan.Action.FinishRestore;
import dev.paxoskv.operator.plan.Action.GrowClaim;
import dev.paxoskv.operator.plan.Action.Idle;
import dev.paxoskv.operator.plan.Action.MarkClaim;
import dev.paxoskv.operator.plan.Action.PrepareRestore;
import dev.paxoskv.operator.plan.Action.Promote;
import dev.paxoskv.operator.plan.Action.ReadVolume;
import dev.paxoskv.operator.plan.Action.RecordBootstrap;
import dev.paxoskv.operator.plan.Action.RecordRecovery;
import dev.paxoskv.operator.plan.Action.RecordRestore;
import dev.paxoskv.operator.plan.Action.RecreateSet;
import dev.paxoskv.operator.plan.Action.Remove;
import dev.paxoskv.operator.plan.Action.RestartPod;
import dev.paxoskv.operator.plan.Action.RunRecovery;
import dev.paxoskv.operator.plan.Action.SetClaimOwner;
import dev.paxoskv.operator.plan.Action.SetReplicas;
import dev.paxoskv.operator.plan.Action.StartRestore;
import dev.paxoskv.operator.plan.Action.StartSurvivor;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.TransferLeader;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.ClaimView.Restoration;
import dev.paxoskv.operator.plan.Membership.Member;
import dev.paxoskv.operator.plan.Memory.RecoveryMemory;
import dev.paxoskv.operator.plan.SimKube.Claim;
import dev.paxoskv.operator.plan.SimKube.Pod;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an operator. It decides from its cache, which may be outdated. Before a change, it reads the current state and
 * decides again. Faults can happen between the reads. Changes have the same preconditions as in the real operator. Throws
 * {@link SimFailure} if the operator itself violates a guarantee.
 */
final class SimOperator {
    private static final int TIMEOUT_TICKS = 300;

    private final SimWorld world;
    private final Planner planner;
    private @Nullable ClusterObservation cached;

    SimOperator(SimWorld world, Planner planner) {
        this.world = world;
        this.planner = planner;
    }

    /**
     * The decision of a reconciliation, for execution now or later.
     *
     * @param undisturbed whether no fault happened during the decision, so that the operator causes the consequences
     */
    record Decision(Action action, ClusterObservation seen, boolean undisturbed) {}

    /** Runs one reconciliation. The operator may crash before it writes the status. */
    Decision reconcile(int interruptions, boolean diesBeforeStatus) {
        Decision decision = decide(interruptions);
        if (applyTls(decision.seen())) {
            return decision;
        }
        if (decision.action().mutates()) {
            perform(decision);
        }
        if (!diesBeforeStatus) {
            writeStatus(decision.seen());
        }
        return decision;
    }

    /** Applies the next stage of TLS to the pod template, if the StatefulSet has not changed since the observation. */
    private boolean applyTls(ClusterObservation seen) {
        SimKube.Set set = world.kube.set;
        SetView view = seen.set();
        TlsStage next = world.tlsRule.apply(seen);
        if (set == null
                || view == null
                || seen.intent().paused()
                || !view.version().equals(Integer.toString(set.version))
                || set.tls == next) {
            return false;
        }
        world.note("  template with TLS " + next);
        set.tls = next;
        set.version++;
        return true;
    }

    /** Reconciles once in each tick, without faults, until the condition holds. */
    void reconcileUntil(BooleanSupplier condition) {
        for (int tick = 0; tick < TIMEOUT_TICKS; tick++) {
            world.tick();
            if (condition.getAsBoolean()) {
                return;
            }
            reconcile(0, false);
        }
        throw new AssertionError("timed out waiting for the condition");
    }

    Decision decide(int interruptions) {
        ClusterObservation old = cached;
        if (old == null || !world.chance(30)) {
            old = observe(0);
        }
        cached = old;
        if (!planner.decide(old).mutates()) {
            cached = null;
            return new Decision(planner.decide(old), old, true);
        }
        int before = world.history.size();
        int[] disturbances = {0};
        ClusterObservation live = observe(interruptions, disturbances);
        cached = live;
        Action action = planner.decide(live);
        return new Decision(action, live, disturbances[0] == 0 && before == world.history.size());
    }

    private ClusterObservation observe(int interruptions) {
        return observe(interruptions, new int[1]);
    }

    private ClusterObservation observe(int interruptions, int[] disturbances) {
        Intent intent = world.intent();
        FormingRecord forming = world.forming;
        RestoreJob restoreJob = world.restore.view();
        Memory memory = world.seenMemory();
        interrupt(interruptions, disturbances);
        SetView set = world.setView();
        interrupt(interruptions, disturbances);
        List<ClaimView> claims = world.claimViews();
        interrupt(interruptions, disturbances);
        List<PodView> pods = world.podViews(false);
        interrupt(interruptions, disturbances);
        Membership membership = world.membershipView();
        interrupt(interruptions, disturbances);
        List<PodView> reports = world.podViews(true);
        ClusterObservation seen = new ClusterObservation(
                intent,
                forming,
                restoreJob,
                memory.orOfClaims(intent, forming, claims),
                set,
                claims,
                withReports(pods, reports),
                membership,
                List.of());
        return seen.withForeignClaims(seen.ordinalsWithoutClaim().stream()
                .filter(world::isForeignClaim)
                .toList());
    }

    /** Adds later reports to the observed pods. A recreated pod with the same name may have answered. */
    private static List<PodView> withReports(List<PodView> pods, List<PodView> later) {
        return pods.stream()
                .map(pod -> new PodView(
                        pod.ordinal(),
                        pod.uid(),
                        pod.ready(),
                        pod.stuck(),
                        pod.late(),
                        pod.outdated(),
                        pod.deleting(),
                        pod.silent(),
                        pod.tls(),
                        pod.trouble(),
                        later.stream()
                                .filter(other -> other.ordinal() == pod.ordinal())
                                .findFirst()
                                .map(PodView::report)
                                .orElse(null)))
                .toList();
    }

    private void interrupt(int percent, int[] disturbances) {
        if (world.chance(percent)) {
            new SimFaults(world).injectMinor();
            world.tick();
            disturbances[0]++;
        }
    }

    /** Writes the status. */
    void writeStatus(ClusterObservation seen) {
        Membership membership = seen.membership();
        if (membership == null) {
            return;
        }
        RecoveryMemory recovery = world.memory.recovery();
        boolean foreign = recovery != null
                && !membership.clusterId().equals(recovery.newClusterId())
                && !membership.clusterId().equals(world.memory.clusterId());
        if (!foreign) {
            world.memory = new Memory(membership.clusterId(), membership.epoch(), membership.topOrdinal(), recovery);
        }
    }

    /** Performs a decision with its preconditions, and checks the result. */
    void perform(Decision decision) {
        world.note("  " + decision.action());
        boolean wasLive = isLiveWithoutDeletedPods();
        apply(decision);
        if (decision.undisturbed() && wasLive && !isLiveWithoutDeletedPods() && !mayStop(decision)) {
            throw new SimFailure("the operator caused the loss of the quorum: " + decision.action());
        }
    }

    private boolean mayStop(Decision decision) {
        SimPaxos cluster = Objects.requireNonNull(world.current());
        boolean recovers = world.memory.recovery() != null
                && Objects.requireNonNull(world.memory.recovery()).stage() != Memory.Stage.DONE;
        boolean single = cluster.voters() == 1 && decision.action() instanceof RestartPod;
        return world.hibernate || recovers || single;
    }

    private boolean isLiveWithoutDeletedPods() {
        SimPaxos cluster = world.current();
        if (cluster == null) {
            return false;
        }
        SimKube.Set set = world.kube.set;
        long live = cluster.members.values().stream()
                .filter(member -> member.voter && member.disk.clusterId != null)
                .filter(member -> world.kube.pods.values().stream()
                        .anyMatch(pod -> pod.claim.disk == member.disk
                                && world.kube.isRunning(pod)
                                && (set == null || (pod.ordinal < set.replicas && pod.ordinal >= set.first))))
                .count();
        return live > cluster.voters() / 2;
    }

    private void apply(Decision decision) {
        SimKube kube = world.kube;
        switch (decision.action()) {
            case Idle() -> {}
            case Wait _ -> {}
            case Stop _ -> {}
            case CreateSet(int replicas) -> {
                if (kube.set == null) {
                    checkClaims(decision, 0, replicas);
                    kube.set = new SimKube.Set(
                            kube.newUid(),
                            replicas,
                            world.revision,
                            world.storage,
                            world.tlsRule.apply(decision.seen()));
                    kube.set.version = kube.firstVersion();
                    kube.set.storageClass = decision.seen().intent().storageClass();
                }
            }
            case SetReplicas(int replicas, String version) -> setReplicas(decision, replicas, version);
            case RecreateSet(String uid) -> {
                if (kube.set != null && kube.set.uid.equals(uid)) {
                    kube.set = null;
                }
            }
            case RecordBootstrap(String memberId) -> {
                if (world.forming == null) {
                    world.forming = new BootstrapRecord("cluster-a", memberId);
                }
            }
            case CreateClaim(int ordinal) -> world.restore.createClaim(ordinal);
            case RecordRestore(String claimUid) -> {
                if (world.forming == null) {
                    world.forming = new RestoreRecord("cluster-a", claimUid);
                }
            }
            case PrepareRestore(String clusterId) -> world.restore.prepare(clusterId);
            case StartRestore(String version) -> world.restore.start(version);
            case FinishRestore(int ordinal, String uid, String version, String _, boolean owned, String _) -> {
                Claim claim = fenced(ordinal, uid, version);
                if (claim != null) {
                    claim.restoration = Restoration.RESTORED;
                    claim.owned = owned;
                    claim.version++;
                }
            }
            case Bootstrap(int ordinal, String clusterId, String memberId) ->
                bootstrap(decision, ordinal, clusterId, memberId);
            case MarkClaim(int ordinal, String uid, String version, String memberId, String podUid) -> {
                Claim claim = fenced(ordinal, uid, version);
                if (claim != null) {
                    claim.memberId = memberId;
                    claim.podUid = podUid;
                    claim.origin = ClaimView.Origin.THIS_NAMESPACE;
                    new ClusterState(decision.seen())
                            .pod(ordinal)
                            .map(PodView::report)
                            .map(NodeReport::clusterId)
                            .ifPresent(id -> claim.clusterId = id);
                    claim.version++;
                }
            }
            case Action.RecordClaimCluster(int ordinal, String uid, String version, String clusterId) -> {
                Claim claim = fenced(ordinal, uid, version);
                if (claim != null) {
                    claim.clusterId = clusterId;
                    claim.version++;
                }
            }
            case Action.RecordClaimClass(int ordinal, String uid, String version, String storageClass) -> {
                Claim claim = fenced(ordinal, uid, version);
                if (claim != null) {
                    claim.storageClass = new ClaimClass(claim.storageClass.actual(), storageClass);
                    claim.version++;
                }
            }
            case AddLearner(long epoch, int ordinal, String memberId) -> addLearner(epoch, ordinal, memberId);
            case Promote(long epoch, int _, String memberId) -> ask(decision, c -> c.promote(epoch, memberId));
            case Action.StopMember(int ordinal, String uid, boolean _) -> restart(decision, ordinal, uid);
            case Remove(long epoch, int ordinal, String memberId, String _) -> {
                checkClients(decision, ordinal, memberId);
                ask(decision, c -> c.remove(epoch, memberId));
            }
            case TransferLeader(int _, String memberId) -> ask(decision, c -> c.transfer(memberId));
            case RestartPod(int ordinal, String uid, boolean _, String _) -> restart(decision, ordinal, uid);
            case DeleteClaim(int ordinal, String uid, String version, String _) -> {
                checkSurvivor(decision);
                deleteClaim(ordinal, uid, version);
            }
            case GrowClaim(int ordinal, String uid, long bytes) -> {
                Claim claim = kube.claims.get(ordinal);
                if (claim != null && claim.uid.equals(uid)) {
                    claim.requested = bytes;
                    claim.ownRequest = true;
                    claim.provide();
                    claim.version++;
                }
            }
            case SetClaimOwner(int ordinal, String uid, String version, boolean owned) -> {
                Claim claim = fenced(ordinal, uid, version);
                if (claim != null) {
                    claim.owned = owned;
                    claim.version++;
                }
            }
            case ClearRecovery _ -> {
                if (Objects.equals(
                        decision.seen().intent().recovery(), world.intent().recovery())) {
                    world.recovery = null;
                }
            }
            case Action.ClearVolumeDeletion _ -> {
                if (Objects.equals(
                        decision.seen().intent().recovery(), world.intent().recovery())) {
                    world.deleteOtherVolumes(false);
                }
            }
            case RecordRecovery(String oldClusterId) ->
                recordStage(
                        decision,
                        new RecoveryMemory(-1, oldClusterId, world.newClusterId(), Memory.Stage.COMPARING, List.of()));
            case AdvanceRecovery(Memory.Stage stage, int survivor, String _) -> {
                RecoveryMemory begun =
                        Objects.requireNonNull(decision.seen().memory().recovery());
                recordStage(
                        decision,
                        new RecoveryMemory(survivor, begun.oldClusterId(), begun.newClusterId(), stage, List.of()));
            }
            case ReadVolume(int ordinal, String newClusterId) -> world.recoveries.read(ordinal, newClusterId);
            case RunRecovery(int survivor, String oldClusterId, String newClusterId) ->
                world.recoveries.convert(survivor, oldClusterId, newClusterId);
            case DeleteRecoveryJobs(String newClusterId) -> world.recoveries.delete(newClusterId);
            case StartSurvivor(int survivor, String version) -> {
                SimKube.Set set = kube.set;
                if (set != null && version.equals(Integer.toString(set.version))) {
                    set.first = survivor;
                    set.replicas = survivor + 1;
                    set.version++;
                }
            }
        }
    }

    /** Writes the stage of a recovery to the status, unless it has changed since the observation. */
    private void recordStage(Decision decision, RecoveryMemory next) {
        SimPaxos cluster = world.current();
        if (next.stage() == Memory.Stage.COMPARING
                && cluster != null
                && cluster.leader != null
                && decision.undisturbed()) {
            throw new SimFailure("the operator started a recovery while the cluster had a quorum");
        }
        if (stage(decision.seen().memory()).equals(stage(world.memory))) {
            world.memory = new Memory(world.memory.clusterId(), world.memory.epoch(), world.memory.topOrdinal(), next);
        } else {
            world.note("  rejected: the resource has changed");
        }
    }

    private static String stage(Memory memory) {
        RecoveryMemory recovery = memory.recovery();
        return recovery == null ? "" : recovery.newClusterId() + recovery.stage();
    }

    private void checkClaims(Decision decision, int from, int to) {
        for (int ordinal = from; ordinal < to; ordinal++) {
            boolean given = world.isForeignClaim(ordinal) && !world.kube.pods.containsKey(ordinal);
            if (given && decision.undisturbed()) {
                throw new SimFailure("a pod uses the claim of another owner: " + ordinal);
            }
        }
    }

    private void setReplicas(Decision decision, int replicas, String version) {
        SimKube.Set set = world.kube.set;
        if (set == null || !version.equals(Integer.toString(set.version))) {
            world.note("  rejected: the StatefulSet has changed");
            return;
        }
        SimPaxos cluster = world.current();
        if (replicas == 0 && !world.hibernate && cluster != null && cluster.leader != null && decision.undisturbed()) {
            throw new SimFailure("the operator stopped the members for a recovery while the cluster had a quorum");
        }
        boolean stops = world.hibernate || replicas == 0;
        if (cluster != null
                && !stops
                && replicas < set.replicas
                && cluster.at(set.replicas - 1).isPresent()) {
            throw new SimFailure("scaling down deleted the pod of a member: " + (set.replicas - 1));
        }
        checkClaims(decision, set.first > 0 ? 0 : set.replicas, replicas);
        if (world.hibernate && world.memory.recovery() == null) {
            world.kube.pods.values().stream()
                    .filter(pod -> pod.ordinal >= replicas && !pod.isDeleting())
                    .forEach(pod -> checkVolume(decision, pod));
        }
        set.first = 0;
        set.replicas = replicas;
        set.version++;
    }

    private void bootstrap(Decision decision, int ordinal, String clusterId, String memberId) {
        Pod pod = world.kube.pods.get(ordinal);
        if (pod == null) {
            return;
        }
        boolean able = world.kube.isRunning(pod)
                && pod.claim.disk.memberId.equals(memberId)
                && pod.claim.disk.clusterId == null;
        if (able && pod.claim.foreign && decision.undisturbed()) {
            throw new SimFailure("the operator bootstrapped the cluster on the volume of another owner");
        }
        if (able) {
            world.formed++;
            world.clusters.put(
                    clusterId, new SimPaxos(clusterId, new SimPaxos.Member(memberId, ordinal, pod.claim.disk, true)));
        }
    }

    private void addLearner(long epoch, int ordinal, String memberId) {
        SimPaxos cluster = live();
        Pod pod = world.kube.pods.get(ordinal);
        if (cluster == null || pod == null || !pod.claim.disk.memberId.equals(memberId)) {
            return;
        }
        String rejection = cluster.addLearner(epoch, memberId, ordinal, pod.claim.disk);
        if (rejection != null) {
            world.note("  rejected: " + rejection);
        }
    }

    private void ask(Decision decision, Function<SimPaxos, @Nullable String> request) {
        SimPaxos cluster = live();
        String rejection = cluster == null ? "no quorum" : request.apply(cluster);
        if (rejection != null) {
            world.note("  rejected: " + rejection);
            boolean foreseeable =
                    List.of("is leader", "last voter", "removed member").contains(rejection);
            if (decision.undisturbed() && foreseeable) {
                throw new SimFailure("the operator sent an invalid request: " + rejection + ", " + decision.action());
            }
        }
    }

    private @Nullable SimPaxos live() {
        return world.clusters.values().stream()
                .filter(SimPaxos::isLive)
                .findFirst()
                .orElse(null);
    }

    private void restart(Decision decision, int ordinal, String uid) {
        Pod pod = world.kube.pods.get(ordinal);
        if (pod == null || !pod.uid.equals(uid)) {
            return;
        }
        SimPaxos cluster = live();
        Member leader = decision.seen().membership() == null
                ? null
                : decision.seen().membership().leader().orElse(null);
        boolean leads = cluster != null && leader != null && leader.ordinal() == ordinal && cluster.liveVoters() > 1;
        if (leads && decision.undisturbed()) {
            throw new SimFailure("the operator restarted the leader without a leadership transfer");
        }
        checkVolume(decision, pod);
        world.kube.deletePod(pod);
    }

    /** Checks that a removed member has no clients, unless its stop would have cost the quorum or its volume. */
    private void checkClients(Decision decision, int ordinal, String memberId) {
        Pod pod = world.kube.pods.get(ordinal);
        SimPaxos cluster = live();
        if (pod == null || cluster == null || !decision.undisturbed() || world.setbacks.stopsFailed()) {
            return;
        }
        boolean serves = pod.claim.disk.memberId.equals(memberId)
                && (pod.isDeleting() ? pod.ready && !world.kube.isSilent(pod) : world.takesPart(pod));
        boolean lasts = world.kube.claims.get(ordinal) == pod.claim && !pod.claim.deleting;
        long others = cluster.members.values().stream()
                .filter(member -> member.voter && !member.id.equals(memberId))
                .filter(member -> cluster.runs(member) && cluster.caughtUp(member))
                .count();
        if (serves && lasts && others > cluster.voters() / 2) {
            throw new SimFailure("the operator removed a member that had clients: " + ordinal);
        }
    }

    /** Checks that the stop of a pod does not delete the volume of a voter, which happens if its claim is deleted. */
    private void checkVolume(Decision decision, Pod pod) {
        boolean lasts = world.kube.claims.get(pod.ordinal) == pod.claim && !pod.claim.deleting;
        SimPaxos cluster = world.current();
        SimPaxos.Member member = cluster == null ? null : cluster.members.get(pod.claim.disk.memberId);
        if (!lasts && member != null && member.voter && member.disk == pod.claim.disk && decision.undisturbed()) {
            throw new SimFailure("the stop of a pod deleted the volume of a member: " + pod.ordinal);
        }
    }

    private void checkSurvivor(Decision decision) {
        RecoveryMemory recovery = decision.seen().memory().recovery();
        boolean recovers = recovery != null && recovery.stage() == Memory.Stage.SERVING;
        if (recovers && decision.undisturbed() && !world.survivorChecked) {
            throw new SimFailure("the operator deleted a volume before the user could check the survivor");
        }
    }

    private void deleteClaim(int ordinal, String uid, String version) {
        Claim claim = fenced(ordinal, uid, version);
        if (claim == null) {
            return;
        }
        for (SimPaxos cluster : world.clusters.values()) {
            SimPaxos.Member member = cluster.members.get(claim.disk.memberId);
            boolean current = cluster == world.current();
            if (member != null && member.disk == claim.disk && current) {
                throw new SimFailure("the operator deleted the disk of a member: " + ordinal);
            }
        }
        world.kube.deleteClaim(claim);
    }

    private @Nullable Claim fenced(int ordinal, String uid, String version) {
        Claim claim = world.kube.claims.get(ordinal);
        boolean same = claim != null && claim.uid.equals(uid) && version.equals(Integer.toString(claim.version));
        if (!same) {
            world.note("  rejected: the claim has changed");
        }
        return same ? claim : null;
    }
}
