package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deletes a namespace and then a CRD, and brings each back while the API server and the controllers run. */
@Tag("full")
@Timeout(900)
class NamespaceUndoIT {
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String APPS = "/apis/apps/v1/namespaces/shop";
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String CRD = CRDS + "/widgets.example.com";
    private static final String WIDGETS = "/apis/example.com/v1/namespaces/shop/widgets";
    private static final String CLAIM = SHOP + "/persistentvolumeclaims/data-db-0";
    private static final String TOKEN = SHOP + "/secrets/ci-token";
    private static final String VOLUME = "/api/v1/persistentvolumes/disk";
    private static final List<String> COLLECTIONS = List.of(
            WIDGETS,
            APPS + "/deployments",
            APPS + "/replicasets",
            APPS + "/statefulsets",
            APPS + "/controllerrevisions",
            SHOP + "/persistentvolumeclaims",
            SHOP + "/secrets",
            SHOP + "/serviceaccounts",
            SHOP + "/services");
    private static final String PODS = """
            'selector': {'matchLabels': {'app': '%1$s'}},
            'template': {'metadata': {'labels': {'app': '%1$s'}}, 'spec': {'containers': [{'name': 'c', 'image': 'i'}]}}""";

    @TempDir
    Path directory;

    private String endpoint = "";

    @Test
    void controllersKeepWhatReturns() throws Exception {
        assumeTrue(KubeApiServer.hasControllers(), "kube-apiserver or kube-controller-manager is not installed");
        try (TestCluster cluster = new TestCluster(1, directory.resolve("store")).start();
                KubeApiServer server = new KubeApiServer(cluster.member(0).ports(), directory.resolve("kube"))) {
            NodePorts ports = cluster.member(0).ports();
            endpoint = ports.host() + ":" + ports.http();
            server.awaitReady();
            Api api = new Api(server);
            createObjects(api);
            try (NodeProcess _ = server.startControllers()) {
                api.awaitWorkloads();
                List<String> before = api.uids();

                api.call("DELETE", SHOP, "");
                await("the volume is released", () -> api.isMissing(SHOP) && api.hasPhase(VOLUME, "Released"));
                assertThat(revert("--namespace", "shop")).contains(" 0 lost");
                api.awaitWorkloads();
                api.awaitGarbageCollector();
                assertThat(api.uids()).isEqualTo(before);

                api.call("DELETE", CRD, "");
                await(
                        "the pod and the token of the widget are collected",
                        () -> api.isMissing(CRD) && api.count(SHOP + "/pods") == 1 && api.isMissing(TOKEN));
                assertThat(revert("--crd", "widgets.example.com")).contains("reverted 5 keys");
                api.awaitWorkloads();
                api.awaitGarbageCollector();
                assertThat(api.uids()) // the current ReplicaSet is new
                        .hasSameSizeAs(before)
                        .containsAll(before.stream()
                                .filter(each -> !each.startsWith("web-"))
                                .toList());
            }
        }
    }

    @Test
    void aNamespaceReturnsAfterCompactionsRestartsAndANewMember() throws Exception {
        assumeTrue(KubeApiServer.hasControllers(), "kube-apiserver or kube-controller-manager is not installed");
        try (TestCluster cluster = new TestCluster(3, directory.resolve("store")).start();
                KubeApiServer server = new KubeApiServer(
                        cluster.members().stream().map(Member::ports).toList(),
                        directory.resolve("kube"),
                        "--etcd-compaction-interval=10s")) {
            server.awaitReady();
            Api api = new Api(server);
            createObjects(api);
            try (NodeProcess _ = server.startControllers()) {
                api.awaitWorkloads();
                List<String> before = api.uids();
                api.call("DELETE", SHOP, "");
                await("the volume is released", () -> api.isMissing(SHOP) && api.hasPhase(VOLUME, "Released"));
                long deleted = cluster.awaitLeader().revision();
                await(
                        "the API server has compacted the deletion",
                        () -> cluster.members().stream().allMatch(member -> isCompacted(member.http(), deleted)));

                for (Member member : cluster.members()) {
                    member.process().kill();
                    member.process().awaitEnd(TestCluster.PATIENCE);
                    cluster.start();
                }
                cluster.replace(cluster.member(0), 3);
                endpoint = cluster.members().getLast().http().url();

                assertThat(revert("--namespace", "shop")).contains(" 0 lost");
                server.awaitReady();
                api.awaitWorkloads();
                assertThat(api.uids()).isEqualTo(before);
            }
        }
    }

    private static void createObjects(Api api) {
        api.create("/api/v1/namespaces", "{'metadata': {'name': 'shop'}}");
        api.create(CRDS, """
                {'metadata': {'name': 'widgets.example.com'}, 'spec': {'group': 'example.com', 'scope': 'Namespaced',
                 'names': {'plural': 'widgets', 'kind': 'Widget'},
                 'versions': [{'name': 'v1', 'served': true, 'storage': true, 'schema': {'openAPIV3Schema': {'type': 'object'}}}]}}""");
        await("the CRD is served", () -> api.call("GET", WIDGETS, "").statusCode() == 200);
        String owner =
                api.create(WIDGETS, "{'apiVersion': 'example.com/v1', 'kind': 'Widget', 'metadata': {'name': 'w'}}");
        api.create(APPS + "/deployments", """
                {'metadata': {'name': 'web', 'ownerReferences':
                  [{'apiVersion': 'example.com/v1', 'kind': 'Widget', 'name': 'w', 'uid': '%s'}]},
                 'spec': {%s}}""".formatted(owner, PODS.formatted("web")));
        api.create(SHOP + "/serviceaccounts", """
                {'metadata': {'name': 'ci', 'ownerReferences':
                  [{'apiVersion': 'example.com/v1', 'kind': 'Widget', 'name': 'w', 'uid': '%s'}]}}""".formatted(owner));
        api.create(SHOP + "/secrets", """
                {'metadata': {'name': 'ci-token', 'annotations': {'kubernetes.io/service-account.name': 'ci'}},
                 'type': 'kubernetes.io/service-account-token'}""");
        api.create("/api/v1/persistentvolumes", """
                {'metadata': {'name': 'disk'}, 'spec': {'capacity': {'storage': '1Gi'}, 'accessModes': ['ReadWriteOnce'],
                 'persistentVolumeReclaimPolicy': 'Retain', 'hostPath': {'path': '/unused'}}}""");
        api.create(APPS + "/statefulsets", """
                {'metadata': {'name': 'db'}, 'spec': {%s, 'volumeClaimTemplates': [{'metadata': {'name': 'data'},
                 'spec': {'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '1Gi'}}}}]}}""".formatted(PODS.formatted("db")));
        api.create(SHOP + "/services", """
                {'metadata': {'name': 'web'}, 'spec': {'type': 'NodePort', 'selector': {'app': 'web'}, 'ports': [{'port': 80}]}}""");
    }

    private static boolean isCompacted(HttpNode http, long revision) {
        return http.send(http.request("/api/v1/kv/any?revision=" + revision)).statusCode() == 410;
    }

    private String revert(String... selection) {
        CommandLineRun run = CommandLineRun.of(Stream.concat(
                        Stream.of("revert", "--yes", "--endpoints", endpoint, "--timeout", "2m"), Stream.of(selection))
                .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.until(() -> what, TestCluster.PATIENCE, condition);
    }

    /** Takes JSON with single quotes. */
    private record Api(KubeApiServer server) {
        HttpResponse<String> call(String method, String path, String body) {
            try {
                return server.attempt(method, path, body.replace('\'', '"'));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException _) {
                throw new CancellationException("interrupted");
            }
        }

        /** Returns the UID. */
        String create(String path, String object) {
            HttpResponse<String> response = call("POST", path, object);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
            return Wire.tree(response.body().getBytes(UTF_8))
                    .at("/metadata/uid")
                    .asText();
        }

        JsonNode get(String path) {
            return Wire.tree(call("GET", path, "").body().getBytes(UTF_8));
        }

        boolean isMissing(String path) {
            return call("GET", path, "").statusCode() == 404;
        }

        boolean hasPhase(String path, String phase) {
            return get(path).at("/status/phase").asText().equals(phase);
        }

        int count(String collection) {
            return get(collection).path("items").size();
        }

        List<String> uids() {
            return COLLECTIONS.stream()
                    .flatMap(collection -> get(collection).path("items").valueStream())
                    .map(item -> item.at("/metadata/name").asText() + " "
                            + item.at("/metadata/uid").asText())
                    .toList();
        }

        void awaitWorkloads() {
            await(
                    "both pods exist, the volume is bound, and the Secret has its token",
                    () -> count(SHOP + "/pods") == 2
                            && hasPhase(CLAIM, "Bound")
                            && hasPhase(VOLUME, "Bound")
                            && get(TOKEN).path("data").has("token"));
        }

        /** Waits until it has deleted a widget whose owner is missing, so it has seen the restored objects too. */
        void awaitGarbageCollector() {
            create(WIDGETS, """
                    {'apiVersion': 'example.com/v1', 'kind': 'Widget', 'metadata': {'name': 'orphan',
                     'ownerReferences': [{'apiVersion': 'v1', 'kind': 'Secret', 'name': 'none', 'uid': 'none'}]}}""");
            await("the garbage collector works", () -> isMissing(WIDGETS + "/orphan"));
        }
    }
}
