package dev.paxoskv.operator.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the chart without an operator renders. The scenario {@code etcd-chart} runs it. */
@Tag("ci")
class EtcdChartTest {
    private static final String NAME = "demo-etcd";

    @Test
    void passesEachProtectionToTheMembers() throws IOException {
        List<JsonNode> objects = everything();
        assertThat(flags(objects))
                .contains(
                        "--paxoskv-root-password-file=/etc/paxoskv/root/password",
                        "--listen-client-urls=https://0.0.0.0:2379",
                        "--trusted-ca-file=/etc/paxoskv/client/ca.crt",
                        "--client-cert-auth",
                        "--listen-peer-urls=https://0.0.0.0:2380",
                        "--peer-key-file=/etc/paxoskv/peer/tls.key",
                        "--peer-trusted-ca-file=/etc/paxoskv/peer/ca.crt");
        assertThat(members(objects).findValuesAsText("secretName")).containsExactly("demo-tls", "peers", NAME);
        assertThat(Manifests.named(objects, "Secret", NAME)
                        .at("/data/etcd-root-password")
                        .binaryValue())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("pä ss: #1");
        assertThat(Manifests.named(objects, "NetworkPolicy", NAME).at("/spec/ingress/1/from/0/podSelector/matchLabels"))
                .hasToString("{\"demo-etcd-client\":\"true\"}");
    }

    @Test
    void opensThePeerPortOnlyIfThereArePeers() {
        assertThat(flags(render(""))).contains("--listen-peer-urls=http://127.0.0.1:2380");
        assertThat(flags(render("replicaCount: 3"))).contains("--listen-peer-urls=http://0.0.0.0:2380");
    }

    @Test
    void restWithoutALoginAnswersToTheNamesOfTheService() {
        String open = "auth: {rbac: {create: false}}\nclusterDomain: example.org\n";
        String own = "extraEnvVars: [{name: PAXOSKV_REST_ALLOWED_HOSTS, value: kv.example.org}]";
        assertThat(restHosts(open)).containsExactly("demo-etcd.shop,demo-etcd.shop.svc.example.org");
        assertThat(restHosts(open + own)).containsExactly("kv.example.org");
    }

    private static List<String> restHosts(String values) {
        return members(Chart.ETCD.template("demo", "shop", values))
                .findPath("env")
                .valueStream()
                .filter(variable -> variable.path("name").asText().equals("PAXOSKV_REST_ALLOWED_HOSTS"))
                .map(variable -> variable.path("value").asText())
                .toList();
    }

    @Test
    void aPodIsReadyOnlyWhenItsClientPortServesRest() throws IOException {
        assertThat(members(everything()).findPath("readinessProbe").path("httpGet"))
                .isEqualTo(Manifests.values("{path: /q/health/ready, port: client, scheme: HTTPS}"));
    }

    /** An autoscaler must not take the only copy of the data for a temporary file. */
    @Test
    void letsAutoscalersDropOnlyTemporaryFiles() {
        assertThat(members(render("persistence: {enabled: false}")).at("/spec/template/metadata/annotations"))
                .isEqualTo(Manifests.values("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp"));
    }

    /** Argo CD renders the chart again for each comparison. */
    @Test
    void generatesNothing() throws IOException {
        assertThat(everything()).isEqualTo(everything());
    }

    /** With the name label etcd, the Services must select by the size. */
    @Test
    void argoCdAppliesTheObjectThatRejectsAnotherSizeFirst() {
        assertThat(render("replicaCount: 3"))
                .filteredOn(object -> !object.at("/metadata/annotations/argocd.argoproj.io~1sync-wave")
                        .isMissingNode())
                .singleElement()
                .satisfies(first -> {
                    assertThat(first.path("immutable").asBoolean()).isTrue();
                    assertThat(first.findPath("argocd.argoproj.io/sync-wave").asInt())
                            .isNegative();
                });
    }

    @Test
    void withItsOwnNameLabelAnotherSizeChangesOnlyObjectsThatRejectIt() {
        List<JsonNode> one = render("nameOverride: kv\nreplicaCount: 1");
        List<JsonNode> five = render("nameOverride: kv\nreplicaCount: 5");
        assertThat(five)
                .hasSameSizeAs(one)
                .filteredOn(object -> !one.contains(object))
                .satisfiesExactlyInAnyOrder(
                        size -> assertThat(size.path("immutable").asBoolean()).isTrue(),
                        set -> assertThat(set.at("/spec/selector/matchLabels/paxoskv.dev~1members"))
                                .hasToString("\"5\""));
    }

    @Test
    void acceptsOnlyTheSizeOfExistingObjects() {
        for (String object : List.of(
                "StatefulSet: {shop: {demo-etcd: {spec: {selector: {matchLabels: {paxoskv.dev/members: '3'}}}}}}",
                "PersistentVolumeClaim: {shop: {data-demo-etcd-2: {metadata: {labels: {paxoskv.dev/members: '3'}}}}}")) {
            String existing = "global: {existing: {" + object + "}}\n";
            assertThat(members(render(existing + "replicaCount: 3")).at("/spec/replicas"))
                    .hasToString("3");
            assertThatThrownBy(() -> render(existing)).hasMessageContainingAll("from 3 to 1", "operator");
        }
        assertThatThrownBy(() -> render("global: {existing: {StatefulSet: {shop: {demo-etcd: {spec: {}}}}}}"))
                .hasMessageContaining("is of another chart");
    }

    /** Without the list, a pod that {@code kubectl scale} adds would found a second cluster behind the same Service. */
    @Test
    void listsEvenASingleMember() {
        assertThat(flags(render("")))
                .contains(
                        "--initial-cluster=demo-etcd-0=http://demo-etcd-0.demo-etcd-headless.shop.svc.cluster.local:2380");
    }

    @Test
    void looksWhereBitnamisVolumesHaveTheirData() {
        List<JsonNode> objects = render("");
        assertThat(members(objects).at("/spec/volumeClaimTemplates/0/metadata")).hasToString("{\"name\":\"data\"}");
        assertThat(flags(objects))
                .contains("--data-dir=" + members(objects).findPath("mountPath").asText() + "/data");
    }

    @Test
    void translatesNumbersAndStorageClasses() throws IOException {
        List<JsonNode> objects = everything();
        assertThat(flags(objects)).contains("--auto-compaction-retention=1000000");
        assertThat(members(objects).findValuesAsText("storageClassName")).containsExactly("fast");
        assertThat(members(render("global: {storageClass: '-'}")).findValuesAsText("storageClassName"))
                .containsExactly("");
    }

    private static List<JsonNode> everything() throws IOException {
        String file = "kvstore-operator/src/test/resources/charts/paxoskv-etcd/everything.yaml";
        return Chart.ETCD.template("demo", "shop", Files.readString(Golden.path(file)));
    }

    private static List<JsonNode> render(String values) {
        return Chart.ETCD.template("demo", "shop", "auth: {rbac: {existingSecret: root}}\n" + values);
    }

    private static JsonNode members(List<JsonNode> objects) {
        return Manifests.named(objects, "StatefulSet", NAME);
    }

    private static List<String> flags(List<JsonNode> objects) {
        return members(objects)
                .findPath("args")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }
}
