package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.claim;
import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.runningPod;
import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Outcome;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan says of objects that need other objects, or that Kubernetes would not run again. */
class ReferencesTest extends PlannerTestBase {
    private static final Manifest ACCOUNT = Manifest.of("ServiceAccount", "serviceaccounts/shop/ci");
    private static final Manifest TOKEN = SECRET.with("", "{'type': 'kubernetes.io/service-account-token'}")
            .with(
                    "/metadata/annotations",
                    "{'kubernetes.io/service-account.name': 'ci',"
                            + " 'kubernetes.io/service-account.uid': 'uid:serviceaccounts/shop/ci'}");
    private static final Manifest NODE = Manifest.of("Node", "minions/n1");
    private static final Manifest POD = runningPod("shop/p");
    private static final Manifest JOB = Manifest.of("Job", "jobs/shop/j");

    @BeforeEach
    void deleteNamespace() {
        deleted(SHOP);
    }

    @Test
    void aTokenFollowsItsServiceAccount() {
        deleted(ACCOUNT, TOKEN);
        assertThat(stages(NAMESPACE)).containsExactly(stage(ACCOUNT), stage(TOKEN), stage(SHOP));

        deleted(ACCOUNT.encrypted(), TOKEN.encrypted());
        assertThat(stages(NAMESPACE)).containsExactly(stage(ACCOUNT), stage(TOKEN), stage(SHOP));

        deleted(ACCOUNT.ownedBy(SHOP), TOKEN);
        assertThat(stages(NAMESPACE)).containsExactly(stage(SHOP), stage(ACCOUNT), stage(TOKEN));
    }

    @Test
    void aTokenNeedsTheSameServiceAccount() {
        deleted(ACCOUNT.terminating(), TOKEN);
        assertLost(TOKEN, "Kubernetes would delete it again, because serviceaccounts shop/ci does not return");

        created(ACCOUNT.anew());
        assertLost(TOKEN, "Kubernetes would delete it again, because serviceaccounts shop/ci is not the object");

        deleted(TOKEN.with("", "{'type': 'Opaque'}"));
        assertRestored(TOKEN);
    }

    @Test
    void aCrdBringsBackWhatOtherControllersDeletedWithItsObjects() {
        Manifest legacy = service("shop/legacy", "{}").ownedBy(WIDGET);
        Manifest endpoints = Manifest.of("Endpoints", "services/endpoints/shop/legacy");
        untouched(SHOP);
        deleted(CRD, WIDGET, ACCOUNT.ownedBy(WIDGET), TOKEN, legacy, endpoints, mirrorOf(endpoints));

        assertThat(stages(DEFINITION))
                .containsExactly(stage(WIDGET), stage(CRD), stage(ACCOUNT, legacy), stage(TOKEN, endpoints));
        assertThat(plan(DEFINITION).counts()).containsEntry("endpointslices", Map.of(Outcome.SKIP, 1L));
        assertThat(losses(DEFINITION)).isEmpty();
    }

    @Test
    void endpointsWaitForTheirServiceButTheirSliceDoesNot() {
        Manifest endpoints = Manifest.of("Endpoints", "services/endpoints/shop/legacy");
        deleted(service("shop/legacy", "{}"), endpoints, mirrorOf(endpoints));
        assertRestored(mirrorOf(endpoints));

        deleted(service("shop/legacy", "{}").terminating());
        assertBroken(endpoints, "services shop/legacy");
        assertLost(mirrorOf(endpoints), "Kubernetes would delete it again");
    }

    private static Manifest mirrorOf(Manifest endpoints) {
        return Manifest.of("EndpointSlice", "endpointslices/shop/mirror")
                .with(
                        "/metadata/labels",
                        "{'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',"
                                + " 'kubernetes.io/service-name': 'legacy'}")
                .controlledBy(endpoints);
    }

    @Test
    void aSnapshotNeedsItsContent() {
        Manifest snapshot = Manifest.of("VolumeSnapshot", "snapshot.storage.k8s.io/volumesnapshots/shop/s")
                .with("/metadata", "{'finalizers': ['snapshot.storage.kubernetes.io/volumesnapshot-bound-protection']}")
                .with("/status", "{'boundVolumeSnapshotContentName': 'c'}");
        Manifest content = Manifest.of("VolumeSnapshotContent", "snapshot.storage.k8s.io/volumesnapshotcontents/c")
                .with("/spec/volumeSnapshotRef", "{'uid': 'uid:" + snapshot.path() + "'}");
        deleted(snapshot, content);
        assertLost(snapshot, "its data was deleted with its content c");

        created(content.terminating());
        assertLost(snapshot, "its data was deleted");
        created(content.with("/spec/volumeSnapshotRef", "{'uid': 'other'}"));
        assertLost(snapshot, "its content c is now bound to another snapshot");
        untouched(content);
        assertRestored(snapshot);
        assertThat(warnings(NAMESPACE)).isEmpty();
    }

    @Test
    void aLocalVolumeNeedsItsNode() {
        String term = "{'matchExpressions': [{'key': 'kubernetes.io/hostname', 'operator': 'In', 'values': ['n1']}]}";
        untouched(DATA.volume().with("/spec/nodeAffinity/required", "{'nodeSelectorTerms': [" + term + "]}"));
        deleted(DB, DATA);
        assertRestored(DATA); // a node can have another name than its host

        deleted(NODE);
        assertBroken(DATA, "its volume is on the deleted node n1");
        assertBroken(DB, "persistentvolumeclaims shop/data-db-0");
        created(NODE.anew());
        assertRestored(DATA);
    }

    @Test
    void aPodNeedsItsNodeEvenIfItHasEnded() {
        deleted(POD, NODE);
        assertLost(POD, "its node n1 is gone");
        assertThat(warnings(NAMESPACE)).isEmpty();

        deleted(POD.with("/status", "{'phase': 'Succeeded'}"));
        created(NODE.terminating());
        assertLost(POD, "its node n1 is gone");
        created(NODE.anew());
        assertRestored(POD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            NoSchedule | {'key': 'other'}                                            | true
            NoExecute  | {'key': 'other', 'operator': 'Exists'}                      | false
            NoExecute  | {'operator': 'Exists'}                                      | true
            NoExecute  | {'key': 'k', 'value': 'v', 'effect': 'NoExecute'}           | true
            NoExecute  | {'key': 'k', 'value': 'w'}                                  | false
            NoExecute  | {'key': 'k', 'value': 'v', 'effect': 'NoSchedule'}          | false
            NoExecute  | {'key': 'k', 'operator': 'Exists', 'tolerationSeconds': 300} | false
            """)
    void aPodDoesNotReturnToANodeThatEvictsIt(String effect, String toleration, boolean returns) {
        untouched(NODE.with("/spec", "{'taints': [{'key': 'k', 'value': 'v', 'effect': '" + effect + "'}]}"));
        deleted(POD.with("/spec", "{'tolerations': [" + toleration + "]}"));

        if (returns) {
            assertRestored(POD);
        } else {
            assertLost(POD, "its node n1 would evict it, because of the taint k");
        }
    }

    @Test
    void aPodThatMustNotRestartReturnsOnlyIfItWasNotRunning() {
        Manifest once = POD.with("/spec", "{'restartPolicy': 'Never'}");
        untouched(NODE);
        deleted(once);
        assertLost(POD, "it was running with the restartPolicy Never");

        Manifest pending = once.with("/status", "{'phase': 'Pending'}");
        deleted(pending.with("/status", "{'initContainerStatuses': [{'state': {'running': {}}}]}"));
        assertLost(POD, "it was running");
        deleted(pending);
        assertRestored(POD);
        deleted(POD.with("/spec", "{'restartPolicy': 'OnFailure'}"));
        assertRestored(POD);
    }

    @Test
    void aPodWithDevicesReturnsOnlyIfItIsStillToBeScheduled() {
        Manifest user = POD.with("/spec", "{'resourceClaims': [{'resourceClaimName': 'gpu'}]}");
        untouched(NODE);
        deleted(user);
        assertLost(POD, "Kubernetes would free its devices");

        deleted(user.with("/spec", "{'nodeName': null}").with("/status", "{'phase': 'Pending'}"));
        assertRestored(POD);
    }

    @Test
    void aFinishedJobIsSkippedIfItExpiresWithinTwoMinutes() {
        Manifest done = JOB.with(
                "/status",
                "{'conditions': [{'type': 'Complete', 'status': 'True', 'lastTransitionTime': '" + TIME + "'}]}");
        deleted(done.with("/spec", "{'ttlSecondsAfterFinished': 119}"));
        assertThat(plan(NAMESPACE).counts()).containsEntry("jobs", Map.of(Outcome.SKIP, 1L));

        deleted(done.with("/spec", "{'ttlSecondsAfterFinished': 120}"));
        assertRestored(JOB);
    }

    @Test
    void anUnfinishedJobIsLostAtItsDeadline() {
        Manifest started = JOB.with("/status", "{'startTime': '2026-03-01T11:00:00Z'}");
        Manifest late = started.with("/spec", "{'activeDeadlineSeconds': 600}");
        deleted(late);
        assertBroken(JOB, "its activeDeadlineSeconds end at 2026-03-01T11:10:00Z");
        assertThat(warnings(NAMESPACE)).isEmpty();

        deleted(late.with("/spec", "{'suspend': true}"));
        assertRestored(JOB);
        deleted(started.with("/spec", "{'activeDeadlineSeconds': 7200}"));
        assertRestored(JOB);
        deleted(started.with("/spec", "{'activeDeadlineSeconds': " + Long.MAX_VALUE + "}"));
        assertRestored(JOB);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            pods | /spec | {'serviceAccountName': 'x'} | serviceaccounts/shop/x
            pods | /spec | {'volumes': [{'name': 'v', 'ephemeral': {}}]} | persistentvolumeclaims/shop/user-v
            deployments | /spec/template/spec | {'nodeName': 'x'} | minions/x
            deployments | /spec/template/spec | {'priorityClassName': 'x'} | priorityclasses/x
            daemonsets | /spec/template/spec | {'runtimeClassName': 'x'} | runtimeclasses/x
            replicasets | /spec/template/spec | {'resourceClaims': [{'resourceClaimName': 'x'}]} | resourceclaims/shop/x
            controllers | /spec/template/spec | {'resourceClaims': [{'resourceClaimTemplateName': 'x'}]} | resourceclaimtemplates/shop/x
            jobs | /spec/template/spec | {'volumes': [{'persistentVolumeClaim': {'claimName': 'x'}}]} | persistentvolumeclaims/shop/x
            cronjobs | /spec/jobTemplate/spec/template/spec | {'volumes': [{}, {'configMap': {'name': 'x'}}]} | configmaps/shop/x
            pods | /spec | {'volumes': [{'secret': {'secretName': 'x'}}]} | secrets/shop/x
            pods | /spec | {'volumes': [{'projected': {'sources': [{'secret': {'name': 'x'}}]}}]} | secrets/shop/x
            pods | /spec | {'containers': [{'envFrom': [{'configMapRef': {'name': 'x'}}]}]} | configmaps/shop/x
            pods | /spec | {'initContainers': [{'env': [{'valueFrom': {'secretKeyRef': {'name': 'x'}}}]}]} | secrets/shop/x
            statefulsets | /spec | {'serviceName': 'x'} | services/specs/shop/x
            rolebindings | /roleRef | {'kind': 'Role', 'name': 'x'} | roles/shop/x
            rolebindings | /roleRef | {'kind': 'ClusterRole', 'name': 'x'} | clusterroles/x
            ingress | /spec | {'ingressClassName': 'x'} | ingressclasses/x
            ingress | /spec | {'rules': [{'http': {'paths': [{'backend': {'service': {'name': 'x'}}}]}}]} | services/specs/shop/x
            ingress | /spec | {'tls': [{'secretName': 'x'}]} | secrets/shop/x
            horizontalpodautoscalers | /spec/scaleTargetRef | {'kind': 'Deployment', 'name': 'x'} | deployments/shop/x
            resourceclaims | /spec/devices | {'requests': [{'exactly': {'deviceClassName': 'x'}}]} | deviceclasses/x
            resourceclaimtemplates | /spec/spec/devices | {'requests': [{'firstAvailable': [{'deviceClassName': 'x'}]}]} | deviceclasses/x
            persistentvolumeclaims | /spec | {'storageClassName': 'x'} | storageclasses/x
            persistentvolumeclaims | /spec/dataSource | {'kind': 'VolumeSnapshot', 'name': 'x'} | snapshot.storage.k8s.io/volumesnapshots/shop/x
            """)
    void anObjectIsLostWithWhatItUses(String directory, String pointer, String fields, String path) {
        Manifest user = Manifest.of("User", directory + "/shop/user").with(pointer, fields);
        Manifest used = Manifest.of("Used", path);
        deleted(user);
        assertRestored(user); // it did not work before either

        deleted(used.terminating());
        assertBroken(user, path.substring(path.lastIndexOf('/') + 1));

        created(used.anew());
        assertRestored(user);
    }

    @Test
    void whatAnObjectCanDoWithoutIsNoLoss() {
        String volume = "{'volumes': [{'secret': {'secretName': 's', 'optional': %s}}]}";
        Manifest bound = claim("shop/data", "pv-1").with("/spec", "{'storageClassName': 'x'}");
        untouched(bound.volume());
        deleted(
                SECRET.terminating(),
                Manifest.of("StorageClass", "storageclasses/x"),
                Manifest.of("ClusterRole", "clusterroles/x"),
                bound,
                Manifest.of("RoleBinding", "rolebindings/shop/b").with("/roleRef", "{'kind': 'Role', 'name': 'x'}"),
                WEB.with("/spec/template/spec", volume.formatted(true)),
                DB.with("/spec", "{'replicas': 0}").with("/spec/template/spec", volume.formatted(false)),
                JOB.with("/spec/template/spec", volume.formatted(false))
                        .with("/status", "{'conditions': [{'type': 'Failed', 'status': 'True'}]}"));

        assertThat(plan(NAMESPACE).losses()).singleElement().asString().startsWith("secrets shop/s: ");
    }
}
