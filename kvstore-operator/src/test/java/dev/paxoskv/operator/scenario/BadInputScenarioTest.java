package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.dependent.Applier;
import dev.paxoskv.operator.dependent.MemberOptions;
import dev.paxoskv.operator.dependent.MemberSet;
import dev.paxoskv.operator.dependent.SetChange;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.plan.Action;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimConditionBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests mistakes of users, and conflicts with foreign objects. The operator must keep all data, and say what to do. */
@Tag("full")
class BadInputScenarioTest {

    private static final int STEPS = 30;

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    @AfterEach
    void stop() {
        var _ = expandableClass().delete();
        world.close();
    }

    private void createThreeMembers() {
        world.apply(OperatorHarness.THREE);
        world.until("three members", () -> world.isStable(3));
    }

    private Resource<StatefulSet> set() {
        return world.client.apps().statefulSets().inNamespace(world.namespace).withName("demo");
    }

    private Resource<Service> service() {
        return world.client.services().inNamespace(world.namespace).withName("demo");
    }

    private static String image(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage();
    }

    private void runManySteps() {
        int[] steps = {0};
        world.until("many steps", () -> ++steps[0] >= STEPS);
    }

    /** The resource definition rejects this. The operator does too, in case an older definition is installed. */
    @Test
    void rejectsEvenNumberOfMembers() {
        createThreeMembers();
        try {
            world.patch("{\"spec\":{\"replicas\":4}}");
        } catch (KubernetesClientException e) {
            assertThat(world.mock).as("the mock has no validation rules").isNull();
            assertThat(e.getMessage()).contains("replicas must be odd");
            return;
        }
        world.until("the reason EvenReplicas", () -> world.has("SpecAccepted", "False", "EvenReplicas"));
        assertThat(world.events("EvenReplicas")).hasSize(1);
        assertThat(world.nodes.voters()).containsExactly(0, 1, 2);
        assertThat(set().get().getSpec().getReplicas()).isEqualTo(3);
        world.patch("{\"spec\":{\"replicas\":3}}");
        world.until("the accepted spec", () -> world.isStable(3) && world.has("SpecAccepted", "True", "Accepted"));
    }

    @Test
    void replacesMemberWithLostDiskWhileSpecIsRejected() {
        createThreeMembers();
        String lost = world.memberId(1);
        world.patch("{\"spec\":{\"version\":\"1.3.0\"}}");
        world.until("the reason VersionSkew", () -> world.has("SpecAccepted", "False", "VersionSkew"));
        world.kubelet.loseDisk(1);
        world.until(
                "a new member",
                () -> world.nodes.voters().equals(List.of(0, 1, 2))
                        && !world.memberId(1).equals(lost));
    }

    /** Not every storage class supports this. */
    @Test
    void reportsRejectedGrowthUntilVolumesHaveTheirSize() {
        assumeTrue(world.mock != null, "needs the mock to reject the change with a known message");
        createThreeMembers();
        Objects.requireNonNull(world.mock)
                .reject("PATCH .*/persistentvolumeclaims/.*", "the storage class cannot expand volumes", "");
        world.patch("{\"spec\":{\"storage\":{\"size\":\"2Gi\"}}}");
        world.until("the rejection", () -> world.has("Degraded", "True", "ActionRejected"));
        for (int i = 0; i < 10; i++) {
            world.untilReconciliations(1);
            assertThat(world.has("Ready", "False", "SpecNotApplied")).isTrue();
            assertThat(world.condition("Degraded").orElseThrow().getMessage())
                    .isEqualTo("the storage class cannot expand volumes");
        }
    }

    @Test
    void isReadyOnlyWhenVolumesHaveTheirNewSize() {
        createThreeMembersWithExpandableVolumes();
        reportCapacity("1Gi", null);
        world.patch("{\"spec\":{\"storage\":{\"size\":\"2Gi\"}}}");
        world.until(
                "waiting for the storage",
                () -> world.has("Progressing", "True", "ResizingStorage")
                        && world.condition("Progressing")
                                .orElseThrow()
                                .getMessage()
                                .endsWith("still has 1Gi"));
        assertThat(world.has("Ready", "False", "SpecNotApplied")).isTrue();
        reportCapacity("1Gi", "no space left in the pool");
        world.until("the error", () -> world.has("Degraded", "True", "ActionRejected"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).endsWith("no space left in the pool");
        reportCapacity("2Gi", null);
        world.until("three members", () -> world.isStable(3) && world.has("Degraded", "False", "AsExpected"));
    }

    /** Kubernetes grows only bound claims of a class that allows it. */
    private void createThreeMembersWithExpandableVolumes() {
        var _ = expandableClass().create();
        world.apply(OperatorHarness.THREE.replace("1Gi", "1Gi, storageClassName: " + world.namespace));
        world.until("three members", () -> world.isStable(3));
    }

    private Resource<StorageClass> expandableClass() {
        return world.client.resource(new StorageClassBuilder()
                .withNewMetadata()
                .withName(world.namespace)
                .endMetadata()
                .withProvisioner("example.org/none")
                .withAllowVolumeExpansion(true)
                .build());
    }

    /** Sets the status of all claims, as the storage does. */
    private void reportCapacity(String size, @Nullable String error) {
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            var _ = claim(ordinal)
                    .editStatus(claim -> new PersistentVolumeClaimBuilder(claim)
                            .withStatus(new PersistentVolumeClaimStatusBuilder()
                                    .withPhase("Bound")
                                    .addToCapacity("storage", new Quantity(size))
                                    .withConditions(
                                            error == null
                                                    ? List.of()
                                                    : List.of(new PersistentVolumeClaimConditionBuilder()
                                                            .withType("ControllerResizeError")
                                                            .withStatus("True")
                                                            .withMessage(error)
                                                            .build()))
                                    .build())
                            .build());
        }
    }

    @Test
    void revertsEditOfStatefulSet() {
        createThreeMembers();
        List<String> before = world.podUids();
        var _ = set().edit(set -> {
            set.getSpec().getTemplate().getSpec().getContainers().getFirst().setImage("example.org/other:9");
            return set;
        });
        world.until(
                "the old template", () -> image(set().get()).equals("example.org/paxoskv:1.0.0") && world.isStable(3));
        assertThat(world.podUids()).containsExactlyInAnyOrderElementsOf(before);
    }

    /**
     * The edited template makes all pods look outdated. The operator must restore the template, but not restart the pods.
     */
    @Test
    void revertsEditDuringDowntimeWithoutRestarts() {
        createThreeMembers();
        List<String> before = world.podUids();
        String revision = set().get().getStatus().getUpdateRevision();
        world.stopOperator();
        var _ = set().edit(set -> {
            set.getSpec().getTemplate().getSpec().getContainers().getFirst().setImage("example.org/other:9");
            return set;
        });
        world.until(
                "a new revision", () -> !revision.equals(set().get().getStatus().getUpdateRevision()));
        world.restartOperator();
        world.until(
                "the old template", () -> image(set().get()).equals("example.org/paxoskv:1.0.0") && world.isStable(3));
        assertThat(world.podUids()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void recreatesDeletedStatefulSetWithoutRestarts() {
        createThreeMembers();
        List<String> before = world.podUids();
        String old = set().get().getMetadata().getUid();
        // Without a garbage collector, no objects are orphaned.
        var _ = set().withPropagationPolicy(
                        world.controllers == null ? DeletionPropagation.ORPHAN : DeletionPropagation.BACKGROUND)
                .delete();
        world.until(
                "a new StatefulSet",
                () -> set().get() != null
                        && !old.equals(set().get().getMetadata().getUid())
                        && set().get().getSpec().getReplicas() == 3);
        world.until("three members", () -> world.isStable(3));
        assertThat(world.podUids()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(world.nodes.formed).isOne();
    }

    private MemberOptions options() {
        return MemberOptions.of(set().get().getSpec().getTemplate().getMetadata());
    }

    /** An operator decides to create the StatefulSet, and pauses. Meanwhile, another operator creates it. */
    @Test
    void lateCreationDoesNotChangeStatefulSet() {
        createThreeMembers();
        world.stopOperator();
        SetChange late = new SetChange(
                new Action.CreateSet(1), null, false, new PodDefaults("example.org/paxoskv", false), options());
        MemberSet sets = new MemberSet(new Applier(world.client));
        assertThatThrownBy(() -> sets.apply(world.resource(), late))
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        conflict -> assertThat(conflict.getCode()).isEqualTo(409));
        assertThat(set().get().getSpec().getReplicas()).isEqualTo(3);
    }

    /** The StatefulSet in the informer's cache is from before the edit, and so already matches the reverted spec. */
    @Test
    void revertsEditDespiteOutdatedCache() {
        assumeTrue(world.mock != null, "a real controller changes the version of the StatefulSet at any time");
        createThreeMembers();
        world.stopOperator();
        SetChange cached =
                new SetChange(null, set().get(), false, new PodDefaults("example.org/paxoskv", false), options());
        MemberSet sets = new MemberSet(new Applier(world.client));
        world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
        assertThat(sets.apply(world.resource(), cached)).isTrue();
        world.patch("{\"spec\":{\"version\":\"1.0.0\"}}");
        assertThatThrownBy(() -> sets.apply(world.resource(), cached))
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        conflict -> assertThat(conflict.getCode()).isEqualTo(409));
    }

    /** The resource definition does not check the containers of the user. */
    @Test
    void reportsInvalidContainerAndKeepsMembers() {
        createThreeMembers();
        List<String> before = world.podUids();
        world.patch("{\"spec\":{\"podTemplate\":{\"sidecars\":[{\"name\":\"logs\",\"ports\":\"nine\"}]}}}");
        world.until("the reason ObjectRejected", () -> world.has("Degraded", "True", "ObjectRejected"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).startsWith("spec.podTemplate is invalid: ");
        assertThat(world.has("Ready", "False", "SpecNotApplied")).isTrue();
        world.patch("{\"spec\":{\"podTemplate\":null}}");
        world.until("three members", () -> world.isStable(3) && world.has("Degraded", "False", "AsExpected"));
        assertThat(world.podUids()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void revertsEditAndDeletionOfService() {
        createThreeMembers();
        var _ = service().edit(service -> {
            service.getSpec().getSelector().put("paxoskv.dev/cluster", "other");
            return service;
        });
        world.until(
                "the original selector",
                () -> "demo".equals(service().get().getSpec().getSelector().get("paxoskv.dev/cluster")));
        var _ = service().delete();
        world.until("a new Service", () -> service().get() != null);
    }

    /** Kubernetes deletes the volume only after the pod stops. Until then, the operator must replace the member. */
    @Test
    void replacesMemberWhoseClaimIsDeleted() {
        createThreeMembers();
        String old = world.memberId(2);
        var _ = claim(2).delete();
        waitForReplacement(2, old);
    }

    /** Users sometimes remove the finalizers of a claim that remains Terminating. */
    @Test
    void replacesMemberWhoseClaimIsForceDeleted() {
        createThreeMembers();
        String old = world.memberId(2);
        var _ = claim(2).edit(claim -> {
            claim.getMetadata().setFinalizers(List.of());
            return claim;
        });
        var _ = claim(2).delete();
        waitForReplacement(2, old);
    }

    private void waitForReplacement(int ordinal, String old) {
        world.until(
                "a new member",
                () -> world.isStable(3) && !world.memberId(ordinal).equals(old));
        assertThat(world.events("ClaimDeleted")).isNotEmpty();
        assertThat(world.nodes.formed).isOne();
    }

    private Resource<PersistentVolumeClaim> claim(int ordinal) {
        return world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .withName("data-demo-" + ordinal);
    }

    @Test
    void reusesDataAfterDeletionDuringRollout() {
        createThreeMembers();
        String cluster = Objects.requireNonNull(world.resource().getStatus().clusterId());
        world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
        world.until("a restarted pod", () -> world.has("Progressing", "True", "RollingUpdate"));
        world.deleteWithOwnedObjects();
        world.requests.writes.clear();
        runManySteps();
        assertThat(world.requests.writes).isEmpty();
        world.apply(OperatorHarness.THREE.replace("1.0.0", "1.1.0"));
        world.until("three members", () -> world.isStable(3));
        assertThat(world.resource().getStatus().clusterId()).isEqualTo(cluster);
        assertThat(world.nodes.formed).isOne();
    }

    @Test
    void keepsForeignStatefulSetAndReportsIt() {
        world.client.resource("""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: demo}
            spec:
              replicas: 2
              serviceName: other
              selector: {matchLabels: {app: other}}
              template:
                metadata: {labels: {app: other}}
                spec: {containers: [{name: other, image: "example.org/other:1"}]}
            """).inNamespace(world.namespace).create();
        world.controllers = null;
        world.apply(OperatorHarness.THREE);
        world.until("the reason ObjectRejected", () -> world.has("Degraded", "True", "ObjectRejected"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains("StatefulSet \"demo\"");
        assertThat(world.events("ObjectRejected")).isNotEmpty();
        runManySteps();
        assertThat(image(set().get())).isEqualTo("example.org/other:1");
        assertThat(set().get().getSpec().getReplicas()).isEqualTo(2);
    }

    private Resource<PersistentVolumeClaim> foreignClaim(int ordinal) {
        Resource<PersistentVolumeClaim> claim = world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .withName("data-demo-" + ordinal);
        var _ = world.client
                .resource("""
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: data-demo-%d, labels: {app: other}}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
                    """.formatted(ordinal))
                .inNamespace(world.namespace)
                .create();
        return claim;
    }

    private void assertReported(Resource<PersistentVolumeClaim> claim) {
        String version = claim.get().getMetadata().getResourceVersion();
        world.until("the reason ForeignClaim", () -> world.has("Degraded", "True", "ForeignClaim"));
        runManySteps();
        assertThat(world.condition("Degraded").orElseThrow().getMessage())
                .contains(claim.get().getMetadata().getName(), "paxoskv.dev/cluster=demo");
        assertThat(world.events("ForeignClaim")).hasSize(1);
        assertThat(claim.get().getMetadata().getResourceVersion()).isEqualTo(version);
    }

    @Test
    void startsNoPodOnAClaimFromAnotherNamespace() {
        Resource<PersistentVolumeClaim> claim = foreignClaim(0);
        label(claim, "demo");
        recordNamespace(claim, "\"production\"");
        world.apply(OperatorHarness.THREE);
        world.until("the reason CopiedClaim", () -> world.has("Degraded", "True", "CopiedClaim"));
        runManySteps();
        assertThat(world.podUids()).isEmpty();
        var _ = claim.delete();
        world.until("three members", () -> world.isStable(3));
        assertThat(claim.get().getMetadata().getAnnotations()).containsEntry(Names.NAMESPACE, world.namespace);

        recordNamespace(claim, "null"); // as an older operator left it
        world.until(
                "the namespace is recorded",
                () -> world.namespace.equals(
                        claim.get().getMetadata().getAnnotations().get(Names.NAMESPACE)));
    }

    private static void recordNamespace(Resource<PersistentVolumeClaim> claim, String json) {
        var _ = claim.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"annotations\":{\"" + Names.NAMESPACE + "\":" + json + "}}}");
    }

    @Test
    void doesNotBootstrapOnForeignClaim() {
        Resource<PersistentVolumeClaim> claim = foreignClaim(0);
        world.apply(OperatorHarness.THREE);
        assertReported(claim);
        assertThat(world.podUids()).isEmpty();
        assertThat(world.nodes.formed).isZero();
        var _ = claim.delete();
        world.until("three members", () -> world.isStable(3) && world.has("Degraded", "False", "AsExpected"));
    }

    /** The operator still manages the existing members. With the right label, a claim belongs to the cluster. */
    @Test
    void doesNotScaleUpToForeignClaim() {
        createThreeMembers();
        Resource<PersistentVolumeClaim> claim = foreignClaim(3);
        world.patch("{\"spec\":{\"replicas\":5}}");
        assertReported(claim);
        assertThat(set().get().getSpec().getReplicas()).isEqualTo(3);
        List<String> before = world.podUids();
        world.patch("{\"spec\":{\"restartedAt\":\"2026-01-01T00:00:00Z\"}}");
        world.until(
                "only new pods",
                () -> Objects.equals(world.resource().getStatus().readyReplicas(), 3)
                        && world.podUids().stream().noneMatch(before::contains));
        assertThat(set().get().getSpec().getReplicas()).isEqualTo(3);
        label(claim, "demo");
        world.until("five members", () -> world.isStable(5) && world.has("Degraded", "False", "AsExpected"));
    }

    /** A missing label must not affect the member. */
    @Test
    void reportsClaimWithoutLabelAndKeepsItsMember() {
        createThreeMembers();
        List<String> before = world.podUids();
        Resource<PersistentVolumeClaim> claim = world.client
                .persistentVolumeClaims()
                .inNamespace(world.namespace)
                .withName("data-demo-1");
        world.stopOperator();
        label(claim, null);
        world.restartOperator();
        assertReported(claim);
        assertThat(world.podUids()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(world.nodes.voters()).containsExactly(0, 1, 2);
        label(claim, "demo");
        world.until("three members", () -> world.isStable(3) && world.has("Degraded", "False", "AsExpected"));
    }

    private static void label(Resource<PersistentVolumeClaim> claim, @Nullable String cluster) {
        var _ = claim.edit(found -> {
            if (cluster == null) {
                found.getMetadata().getLabels().remove("paxoskv.dev/cluster");
            } else {
                found.getMetadata().getLabels().put("paxoskv.dev/cluster", cluster);
            }
            return found;
        });
    }

    @Test
    void doesNotBootstrapWithForeignConfigMap() {
        world.client.resource("""
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: demo-formed}
            data: {clusterId: "00000000000000ff", memberId: "0000000000000001"}
            """).inNamespace(world.namespace).create();
        world.apply(OperatorHarness.THREE);
        world.until("the reason ActionRejected", () -> world.has("Degraded", "True", "ActionRejected"));
        assertThat(world.condition("Degraded").orElseThrow().getMessage()).contains("ConfigMap \"demo-formed\"");
        assertThat(world.events("RecordBootstrapRejected")).hasSize(1);
        assertThat(world.nodes.formed).isZero();
        var _ = world.client
                .configMaps()
                .inNamespace(world.namespace)
                .withName("demo-formed")
                .delete();
        world.until("three members", () -> world.isStable(3));
    }
}
