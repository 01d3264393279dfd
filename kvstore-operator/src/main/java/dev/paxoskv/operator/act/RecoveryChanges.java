package dev.paxoskv.operator.act;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.dependent.MemberPod;
import dev.paxoskv.operator.job.Access;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.CommandJob.Mount;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Executes the steps of a recovery. Its jobs run {@code paxoskv recover}, each on one volume. */
final class RecoveryChanges {

    /** Long enough to detach a volume from a node that is off. */
    private static final long READ_TIMEOUT_SECONDS = 600;

    private static final String REPLACES = "PAXOSKV_REPLACES";
    private static final String NO_CLUSTER = "none";

    private final KubernetesClient client;
    private final PaxosKVCluster cluster;
    private final OwnerReference owner;
    private final String name;
    private final String namespace;

    RecoveryChanges(KubernetesClient client, PaxosKVCluster cluster, OwnerReference owner) {
        this.client = client;
        this.cluster = cluster;
        this.owner = owner;
        this.name = cluster.getMetadata().getName();
        this.namespace = cluster.getMetadata().getNamespace();
    }

    Outcome clear() {
        return patchRequest(null);
    }

    Outcome clearVolumeDeletion() {
        return patchRequest(Collections.singletonMap("deleteOtherVolumes", null));
    }

    private Outcome patchRequest(@Nullable Object request) {
        Map<String, Object> patch = Map.of(
                "metadata",
                Map.of("resourceVersion", cluster.getMetadata().getResourceVersion()),
                "spec",
                Collections.singletonMap("recovery", request));
        client.resources(PaxosKVCluster.class)
                .inNamespace(namespace)
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(patch));
        return Outcome.done();
    }

    /** The job replaces no cluster, so it asks no member. */
    Outcome read(Action.ReadVolume change, PodDefaults defaults) {
        return create(
                Names.reading(name, change.newClusterId(), change.ordinal()),
                change.ordinal(),
                defaults,
                READ_TIMEOUT_SECONDS,
                Access.NONE.withVariable(REPLACES, NO_CLUSTER),
                List.of("recover", "--data-dir", MemberPod.DATA, "--dry-run", "--result-file", CommandJob.RESULT_FILE));
    }

    /**
     * Passes the id of the new cluster, so that a pod that runs again after a success changes nothing, and the addresses,
     * because a copied volume has those of another namespace.
     */
    Outcome convert(Action.RunRecovery change, ClusterObservation seen, PodDefaults defaults) {
        String host = Names.host(name, change.survivor(), namespace);
        return create(
                Names.recovery(name, change.newClusterId()),
                change.survivor(),
                defaults,
                null,
                // The original of a copy continues in another namespace.
                seen.isCopy() ? Access.NONE.withVariable(REPLACES, NO_CLUSTER) : replacing(change.oldClusterId(), seen),
                List.of(
                        "recover",
                        "--data-dir",
                        MemberPod.DATA,
                        "--peer",
                        host + ":" + Names.PEER_PORT,
                        "--http",
                        host + ":" + Names.HTTP_PORT,
                        "--grpc",
                        host + ":" + Names.GRPC_PORT,
                        "--acknowledge-data-loss",
                        change.oldClusterId(),
                        "--cluster-id",
                        change.newClusterId()));
    }

    /**
     * Lets the job ask the old members, and fail if one answers. Their names do not resolve while they have no pods, which the
     * planner has observed.
     */
    private Access replacing(String oldClusterId, ClusterObservation seen) {
        Access access = Access.NONE.withVariable(REPLACES, oldClusterId).withVariable("PAXOSKV_ASSUME_STOPPED", "true");
        return seen.set() == null || seen.set().tls() == TlsStage.OFF
                ? access
                : access.withLogin(Names.nodeTls(name))
                        .withVariable("PAXOSKV_TLS_CERT_FILE", Access.LOGIN_PATH + "/tls.crt")
                        .withVariable("PAXOSKV_TLS_KEY_FILE", Access.LOGIN_PATH + "/tls.key")
                        .withVariable("PAXOSKV_TLS_CA_FILE", Access.LOGIN_PATH + "/ca.crt");
    }

    /** Creates a job. The API server rejects a second one with the same name. */
    private Outcome create(
            String job,
            int ordinal,
            PodDefaults defaults,
            @Nullable Long timeoutSeconds,
            Access access,
            List<String> command) {
        MemberPod member = new MemberPod(cluster, defaults);
        client.batch()
                .v1()
                .jobs()
                .inNamespace(namespace)
                .resource(new CommandJob(
                                job,
                                namespace,
                                Names.RECOVERY,
                                name,
                                owner,
                                member.runner(),
                                member.resources(),
                                command,
                                List.of(new Mount("data", Names.claim(name, ordinal), MemberPod.DATA, false)),
                                access,
                                timeoutSeconds,
                                CommandJob.KEPT_SECONDS,
                                false)
                        .build())
                .create();
        return Outcome.done();
    }

    Outcome deleteJobs(Action.DeleteRecoveryJobs change) {
        String id = change.newClusterId();
        Stream.concat(
                        Stream.of(Names.recovery(name, id)),
                        IntStream.range(0, PaxosKVClusterSpec.MAX_REPLICAS)
                                .mapToObj(ordinal -> Names.reading(name, id, ordinal)))
                .forEach(job -> client.batch()
                        .v1()
                        .jobs()
                        .inNamespace(namespace)
                        .withName(job)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
        return Outcome.done();
    }
}
