package dev.paxoskv.operator.act;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.dependent.ForeignObjectException;
import dev.paxoskv.operator.dependent.MemberSet;
import dev.paxoskv.operator.dependent.SetChange;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.observe.Observed;
import dev.paxoskv.operator.plan.Action;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/**
 * Executes actions. Each change has a guard, so it is rejected if the operator was paused between decision and action.
 *
 * <p>A change of an object names its version, and a change of the members names the epoch. Forming a cluster needs the
 * record and the member id.
 */
@Singleton
public final class Actor {

    private static final int CONFLICT = 409;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;

    private final KubernetesClient client;
    private final NodeAdmin admin;
    private final Ids ids;
    private final MemberSet memberSet;

    @Inject
    public Actor(KubernetesClient client, NodeAdmin admin, Ids ids, MemberSet memberSet) {
        this.client = client;
        this.admin = admin;
        this.ids = ids;
        this.memberSet = memberSet;
    }

    /** Applies the StatefulSet. Each reconciliation does this first, because the spec may have changed. */
    public Outcome apply(PaxosKVCluster cluster, SetChange change) {
        try {
            return memberSet.apply(cluster, change) ? Outcome.done() : Outcome.NOTHING;
        } catch (IllegalArgumentException e) {
            // The resource definition does not check initContainers and sidecars.
            return Outcome.rejected("spec.podTemplate is invalid: " + e.getMessage());
        } catch (ForeignObjectException e) {
            return Outcome.rejected(Rejection.text(e));
        } catch (KubernetesClientException e) {
            return e.getCode() == CONFLICT ? Outcome.outdated() : Outcome.rejected(Rejection.text(e));
        }
    }

    /**
     * Executes an action.
     *
     * @param set the outcome for the StatefulSet, which {@link #apply} has changed if the action changes its pods
     */
    public Outcome perform(PaxosKVCluster cluster, Observed seen, Action action, Outcome set, PodDefaults defaults) {
        if (action.mutates() && isOutdated(action, set)) {
            return Outcome.outdated();
        }
        try {
            return switch (action) {
                case Action.Idle _, Action.Wait _, Action.Stop _ -> Outcome.NOTHING;
                case Action.PodChange _ -> set;
                case Action.RecordRecovery _ -> Outcome.done(ids.next());
                case Action.AdvanceRecovery _ -> Outcome.done();
                case Action.ClearRecovery _ -> recovery(cluster).clear();
                case Action.ClearVolumeDeletion _ -> recovery(cluster).clearVolumeDeletion();
                case Action.ReadVolume change -> recovery(cluster).read(change, defaults);
                case Action.RunRecovery change -> recovery(cluster).convert(change, seen.observation(), defaults);
                case Action.DeleteRecoveryJobs change -> recovery(cluster).deleteJobs(change);
                case Action.Bootstrap change -> new MemberChanges(admin, cluster, seen).bootstrap(change);
                case Action.AddLearner change -> new MemberChanges(admin, cluster, seen).add(change);
                case Action.Promote change -> new MemberChanges(admin, cluster, seen).promote(change);
                case Action.Remove change -> new MemberChanges(admin, cluster, seen).remove(change);
                case Action.TransferLeader change -> new MemberChanges(admin, cluster, seen).transfer(change);
                case Action.RecreateSet change -> new ObjectChanges(client, cluster).orphan(change);
                case Action.RecordBootstrap change -> new ObjectChanges(client, cluster).record(change, ids.next());
                case Action.MarkClaim change -> new ObjectChanges(client, cluster).mark(change, seen);
                case Action.RecordClaimClass change -> new ObjectChanges(client, cluster).recordClass(change);
                case Action.RecordClaimCluster change -> new ObjectChanges(client, cluster).recordCluster(change);
                case Action.RestartPod change ->
                    new ObjectChanges(client, cluster).stop(change.ordinal(), change.uid(), change.gentle());
                case Action.StopMember change ->
                    new ObjectChanges(client, cluster).stop(change.ordinal(), change.uid(), change.gentle());
                case Action.DeleteClaim change -> new ObjectChanges(client, cluster).delete(change);
                case Action.GrowClaim change -> new ObjectChanges(client, cluster).grow(change);
                case Action.SetClaimOwner change -> new ObjectChanges(client, cluster).setOwner(change);
                case Action.CreateClaim change -> restore(cluster).createClaim(change);
                case Action.RecordRestore change -> restore(cluster).record(change, ids.next());
                case Action.PrepareRestore change -> restore(cluster).prepare(change, defaults);
                case Action.StartRestore change -> restore(cluster).start(change);
                case Action.FinishRestore change -> restore(cluster).finish(change);
            };
        } catch (KubernetesClientException e) {
            return outcome(e);
        }
    }

    /** After a change of the template, the operator must observe again which pods are outdated. */
    private static boolean isOutdated(Action action, Outcome set) {
        return set.result() == Outcome.Result.OUTDATED
                || (set.result() == Outcome.Result.DONE && action instanceof Action.RestartPod);
    }

    private RestoreChanges restore(PaxosKVCluster cluster) {
        return new RestoreChanges(client, cluster, Names.owner(cluster));
    }

    private RecoveryChanges recovery(PaxosKVCluster cluster) {
        return new RecoveryChanges(client, cluster, Names.owner(cluster));
    }

    private static Outcome outcome(KubernetesClientException e) {
        return switch (e.getCode()) {
            case CONFLICT, NOT_FOUND -> Outcome.outdated();
            case TOO_MANY_REQUESTS -> Outcome.BUDGET_IN_USE;
            default -> Outcome.rejected(Rejection.text(e));
        };
    }
}
