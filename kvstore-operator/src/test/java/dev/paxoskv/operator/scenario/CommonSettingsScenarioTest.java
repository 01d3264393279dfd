package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.Names;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the settings that apply to all pods and objects of a cluster. */
@Tag("ci")
class CommonSettingsScenarioTest {

    private static final String ONE = OperatorHarness.THREE.replace("replicas: 3", "replicas: 1");

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();
    private final ArchiverPods archiver = new ArchiverPods(world, _ -> "127.0.0.9");

    @AfterEach
    void stop() {
        world.close();
    }

    private <R extends HasMetadata> R get(Class<R> type, String name) {
        return world.client
                .resources(type)
                .inNamespace(world.namespace)
                .withName(name)
                .get();
    }

    @Test
    void reachEveryPodAndObject() {
        world.apply(ONE + """
            commonMetadata: {labels: {team: shop}, annotations: {example.org/cost: a}}
            podTemplate: {nodeSelector: {pool: data}}
            networkPolicy: {egress: {rules: [{ports: [{port: 443}]}]}}
            archive: {destination: {s3: {bucket: safe}}}
            """);
        archiver.until(
                "all pods", () -> archiver.runs() && world.isStable(1) && get(CronJob.class, "demo-verify") != null);
        world.jobs.stuck = true;
        world.apply("PaxosKVBackup", "monday", "clusterName: demo\ndestination: {s3: {bucket: safe}}\n");
        world.until("a backup", () -> get(Job.class, "monday-save") != null);
        NetworkPolicy egress = get(NetworkPolicy.class, "demo-egress");
        List<PodTemplateSpec> pods = List.of(
                get(StatefulSet.class, "demo").getSpec().getTemplate(),
                get(Deployment.class, "demo-archiver").getSpec().getTemplate(),
                get(Job.class, "monday-save").getSpec().getTemplate(),
                get(CronJob.class, "demo-verify")
                        .getSpec()
                        .getJobTemplate()
                        .getSpec()
                        .getTemplate());
        assertThat(pods).allSatisfy(pod -> {
            assertCommon(pod.getMetadata());
            assertThat(pod.getSpec().getNodeSelector()).containsEntry("pool", "data");
            assertThat(pod.getMetadata().getLabels())
                    .containsAllEntriesOf(egress.getSpec().getPodSelector().getMatchLabels());
        });
        assertThat(pods.subList(0, 2))
                .allSatisfy(pod -> assertThat(pod.getMetadata().getAnnotations())
                        .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes", "tmp"));
        assertThat(List.<HasMetadata>of(
                        egress,
                        get(Job.class, "monday-save"),
                        get(Service.class, "demo"),
                        get(Secret.class, "demo-node-tls"),
                        get(ConfigMap.class, "demo-formed"),
                        claim()))
                .allSatisfy(object -> assertCommon(object.getMetadata()));
        assertThat(egress.getSpec().getEgress().stream()
                        .flatMap(rule -> rule.getPorts().stream())
                        .map(port -> port.getPort().getIntVal()))
                .containsOnly(3000, 4000, 5000, 53, 5353, 443);

        world.patch("{\"spec\":{\"networkPolicy\":{\"egress\":{\"enabled\":false}}}}");
        world.until("no policy", () -> get(NetworkPolicy.class, "demo-egress") == null);
    }

    private static void assertCommon(ObjectMeta metadata) {
        assertThat(metadata.getLabels()).containsEntry("team", "shop");
        assertThat(metadata.getAnnotations()).containsEntry("example.org/cost", "a");
    }

    private PersistentVolumeClaim claim() {
        return get(PersistentVolumeClaim.class, "data-demo-0");
    }

    @Test
    void changeClaimsButNotTheirImmutableTemplate() {
        world.apply(ONE + "commonMetadata: {labels: {team: old, gone: soon}}\n");
        world.until("a member", () -> world.isStable(1));
        var before = get(StatefulSet.class, "demo").getSpec();
        world.patch("""
            {"spec":{"commonMetadata":{"labels":{"team":"shop","gone":null},
              "annotations":{"example.org/cost":"a","argocd.argoproj.io/sync-options":"Prune=true"}}}}
            """);
        world.until(
                "the change",
                () -> world.isStable(1) && !claim().getMetadata().getLabels().containsKey("gone"));
        assertCommon(claim().getMetadata());
        assertCommon(get(Pod.class, "demo-0").getMetadata());
        assertThat(claim().getMetadata().getAnnotations())
                .containsEntry(Names.ARGO_SYNC_OPTIONS, "Prune=false,Delete=false");
        var after = get(StatefulSet.class, "demo").getSpec();
        assertThat(after.getVolumeClaimTemplates()).isEqualTo(before.getVolumeClaimTemplates());
        assertThat(after.getSelector()).isEqualTo(before.getSelector());
    }
}
