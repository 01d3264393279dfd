package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.claim;
import static dev.paxoskv.node.tools.undo.kubernetes.Manifest.service;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.tools.undo.kubernetes.UndoPlan.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The plans for a namespace and a CRD, from two states in memory. */
class PlannerTest extends PlannerTestBase {
    @Test
    void writesOwnersFirstAndTheNamespaceLast() {
        Manifest web = WEB.controlledBy(WIDGET);
        Manifest revisionOfWeb = Manifest.of("ConfigMap", "configmaps/shop/a").controlledBy(web);
        untouched(CRD);
        deleted(SHOP, WIDGET, web, revisionOfWeb, SECRET);

        assertThat(stages(NAMESPACE))
                .containsExactly(stage(WIDGET, SECRET), stage(web), stage(revisionOfWeb), stage(SHOP));
        assertThat(plan(NAMESPACE).targetStage()).isEqualTo(3);
        assertThat(losses(NAMESPACE) + warnings(NAMESPACE)).isEmpty();
    }

    @Test
    void findsAllKindsAndNothingThatOnlyHasTheName() {
        Manifest headless = service("shop/web", "{'clusterIP': 'None'}");
        Manifest ingress = Manifest.of("Ingress", "ingress/shop/i");
        deleted(SHOP, WIDGET, headless, ingress);
        deleted(
                Manifest.of("ClusterRole", "clusterroles/shop"),
                Manifest.of("Shop", "example.com/shop/cluster-wide"),
                Manifest.of("Region", "example.com/regions/shop"),
                Manifest.of("Other", "nodes/shop/not-of-an-api-server"),
                Manifest.of("Secret", "secrets/shop-2/shop"),
                Manifest.of("Secret", "secrets/other/shop"));

        assertThat(stages(NAMESPACE)).containsExactly(stage(WIDGET, ingress, headless), stage(SHOP));
        assertThat(plan(NAMESPACE).counts())
                .containsOnlyKeys("widgets.example.com", "services", "ingresses", "namespaces");
    }

    @Test
    void aNamespaceCanHaveTheNameOfADirectory() {
        Manifest own = service("specs/a", "{}");
        deleted(Manifest.namespace("specs"), own, service("other/b", "{}"));

        assertThat(stages(NamespaceOrCrd.namespace("/registry", "specs")))
                .containsExactly(stage(own), "namespaces/specs");
    }

    @Test
    void takesAnotherPrefixWithOrWithoutSlashes() {
        then.put("/a.io/b/" + SHOP.path(), SHOP.value(), 1, 0);
        then.put("/a.io/b/" + SECRET.path(), SECRET.value(), 2, 0);
        deleted(WEB);

        for (String prefix : List.of("/a.io/b", "a.io/b/")) {
            NamespaceOrCrd target = NamespaceOrCrd.namespace(prefix, "shop");
            assertThat(stages(NamespaceOrCrd.ofKey(target.key()))).containsExactly(stage(SECRET), stage(SHOP));
        }
        assertRefused(NAMESPACE, "did not exist at revision 42", "--etcd-prefix");
    }

    @Test
    void readsOnlyTheValuesThatItNeedsWithFewRequests() {
        Manifest other = Manifest.of("Secret", "secrets/other/big");
        untouched(other, Manifest.of("Node", "minions/n1"));
        deleted(SHOP, Manifest.of("Event", "events/shop/e"));
        then.put("/registry/leased/shop/l", "", 1, 7);
        IntStream.range(0, 5000).forEach(i -> deleted(Manifest.of("ConfigMap", "configmaps/shop/" + i)));

        UndoPlan plan = plan(NAMESPACE);

        assertThat(plan.counts())
                .containsEntry("configmaps", Map.of(Outcome.RESTORE, 5000L))
                .containsEntry("events", Map.of(Outcome.SKIP, 1L))
                .containsEntry("leased", Map.of(Outcome.SKIP, 1L));
        assertThat(then.valuesRead).allMatch(key -> key.contains("configmaps") || key.equals(SHOP.key()));
        assertThat(now.valuesRead).isEmpty();
        assertThat(then.ranges).isEqualTo(4);
    }

    @Test
    void refusesMoreObjectsThanItsLimit() {
        deleted(SHOP);
        IntStream.range(1, Inventory.MAX_OBJECTS).forEach(i -> then.put("/registry/secrets/shop/" + i, "", 1, 0));
        assertThat(Inventory.read(NAMESPACE.registry(), then, (_, _) -> true, _ -> {})
                        .all())
                .hasSize(Inventory.MAX_OBJECTS);

        deleted(SECRET);
        assertRefused(NAMESPACE, "more than 200000 objects");
    }

    @Test
    void whatTheNamespaceOwnsFollowsItWithTheUsersOfSuchClaims() {
        Manifest data = DATA.ownedBy(SHOP);
        Manifest binding =
                Manifest.of("ClusterRoleBinding", "clusterrolebindings/b").ownedBy(SHOP);
        untouched(data.volume());
        deleted(SHOP, data, DB, SECRET, binding);

        assertThat(stages(NAMESPACE)).containsExactly(stage(SECRET), stage(SHOP), stage(data), stage(DB));
        assertThat(losses(NAMESPACE)).startsWith("clusterrolebindings b: it is cluster-wide");
    }

    @Test
    void ownersInACycleShareATransaction() {
        deleted(SHOP, WEB.ownedBy(SECRET), SECRET.ownedBy(WEB));

        assertThat(stages(NAMESPACE)).containsExactly(WEB.path() + "+" + SECRET.path(), stage(SHOP));
    }

    @Test
    void skipsOnlyWhatControllersCreateAnew() {
        String managedBy = "{'endpointslice.kubernetes.io/managed-by': '%s-controller.k8s.io'}";
        Manifest selecting = service("shop/web", "{'selector': {'app': 'web'}}");
        Manifest manual = service("shop/legacy", "{}");
        Manifest endpoints = Manifest.of("Endpoints", "services/endpoints/shop/legacy");
        Manifest slice = Manifest.of("EndpointSlice", "endpointslices/shop/own");
        Manifest mirror = Manifest.of("EndpointSlice", "endpointslices/shop/mirror")
                .with("/metadata/labels", managedBy.formatted("endpointslicemirroring"))
                .controlledBy(endpoints);
        Manifest pod = Manifest.of("Pod", "pods/shop/web-1").controlledBy(WEB);
        Manifest bare = Manifest.of("Pod", "pods/shop/bare");
        deleted(SHOP, WEB, selecting, manual, endpoints, slice, mirror, pod, bare);
        deleted(
                Manifest.of("Endpoints", "services/endpoints/shop/web"),
                Manifest.of("EndpointSlice", "endpointslices/shop/web-x")
                        .with("/metadata/labels", managedBy.formatted("endpointslice")),
                claim("shop/web-1-scratch", "gone").controlledBy(pod));

        assertThat(stages(NAMESPACE))
                .containsExactly(
                        stage(WEB, slice, bare, manual, selecting), stage(endpoints), stage(mirror), stage(SHOP));
        assertThat(losses(NAMESPACE)).isEmpty();
        assertThat(warnings(NAMESPACE)).isEqualTo("pods shop/bare: was not finished, and runs again");
        deleted(Manifest.of("Pod", "pods/shop/c"), Manifest.of("Pod", "pods/shop/d"));
        assertThat(warnings(NAMESPACE)).startsWith("pods shop/bare, pods shop/c and 1 more: ");
    }

    @Test
    void warnsOfUnfinishedJobsAndOfWhatIsOutsideKubernetes() {
        String condition = "{'conditions': [{'type': 'Complete', 'status': '%s'}]}";
        deleted(
                SHOP,
                Manifest.of("Job", "jobs/shop/done").with("/status", condition.formatted("True")),
                Manifest.of("Job", "jobs/shop/open").with("/status", condition.formatted("False")),
                service("shop/lb", "{'type': 'LoadBalancer'}"),
                WIDGET.with("/metadata", "{'finalizers': ['example.com/bucket']}"),
                WEB.with("/metadata", "{'finalizers': ['addon.kubernetes.io/disk']}"),
                SECRET.with("/metadata", "{'finalizers': ['kubernetes.io/pvc-protection']}"));

        assertThat(plan(NAMESPACE).counts()).containsEntry("jobs", Map.of(Outcome.RESTORE, 2L));
        assertThat(warnings(NAMESPACE).lines())
                .containsExactly(
                        "services shop/lb: its load balancer does not return. A new one can have another address",
                        "jobs shop/open: was not finished, and runs again",
                        "deployments shop/web: what the finalizer addon.kubernetes.io/disk has removed does not return",
                        "widgets.example.com shop/w: what the finalizer example.com/bucket has removed does not return");
    }

    @Test
    void whatWasBeingDeletedStaysDeletedWithItsDependents() {
        Manifest node = Manifest.of("Node", "minions/n1");
        Manifest shared =
                Manifest.of("ConfigMap", "configmaps/shop/shared").ownedBy(WEB).ownedBy(node);
        Manifest stale = Manifest.of("ConfigMap", "configmaps/shop/stale").ownedBy(node.anew());
        untouched(node);
        deleted(SHOP, WEB.terminating(), SECRET.ownedBy(WEB), shared, stale);
        deleted(Manifest.of("ConfigMap", "configmaps/shop/grandchild").ownedBy(SECRET));

        assertThat(stages(NAMESPACE)).containsExactly(stage(shared), stage(SHOP));
        assertThat(losses(NAMESPACE))
                .contains("shop/web: it was already being deleted", "shop/s: its owner Deployment web does not return")
                .contains("shop/stale: its owner Node n1", "shop/grandchild: its owner Secret s");
    }

    @Test
    void leavesExistingObjectsAndFinishesAnInterruptedRun() {
        Manifest map = Manifest.of("ConfigMap", "configmaps/shop/m");
        Manifest child = Manifest.of("Role", "roles/shop/r").ownedBy(WEB);
        deleted(SHOP, WEB, child, map, SECRET.ownedBy(map));
        created(WEB, map.anew());

        assertThat(stages(NAMESPACE)).containsExactly(stage(child), stage(SHOP));
        assertThat(plan(NAMESPACE).counts()).containsEntry("deployments", Map.of(Outcome.KEEP, 1L));
        assertThat(warnings(NAMESPACE)).isEqualTo("configmaps shop/m: was created anew, and is left as it is");
    }

    @Test
    void aSecondRunWritesOnlyWhatFollowsTheTargetAndHasNotReturnedYet() {
        Manifest late = SECRET.ownedBy(SHOP);
        Manifest again = Manifest.of("Job", "jobs/shop/j").ownedBy(SHOP);
        deleted(SHOP, WEB, late, again);
        now.deletions.put(late.key(), ++revision);
        created(SHOP);
        now.deletions.put(again.key(), ++revision);

        assertThat(stages(NAMESPACE)).containsExactly(stage(late));
        assertThat(plan(NAMESPACE).targetStage()).isNull();
    }

    @Test
    void refusesATargetThatCannotReturnSafely() {
        deleted(SHOP.terminating());
        assertRefused(NAMESPACE, "already terminating at revision 42");
        untouched(SHOP);
        assertRefused(NAMESPACE, "still exists");
        now.put(SHOP.key(), SHOP.terminating().encrypted().value(), revision, 0);
        assertRefused(NAMESPACE, "still exists");
        created(SHOP.terminating());
        assertRefused(NAMESPACE, "still terminating");
        created(SHOP.anew());
        assertRefused(NAMESPACE, "exists again", "kubectl delete namespace shop", "--to 42");

        Manifest tenant = Manifest.of("Tenant", "example.com/tenants/t");
        now.keys.clear();
        deleted(SHOP.ownedBy(tenant));
        assertRefused(NAMESPACE, "its owner Tenant t is gone");
        created(tenant);
        assertThat(stages(NAMESPACE)).containsExactly(stage(SHOP));
    }

    @Test
    void aClaimWithARetainedVolumePrecedesItsStatefulSet() {
        untouched(DATA.volume());
        deleted(SHOP, DB, DATA);

        assertThat(stages(NAMESPACE)).containsExactly(stage(DATA), stage(DB), stage(SHOP));
        assertThat(losses(NAMESPACE) + warnings(NAMESPACE)).isEmpty();
    }

    @Test
    void aClaimWithoutItsVolumeReturnsSoThatNoEmptyOneIsCreated() {
        deleted(SHOP, DB, DATA, DATA.volume());
        assertThat(stages(NAMESPACE)).containsExactly(stage(DATA), stage(DB), stage(SHOP));
        assertThat(losses(NAMESPACE)).contains("the data of persistentvolumeclaims shop/data-db-0", "pv-1 was deleted");
        assertBroken(DB, "until you replace persistentvolumeclaims shop/data-db-0");
        assertThat(plan(NAMESPACE).counts()).containsEntry("persistentvolumeclaims", Map.of(Outcome.LOST, 1L));
        assertThat(plan(NAMESPACE).writes()).isEqualTo(3);

        created(claim("shop/other", "pv-1").volume());
        assertThat(stages(NAMESPACE)).containsExactly(stage(DATA), stage(DB), stage(SHOP));
        assertThat(losses(NAMESPACE)).contains("bound to another claim, shop/other");
    }

    @Test
    void neitherAClaimNorItsStatefulSetReturnToAVolumeThatMayBeEmpty() {
        deleted(SHOP, DB, DATA);
        for (Manifest volume : List.of(
                DATA.volume().terminating(),
                DATA.volume().with("/spec", "{'persistentVolumeReclaimPolicy': 'Delete'}"),
                DATA.volume().with("/spec", "{'claimRef': null}"))) {
            created(volume);

            assertThat(stages(NAMESPACE)).containsExactly(stage(SHOP));
            assertThat(losses(NAMESPACE)).contains("its volume pv-1", "shop/db: it would start on an empty volume");
        }
    }

    @Test
    void aStatefulSetNeedsOnlyTheOldClaimsOfItsReplicas() {
        untouched(DATA.volume());
        deleted(
                SHOP,
                DB,
                DATA,
                claim("shop/data-db-1", "x").terminating(),
                claim("shop/data-db-0-0", "y").terminating());
        created(DATA);
        assertThat(stages(NAMESPACE)).containsExactly(stage(DB), stage(SHOP));

        created(DATA.anew());
        assertThat(stages(NAMESPACE)).containsExactly(stage(SHOP));

        deleted(DB.with("/spec/ordinals", "{'start': 2}"));
        assertThat(stages(NAMESPACE)).containsExactly(stage(DB), stage(SHOP));
    }

    @Test
    void aServiceDoesNotReturnToAnAddressThatIsTaken() {
        Manifest web = service(
                "shop/web",
                "{'clusterIPs': ['10.96.0.5', 'fd00::5'], 'ports': [{'nodePort': 30080}, {'nodePort': 0}]}");
        deleted(SHOP, web);
        created(service("other/o", "{'clusterIP': '10.96.0.50', 'ports': [{'nodePort': 30081}, {'nodePort': 0}]}"));
        assertThat(stages(NAMESPACE)).containsExactly(stage(web), stage(SHOP));
        assertThat(warnings(NAMESPACE)).contains("reserve its node port");

        for (String spec : List.of(
                "{'clusterIP': '10.96.0.5'}",
                "{'clusterIPs': ['10.96.0.6', 'fd00::5']}",
                "{'ports': [{'nodePort': 30080}]}",
                "{'healthCheckNodePort': 30080}")) {
            created(service("other/o", spec));

            assertThat(stages(NAMESPACE)).containsExactly(stage(SHOP));
            assertThat(losses(NAMESPACE)).contains("now belongs to services other/o");
        }
        created(service("other/o", "{}").encrypted());
        assertThat(losses(NAMESPACE)).contains("may belong to services other/o");
    }

    @Test
    void aCustomResourceNeedsItsCrdWithItsVersion() {
        deleted(SHOP, CRD, WIDGET, SECRET.ownedBy(WIDGET));
        assertThat(stages(NAMESPACE)).containsExactly(stage(SHOP));
        assertThat(losses(NAMESPACE)).contains("first run revert --crd widgets.example.com", "its owner Widget w");

        created(CRD.anew().with("/spec", "{'versions': [{'name': 'v2'}]}"));
        assertThat(losses(NAMESPACE)).contains("no longer has its version v1");
        created(CRD.anew().terminating());
        assertThat(stages(NAMESPACE)).containsExactly(stage(SHOP));
        created(CRD.anew());
        assertThat(stages(NAMESPACE)).containsExactly(stage(WIDGET), stage(SECRET), stage(SHOP));
    }

    @Test
    void encryptedObjectsReturnAfterAllPossibleOwners() {
        Manifest child = Manifest.of("ConfigMap", "configmaps/shop/m").ownedBy(SECRET);
        Manifest set = Manifest.of("ReplicaSet", "replicasets/shop/web-1").controlledBy(WEB);
        deleted(SHOP, WEB, set, SECRET.encrypted(), child);
        deleted(
                Manifest.of("Pod", "pods/shop/p").encrypted(),
                service("shop/web", "{}").encrypted());

        assertThat(stages(NAMESPACE)).containsExactly(stage(WEB), stage(set), stage(SECRET), stage(child), stage(SHOP));
        assertThat(warnings(NAMESPACE)).startsWith("secrets shop/s: encrypted or unreadable, and returns unchecked");
        assertThat(losses(NAMESPACE)).contains("its controller is unknown", "its address is unknown");
    }

    @Test
    void aCrdFollowsItsResourcesAndPrecedesWhatTheyOwned() {
        Manifest db = DB.controlledBy(WIDGET);
        Manifest data = DATA.controlledBy(WIDGET);
        Manifest role = Manifest.of("ClusterRole", "clusterroles/r").ownedBy(CRD);
        Manifest inner = Manifest.of("Widget", "example.com/widgets/shop/inner").ownedBy(db);
        untouched(SHOP, data.volume(), WEB);
        deleted(
                CRD,
                WIDGET,
                db,
                data,
                role,
                inner,
                SECRET,
                Manifest.of("Pod", "pods/shop/db-0").controlledBy(db));

        assertThat(stages(DEFINITION))
                .containsExactly(stage(WIDGET), stage(CRD), stage(role, data), stage(db), stage(inner));
        assertThat(warnings(DEFINITION)).startsWith("stop the operator");
        assertThat(plan(DEFINITION).counts()).containsEntry("pods", Map.of(Outcome.SKIP, 1L));
    }

    @Test
    void aWorkloadThatFollowsItsTargetCreatesItsCurrentRevisionItself() {
        Manifest web = WEB.controlledBy(WIDGET);
        Manifest db = DB.controlledBy(WIDGET);
        String number = "{'deployment.kubernetes.io/revision': '%d'}";
        Manifest older = Manifest.of("ReplicaSet", "replicasets/shop/a")
                .with("/metadata/annotations", number.formatted(9))
                .controlledBy(web);
        Manifest newer = Manifest.of("ReplicaSet", "replicasets/shop/b")
                .with("/metadata/annotations", number.formatted(10))
                .controlledBy(web);
        Manifest ofDb = Manifest.of("ControllerRevision", "controllerrevisions/shop/db-1")
                .with("", "{'revision': 1}")
                .controlledBy(db);
        deleted(SHOP, WIDGET, web, db, older, newer, ofDb);
        assertThat(stages(NAMESPACE)).contains(stage(ofDb, older, newer));

        untouched(SHOP);
        deleted(CRD);
        assertThat(stages(DEFINITION)).endsWith(stage(web, db), stage(older));
        deleted(web.with("/spec", "{'paused': true}"));
        assertThat(stages(DEFINITION)).endsWith(stage(older, newer));
    }

    @Test
    void claimsThatBelongToTheirStatefulSetShareItsTransaction() {
        Manifest data = DATA.controlledBy(DB);
        String together = DB.path() + "+" + data.path();
        untouched(data.volume());
        deleted(SHOP, DB, data);
        assertThat(stages(NAMESPACE)).containsExactly(together, stage(SHOP));
        assertThat(warnings(NAMESPACE)).isEmpty();

        deleted(WIDGET, DB.controlledBy(WIDGET));
        assertThat(stages(NAMESPACE)).containsExactly(stage(WIDGET), stage(DB), stage(data), stage(SHOP));

        untouched(SHOP);
        deleted(CRD);
        assertThat(stages(DEFINITION)).containsExactly(stage(WIDGET), stage(CRD), together);
        assertThat(warnings(DEFINITION)).contains("Restart kube-controller-manager");
    }

    @Test
    void aCrdSaysWhatItCannotBringBack() {
        Manifest owned = Manifest.namespace("tenant").ownedBy(CRD);
        untouched(SHOP, Manifest.namespace("closing").terminating());
        deleted(CRD, WIDGET, owned, SECRET.ownedBy(WIDGET).encrypted());
        deleted(
                Manifest.of("Widget", "example.com/widgets/gone/w"),
                Manifest.of("Widget", "example.com/widgets/closing/w"));

        assertThat(stages(DEFINITION)).containsExactly(stage(WIDGET), stage(CRD));
        assertThat(losses(DEFINITION))
                .contains("gone/w: its namespace is gone", "closing/w: its namespace", "run revert --namespace tenant");
        assertThat(warnings(DEFINITION)).startsWith("secrets shop/s: deleted too, but encrypted");
    }

    @Test
    void theLastGoodRevisionIsBeforeTheFirstMarkOfTheLatestDeletion() {
        Deletions deletions = new Deletions(NAMESPACE);
        byte[] alive = SHOP.value().getBytes(UTF_8);
        byte[] marked = SHOP.terminating().value().getBytes(UTF_8);
        deletions.changed(10, alive);
        assertThat(deletions.lastGoodRevision()).isEmpty();
        deletions.changed(20, marked);
        deletions.changed(21, marked);
        deletions.changed(22, null);
        assertThat(deletions.lastGoodRevision()).hasValue(19);
        assertThat(deletions.endsDeleted()).isTrue();
        deletions.changed(30, alive);
        assertThat(deletions.lastGoodRevision()).hasValue(19);
        assertThat(deletions.endsDeleted()).isFalse();
        deletions.changed(40, null);
        assertThat(deletions.lastGoodRevision()).hasValue(39);
        assertThatThrownBy(() -> deletions.changed(50, SHOP.encrypted().value().getBytes(UTF_8)))
                .hasMessageContaining("--to");
    }
}
