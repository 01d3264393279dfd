package dev.paxoskv.operator.act;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.dependent.EtcdAccess;
import dev.paxoskv.operator.dependent.MemberPod;
import dev.paxoskv.operator.dependent.MemberSet;
import dev.paxoskv.operator.dependent.SnapshotStore;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.CommandJob.Mount;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.observe.ClaimMarks;
import dev.paxoskv.operator.plan.Action;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Executes the steps of a restore. The API server rejects a step that was already done. */
final class RestoreChanges {

    private final KubernetesClient client;
    private final PaxosKVCluster cluster;
    private final OwnerReference owner;
    private final String name;
    private final String namespace;

    RestoreChanges(KubernetesClient client, PaxosKVCluster cluster, OwnerReference owner) {
        this.client = client;
        this.cluster = cluster;
        this.owner = owner;
        this.name = cluster.getMetadata().getName();
        this.namespace = cluster.getMetadata().getNamespace();
    }

    /** Creates the claim. Until it has data, it is deleted with the resource, regardless of the deletion policy. */
    Outcome createClaim(Action.CreateClaim change) {
        PersistentVolumeClaim claim = MemberSet.claim(
                cluster,
                change.ordinal(),
                Map.of(Names.RESTORE_OF, cluster.getMetadata().getUid()));
        claim.getMetadata()
                .setOwnerReferences(List.of(owner.edit().withController(null).build()));
        client.persistentVolumeClaims().inNamespace(namespace).resource(claim).create();
        return Outcome.done();
    }

    Outcome record(Action.RecordRestore change, String clusterId) {
        return FormingRecord.create(
                client,
                cluster,
                owner,
                clusterId,
                Map.of("restoreClaimUid", change.claimUid(), "restoredFrom", source().description()));
    }

    /** Creates the job suspended, so that a job that is created too late does nothing. */
    Outcome prepare(Action.PrepareRestore change, PodDefaults defaults) {
        MemberPod member = new MemberPod(cluster, defaults);
        RestoreSource source = source();
        SnapshotStore store = source.store();
        List<Mount> mounts = new ArrayList<>(store.mounts());
        mounts.add(new Mount("data", Names.claim(name, 0), MemberPod.DATA, false));
        String host = Names.host(name, 0, namespace);
        List<String> command = new ArrayList<>(source.command());
        command.addAll(List.of(
                "--data-dir",
                MemberPod.DATA,
                "--name",
                Names.pod(name, 0),
                "--peer",
                host + ":" + Names.PEER_PORT,
                "--http",
                host + ":" + Names.HTTP_PORT,
                "--grpc",
                host + ":" + Names.GRPC_PORT,
                "--cluster-id",
                change.clusterId()));
        CommandJob job = new CommandJob(
                Names.restore(name),
                namespace,
                "restore",
                name,
                owner,
                member.runner(),
                member.resources(),
                command,
                mounts,
                store.access().withVariable("PAXOSKV_RESULT_FILE", CommandJob.RESULT_FILE),
                null,
                CommandJob.KEPT_SECONDS,
                true);
        Job object = job.build();
        EtcdAccess.of(cluster).ifPresent(etcd -> etcd.mountIn(object));
        object.getMetadata().getAnnotations().put(Names.RESTORED, change.clusterId());
        client.batch().v1().jobs().inNamespace(namespace).resource(object).create();
        return Outcome.done();
    }

    private RestoreSource source() {
        return EtcdAccess.of(cluster)
                .map(RestoreSource::ofEtcd)
                .orElseGet(() -> RestoreSource.of(cluster.getSpec().bootstrap()));
    }

    /** Starts the job, unless it was changed or replaced since the observation. */
    Outcome start(Action.StartRestore change) {
        client.batch()
                .v1()
                .jobs()
                .inNamespace(namespace)
                .withName(Names.restore(name))
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Map.of(
                                "metadata",
                                Map.of("resourceVersion", change.version()),
                                "spec",
                                Map.of("suspend", false))));
        return Outcome.done();
    }

    /**
     * Marks the claim as restored. From now on, the deletion policy applies to it.
     *
     * <p>Deletes the job, because its pod would keep the claim in use, and then the member on it could never be replaced.
     */
    Outcome finish(Action.FinishRestore change) {
        Resource<PersistentVolumeClaim> claim =
                client.persistentVolumeClaims().inNamespace(namespace).withName(Names.claim(name, change.ordinal()));
        PersistentVolumeClaim found = claim.get();
        if (found == null || !change.uid().equals(found.getMetadata().getUid())) {
            return Outcome.outdated();
        }
        List<OwnerReference> owners =
                change.owned() ? List.of(owner.edit().withController(null).build()) : List.of();
        Map<String, String> marks = ClaimMarks.ofCluster(cluster, change.clusterId());
        marks.put(Names.RESTORED, change.clusterId());
        claim.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                Serialization.asJson(Map.of(
                        "metadata",
                        Map.of(
                                "resourceVersion",
                                change.version(),
                                "uid",
                                change.uid(),
                                "annotations",
                                marks,
                                "ownerReferences",
                                owners))));
        client.batch()
                .v1()
                .jobs()
                .inNamespace(namespace)
                .withName(Names.restore(name))
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete();
        return Outcome.done();
    }
}
