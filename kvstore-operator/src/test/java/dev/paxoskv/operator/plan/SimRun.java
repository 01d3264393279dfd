package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Memory.RecoveryMemory;
import dev.paxoskv.operator.plan.SimOperator.Decision;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** One simulation: first with faults, and then without, when the cluster must reach the desired state. */
final class SimRun {

    private static final int STEPS_WITH_FAULTS = 150;
    private static final int STEPS_WITHOUT_FAULTS = 900;
    private static final int QUIET = 25;

    private final SimWorld world;
    private final Planner planner;
    private final SimFaults faults;
    private final Deque<Decision> delayed = new ArrayDeque<>();
    private SimOperator operator;

    private SimRun(long seed, Planner planner) {
        this.world = new SimWorld(seed);
        this.world.volumesRetained = seed % 4 != 0;
        this.planner = planner;
        this.faults = new SimFaults(world);
        this.operator = new SimOperator(world, planner);
    }

    /** Counts actions and results, to check the coverage of the simulation. */
    static final class Tally {
        final Map<String, Integer> actions = new TreeMap<>();
        int reachedGoal;
        int unrecoverable;
    }

    /** Runs one simulation. Returns its failure, with the seed and the last events. Empty on success. */
    static Optional<String> failure(long seed, Planner planner) {
        return failure(seed, planner, new Tally());
    }

    static Optional<String> failure(long seed, Planner planner, Tally tally) {
        return failure(new SimRun(seed, planner), seed, tally);
    }

    /** Runs one simulation with another rule for the stage of TLS. */
    static Optional<String> failure(long seed, Function<ClusterObservation, TlsStage> tlsRule) {
        SimRun run = new SimRun(seed, new Planner());
        run.world.tlsRule = tlsRule;
        return failure(run, seed, new Tally());
    }

    private static Optional<String> failure(SimRun run, long seed, Tally tally) {
        try {
            run.injectFaults();
            run.converge();
            run.count(tally);
            return Optional.empty();
        } catch (SimFailure e) {
            int from = Math.max(0, run.world.history.size() - 60);
            return Optional.of("seed " + seed + ": " + e.getMessage() + "\n"
                    + String.join("\n", run.world.history.subList(from, run.world.history.size())));
        }
    }

    private void count(Tally tally) {
        tally.reachedGoal += isGoal() ? 1 : 0;
        tally.unrecoverable += isGoal() ? 0 : 1;
        world.history.stream()
                .filter(line -> line.startsWith("  ") && line.contains("["))
                .map(line -> line.substring(2, line.indexOf('[')))
                .forEach(action -> tally.actions.merge(action, 1, Integer::sum));
    }

    private void injectFaults() {
        int rate = world.random.nextInt(20);
        world.replicas = 1 + 2 * world.random.nextInt(3);
        world.deleteClaims = world.random.nextBoolean();
        world.restores = world.chance(30);
        world.tls = world.anyTls();
        if (world.restores && world.chance(20)) {
            world.restore.createOldVolume();
        }
        if (world.chance(5)) {
            faults.foreignClaim(0);
        }
        for (int step = 0; step < STEPS_WITH_FAULTS; step++) {
            if (world.chance(rate)) {
                faults.inject();
            }
            world.tick();
            reconcile();
        }
    }

    /** Reconciles, or crashes during a reconciliation, or pauses before an action while another operator is active. */
    private void reconcile() {
        if (world.chance(3)) {
            Decision decision = operator.decide(10);
            delayed.add(new Decision(decision.action(), decision.seen(), false));
            operator = new SimOperator(world, planner);
        } else if (!delayed.isEmpty() && world.chance(10)) {
            Decision late = delayed.remove();
            if (late.action().mutates()) {
                world.note("  late:");
                operator.perform(late);
            }
        } else {
            boolean dies = world.chance(10);
            applyTemplate();
            operator.reconcile(world.chance(20) ? 15 : 0, dies);
            if (dies) {
                operator = new SimOperator(world, planner);
            }
        }
    }

    /** Applies the current spec to the pod template, as each reconciliation does. This is not part of the planner. */
    private void applyTemplate() {
        SimKube.Set set = world.kube.set;
        if (set != null && set.generation != world.generation && !world.paused) {
            set.revision = world.revision;
            set.generation = world.generation;
            set.version++;
        }
    }

    private void converge() {
        faults.endFaults();
        world.restore.endFaults();
        delayed.clear();
        int quiet = 0;
        for (int step = 0; step < STEPS_WITHOUT_FAULTS; step++) {
            world.tick();
            applyTemplate();
            Decision decision = operator.reconcile(0, false);
            // While a recovery waits for the user, its jobs expire and start again. The user does not wait for that.
            if (!(decision.action() instanceof Action.ReadVolume)) {
                quiet = decision.action().mutates() ? 0 : quiet + 1;
            }
            if (quiet < QUIET) {
                continue;
            }
            if (isGoal() || !actAsUser()) {
                checkGoal();
                return;
            }
            quiet = 0;
        }
        throw new SimFailure("the cluster does not converge: " + unmetGoal());
    }

    /** Performs the next step that the operator leaves to the user. Returns false if there is none. */
    private boolean actAsUser() {
        if (faults.deleteForeignClaims() || faults.removePodsOfStoppedNodes() || world.restore.actAsUser()) {
            return true;
        }
        RecoveryMemory recovery = world.memory.recovery();
        if (recovery != null && recovery.stage() != Memory.Stage.DONE) {
            return completeRecovery(recovery);
        }
        if (operator.decide(0).action() instanceof Action.Stop(Action.Trouble trouble, String _)
                && trouble == Action.Trouble.VOLUMES_NOT_RETAINED) {
            world.note("the user retains the volumes");
            world.volumesRetained = true;
            return true;
        }
        SimPaxos cluster = world.current();
        if (world.replicas == 1 && unmetGoal().equals("class")) {
            world.note("the user scales up to change the storage class");
            world.replicas = 3;
            return true;
        }
        if (cluster == null || cluster.isLive()) {
            return false;
        }
        // After scaling down, an earlier loss of disks may have cost the quorum.
        world.quorumLost |= cluster.members.values().stream()
                        .filter(member -> member.voter && faults.isIntact(member))
                        .count()
                <= cluster.voters() / 2;
        Optional<SimPaxos.Member> survivor = cluster.members.values().stream()
                .filter(member -> member.voter && faults.isIntact(member))
                .max(Comparator.comparingLong(member -> member.disk.durable));
        if (!world.quorumLost || survivor.isEmpty() || world.memory.clusterId() == null || world.recovery != null) {
            return false;
        }
        int ordinal = world.kube.claims.values().stream()
                .filter(claim -> claim.disk == survivor.get().disk)
                .findFirst()
                .orElseThrow()
                .ordinal;
        world.requestRecovery(world.chance(50) ? -1 : ordinal, world.chance(50));
        return true;
    }

    /** Deletes unreadable volumes during the comparison, and the volumes of the old cluster when the survivor serves. */
    private boolean completeRecovery(RecoveryMemory recovery) {
        if (recovery.stage() == Memory.Stage.SERVING && world.recovery != null && world.chance(50)) {
            world.note("the user has checked the survivor");
            world.deleteOtherVolumes(true);
            return true;
        }
        List<SimKube.Claim> lost = world.kube.claims.values().stream()
                .filter(claim -> !claim.foreign && !claim.deleting)
                .filter(claim -> recovery.stage() == Memory.Stage.COMPARING
                        ? claim.nodeGone
                        : recovery.stage() == Memory.Stage.SERVING && claim.ordinal != recovery.survivor())
                .toList();
        lost.forEach(claim -> {
            world.note("the user deletes claim " + claim.ordinal);
            world.kube.deleteClaim(claim);
        });
        return !lost.isEmpty() || world.recoveries.deleteFailed();
    }

    private void checkGoal() {
        boolean quorumIsGone = world.quorumLost || world.current() == null;
        if (!isGoal() && !quorumIsGone) {
            throw new SimFailure("the operator stopped before the cluster reached the desired state: " + unmetGoal());
        }
    }

    private boolean isGoal() {
        return unmetGoal().isEmpty();
    }

    private String unmetGoal() {
        SimPaxos cluster = world.current();
        SimKube.Set set = world.kube.set;
        if (cluster == null || !cluster.isLive()) {
            return "no quorum";
        }
        if (set == null || set.replicas != world.replicas) {
            return "pods";
        }
        for (int ordinal = 0; ordinal < world.replicas; ordinal++) {
            if (cluster.at(ordinal)
                    .filter(member -> member.voter && cluster.runs(member))
                    .isEmpty()) {
                return "member " + ordinal;
            }
        }
        if (cluster.members.size() != world.replicas) {
            return "too many members";
        }
        if (world.claimViews().stream()
                .anyMatch(claim ->
                        claim.ordinal() < world.replicas && claim.storageClass().isOutdated(world.storageClass))) {
            return "class";
        }
        boolean outdated =
                world.kube.pods.values().stream().anyMatch(pod -> world.isOutdated(pod) || pod.tls != world.tls);
        boolean small = world.kube.claims.values().stream()
                .anyMatch(claim -> !claim.foreign && claim.ordinal < world.replicas && claim.requested < world.storage);
        boolean leftOver = world.deleteClaims && world.claimViews().size() > world.replicas;
        return outdated ? "template" : small || set.storage < world.storage ? "storage" : leftOver ? "claims" : "";
    }
}
