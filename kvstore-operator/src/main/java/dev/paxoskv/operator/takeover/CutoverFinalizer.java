package dev.paxoskv.operator.takeover;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.job.CommandPod;
import dev.paxoskv.operator.takeover.TakeoverState.Reason;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a cluster can do without the finalizer that a request for a cut-over adds. Only the members know whether etcd is
 * fenced, so they must outlive an abort.
 */
public record CutoverFinalizer(Takeover takeover) {
    public static final String NAME = "paxoskv.dev/cutover";

    /** Without a request, the planner reports these only when etcd is neither stopped nor fenced. */
    private static final Set<Reason> BACK_AT_ETCD = Set.of(
            Reason.Following, Reason.ReadyForCutover, Reason.DryRunPassed, Reason.DryRunFailed, Reason.CopyUnusable);

    /** Runs the takeover of a cluster that stays, and removes a finalizer that has served its purpose. */
    public TakeoverState run(Runnable removal) {
        PaxosKVCluster cluster = takeover.access().cluster();
        boolean mayGo = cluster.getFinalizers().contains(NAME)
                && !cluster.awaitsCutover()
                && (cluster.hasTakenOver() || !mayFence());
        TakeoverState state = takeover.run();
        if (mayGo && (cluster.hasTakenOver() || BACK_AT_ETCD.contains(state.reason()))) {
            removal.run();
        }
        return state;
    }

    /** Runs the takeover of a deleted cluster, which withdraws its request. Returns why the deletion must wait. */
    public Optional<String> holdDeletion() {
        EtcdObjects etcd = EtcdObjects.read(takeover.client(), takeover.access());
        if (etcd.set() == null) {
            return Optional.empty(); // such as in a namespace that is deleted
        }
        boolean mayFence = mayFence();
        TakeoverState state = takeover.run();
        if (state.reason() == Reason.CopyUnusable) {
            return Optional.of(held("the copy is unusable, and may have writes that etcd has lost, so save it", etcd));
        }
        if (BACK_AT_ETCD.contains(state.reason())) {
            return mayFence ? Optional.of(held("the pod of the cut-over still runs", etcd)) : Optional.empty();
        }
        return Optional.of(held(
                state.reason() == Reason.CutoverComplete
                        ? "it was too late for an abort, and only this cluster has the current data"
                        : state.text(),
                etcd));
    }

    private static String held(String cause, EtcdObjects etcd) {
        return "the deletion waits, because a cut-over may have fenced or stopped etcd: " + cause
                + ". To delete the cluster anyway, read \"Go back by hand\" in the manual, and run: "
                + etcd.releaseCommand();
    }

    /** A pod outlives its job. Ask this before the members, so that their answer includes all that the pod did. */
    private boolean mayFence() {
        var cluster = takeover.access().cluster().getMetadata();
        return takeover
                .client()
                .pods()
                .inNamespace(cluster.getNamespace())
                .withLabels(CommandPod.selector(cluster.getName(), Task.CUTOVER.component()))
                .list()
                .getItems()
                .stream()
                .map(pod -> pod.getStatus() == null ? null : pod.getStatus().getPhase())
                .anyMatch(phase -> !"Succeeded".equals(phase) && !"Failed".equals(phase));
    }
}
