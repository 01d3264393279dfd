package dev.paxoskv.operator.manifests;

import static dev.paxoskv.operator.manifests.Manifests.named;
import static dev.paxoskv.operator.manifests.Manifests.ofKind;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.Admission;
import dev.paxoskv.operator.api.v1alpha1.ResourceDefinitions;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the chart of a cluster: its custom resources, its ingress, and its Helm test. */
class ClusterChartTest {

    private static final String CASES = "kvstore-operator/src/test/resources/charts/paxoskv-cluster/";

    private static List<JsonNode> template(String values) {
        return Chart.CLUSTER.template("demo", "shop", values);
    }

    @ParameterizedTest
    @ValueSource(strings = {"defaults.yaml", "full.yaml", "small.yaml"})
    void rendersValidResources(String file) throws IOException {
        List<JsonNode> ours = template(Files.readString(Golden.path(CASES + file))).stream()
                .filter(object -> object.path("apiVersion").asText().startsWith("paxoskv.dev/"))
                .toList();
        assertThat(ofKind(ours, "PaxosKVCluster")).hasSize(1);
        assertThat(ours)
                .allSatisfy(
                        resource -> assertThat(Admission.problems(definition(Manifests.kind(resource)), resource, null))
                                .isEmpty());
    }

    private static CustomResourceDefinition definition(String kind) {
        return ResourceDefinitions.all().stream()
                .filter(each -> each.getSpec().getNames().getKind().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /** Users can set every field of the spec. The chart adds only the host names of the ingress. */
    @Test
    void passesSpecToResource() throws IOException {
        String values = Files.readString(Golden.path(CASES + "full.yaml"));
        ObjectNode expected = Manifests.values(values).get("spec").deepCopy();
        ((ObjectNode) expected.get("config")).put("allowed-hosts", "kv.example.org,*.kv.example.org");
        assertThat(named(template(values), "PaxosKVCluster", "orders").get("spec"))
                .isEqualTo(expected);
    }

    @Test
    void commonValuesApplyToMembers() {
        JsonNode spec = named(template("""
            global: {imageRegistry: mirror.example.org, imagePullSecrets: [{name: shared}]}
            imagePullSecrets: [{name: own}]
            replicaCount: 5
            """), "PaxosKVCluster", "demo").get("spec");
        assertThat(spec.get("replicas").asInt()).isEqualTo(5);
        assertThat(spec.at("/image/repository").asText()).isEqualTo("mirror.example.org/paxoskv/paxoskv");
        assertThat(spec.at("/image/pullSecrets").valueStream().map(JsonNode::asText))
                .containsExactly("own", "shared");
    }

    @Test
    void nativeVariantAppliesToMembersAndTestPod() {
        List<JsonNode> objects = template("spec: {version: 1.0.0, image: {variant: Native}}");
        assertThat(named(objects, "PaxosKVCluster", "demo")
                        .at("/spec/image/variant")
                        .asText())
                .isEqualTo("Native");
        assertThat(named(objects, "Pod", "demo-test")
                        .at("/spec/containers/0/image")
                        .asText())
                .endsWith(":1.0.0-native");
    }

    @Test
    void allowsHostsOfHttpIngress() {
        String ingress = "ingress: {http: {enabled: true, hosts: [{host: a.example}]}}\n";
        assertThat(allowedHosts(ingress)).isEqualTo("a.example");
        assertThat(allowedHosts(ingress + "spec: {config: {allowed-hosts: 'b.example,*.c.example'}}"))
                .isEqualTo("b.example,*.c.example,a.example");
        assertThat(allowedHosts(ingress + "spec: {config: {allowed-hosts: '*'}}"))
                .isEqualTo("*");
        assertThat(allowedHosts("{}")).isEmpty();
    }

    private static String allowedHosts(String values) {
        return named(template(values), "PaxosKVCluster", "demo")
                .at("/spec/config/allowed-hosts")
                .asText();
    }

    @Test
    void scheduleRefersToThisCluster() {
        JsonNode schedule = named(
                template("backupSchedule: {enabled: true, spec: {template: {destination: {claimName: backups}}}}"),
                "PaxosKVBackupSchedule",
                "demo");
        assertThat(schedule.at("/spec/template/clusterName").asText()).isEqualTo("demo");
        assertThat(schedule.at("/spec/template/destination/claimName").asText()).isEqualTo("backups");
        assertThat(schedule.at("/spec/template/deletionPolicy").asText()).isEqualTo("Delete");
    }

    /** A cluster may have a longer name than a schedule. */
    @Test
    void rejectsNameThatIsTooLongForSchedule() {
        String name = "a".repeat(40);
        String schedule = "backupSchedule: {enabled: true, spec: {template: {destination: {claimName: backups}}}}";
        assertThat(Chart.CLUSTER.template(name, "shop", "{}")).isNotEmpty();
        assertThatThrownBy(() -> Chart.CLUSTER.template(name, "shop", schedule)).hasMessageContaining("39 characters");
    }

    @Test
    void defaultsToVersionOfChart() {
        assertThat(version("{}"))
                .isEqualTo(Chart.CLUSTER.metadata().get("appVersion").asText());
        assertThat(version("spec: {version: 7.8.9}")).isEqualTo("7.8.9");
    }

    private static String version(String values) {
        return named(template(values), "PaxosKVCluster", "demo")
                .at("/spec/version")
                .asText();
    }

    @Test
    void rejectsReleaseNameThatIsInvalidForCluster() {
        assertThatThrownBy(() -> Chart.CLUSTER.template("1demo", "shop", "{}")).hasMessageContaining("set name");
        assertThat(Chart.CLUSTER.template("1demo", "shop", "name: one")).isNotEmpty();
    }

    @Test
    void testPodUsesServiceAndImageOfMembers() {
        JsonNode pod =
                named(template("spec: {image: {repository: mirror/paxoskv, pullSecrets: [m]}}"), "Pod", "demo-test");
        assertThat(pod.at("/metadata/annotations").path(Chart.HOOK).asText()).isEqualTo("test");
        assertThat(pod.at("/spec/imagePullSecrets/0/name").asText()).isEqualTo("m");
        List<JsonNode> steps = Stream.concat(
                        pod.at("/spec/initContainers").valueStream(),
                        pod.at("/spec/containers").valueStream())
                .toList();
        assertThat(steps).extracting(step -> step.at("/args/0").asText()).containsExactly("put", "get", "del");
        assertThat(steps).extracting(step -> step.at("/args/1").asText()).containsOnly("helm-test/shop/demo");
        assertThat(steps).allSatisfy(step -> {
            assertThat(step.get("image").asText())
                    .isEqualTo("mirror/paxoskv:"
                            + Chart.CLUSTER.metadata().get("appVersion").asText());
            assertThat(step.get("args").valueStream().map(JsonNode::asText))
                    .endsWith(
                            "--endpoints",
                            "https://demo.shop.svc:" + Names.HTTP_PORT,
                            "--cacert",
                            "/etc/paxoskv/tls/ca.crt",
                            "--cert",
                            "/etc/paxoskv/tls/tls.crt",
                            "--key",
                            "/etc/paxoskv/tls/tls.key");
        });
        assertThat(named(template("spec: {tls: {mode: Disabled}}"), "Pod", "demo-test")
                        .at("/spec/containers/0/args/3")
                        .asText())
                .isEqualTo("http://demo.shop.svc:" + Names.HTTP_PORT);
    }

    @Test
    void networkPolicyAcceptsTestPod() {
        List<JsonNode> objects = template("""
            spec: {networkPolicy: {clients: {matchLabels: {app: shop}}}}
            tests: {labels: {audit: "no"}}
            """);
        JsonNode labels = named(objects, "Pod", "demo-test").at("/metadata/labels");
        assertThat(labels.path("app").asText()).isEqualTo("shop");
        assertThat(labels.path("audit").asText()).isEqualTo("no");
        // With this label, the Service of the cluster would select the pod as a member.
        assertThat(labels.has(Names.CLUSTER)).isFalse();
    }

    @Test
    void ingressUsesConfiguredPathType() {
        List<JsonNode> objects = template(
                "ingress: {grpc: {enabled: true, pathType: ImplementationSpecific, hosts: [{host: c.example}]}}");
        assertThat(named(objects, "Ingress", "demo-grpc").findValuesAsText("pathType"))
                .containsOnly("ImplementationSpecific");
    }

    @Test
    void ingressExposesOnlyConfiguredPaths() {
        List<JsonNode> objects = template("""
            ingress:
              http: {enabled: true, hosts: [{host: a.example}, {host: b.example, paths: [/kvstore]}]}
              grpc: {enabled: true, hosts: [{host: c.example}]}
            """);
        JsonNode http = named(objects, "Ingress", "demo-http");
        assertThat(http.at("/spec/rules").findValuesAsText("path")).containsExactly("/api/v1/kv", "/kvstore");
        assertThat(http.at("/spec/rules/0/http/paths/0/backend/service")).isEqualTo(Manifests.values("""
            name: demo
            port: {name: http}
            """));
        JsonNode grpc = named(objects, "Ingress", "demo-grpc");
        assertThat(grpc.at("/spec/rules").findValuesAsText("path"))
                .containsExactly(
                        "/etcdserverpb.KV/",
                        "/etcdserverpb.Watch/",
                        "/etcdserverpb.Lease/",
                        "/etcdserverpb.Auth/Authenticate",
                        "/v3lockpb.Lock/",
                        "/v3electionpb.Election/");
        assertThat(grpc.findValuesAsText("pathType")).containsOnly("Prefix");
        assertThat(grpc.at("/spec/rules/0/http/paths/0/backend/service/port/name")
                        .asText())
                .isEqualTo("grpc");
    }
}
