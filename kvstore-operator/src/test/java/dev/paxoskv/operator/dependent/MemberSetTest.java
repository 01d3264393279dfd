package dev.paxoskv.operator.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which changes of the spec replace the pod template of an older operator. */
class MemberSetTest {

    private static final EnvVar MISSPELLED = new EnvVar("PAXOSKV_ALPAH", "9", null);

    private static final String CHANGES = """
        replicas: 5
        version: 1.0.1
        image: {variant: Native}
        storage: {size: 2Gi}
        updateStrategy: {type: Manual}
        restartedAt: "2026-01-01T00:00:00Z"
        replacement: {policy: Auto}
        recovery: {configEpoch: "1"}
        resources: {limits: {memory: 4Gi}}
        jvmOptions: [-Xmx1g]
        config: {request-timeout: 9s}
        spread: Zones
        leaderZones: [east]
        service: {type: NodePort}
        podDisruptionBudget: {enabled: false}
        networkPolicy: {egress: {}}
        monitoring: {serviceMonitor: true}
        hibernate: true
        tls: {clusterDomain: example.org}
        auth: {enabled: true}
        classes: []
        archive: {retention: 1d}
        bootstrap: {}
        cutover: {clusterId: "0123456789abcdef"}
        commonMetadata: {labels: {team: shop}}
        podTemplate: {priorityClassName: high}
        """;

    private static StatefulSet render(Map<?, ?> change, @Nullable StatefulSet old) {
        Map<Object, Object> spec = new HashMap<>(Map.of("version", "1.0.0", "storage", Map.of("size", "1Gi")));
        spec.putAll(change);
        PaxosKVCluster cluster = Serialization.unmarshal(
                Serialization.asJson(Map.of("metadata", Map.of("name", "demo", "namespace", "shop"), "spec", spec)),
                PaxosKVCluster.class);
        MemberOptions options = new MemberOptions(TlsStage.REQUIRED, ClientChecks.NONE, true);
        return MemberSet.render(cluster, new SetChange(null, old, false, new PodDefaults("paxoskv", false), options));
    }

    private static PodTemplateSpec template(Map<?, ?> change, @Nullable StatefulSet old) {
        return render(change, old).getSpec().getTemplate();
    }

    @Test
    void replacesOlderTemplateExactlyForFieldsThatChangePods() {
        StatefulSet older = render(Map.of(), null);
        older.getMetadata().getAnnotations().put(Names.RENDERING, "1");
        PodTemplateSpec kept = older.getSpec().getTemplate();
        kept.getSpec().setSchedulerName("older");
        Map<?, ?> changes = Serialization.unmarshal(CHANGES, Map.class);

        for (RecordComponent field : PaxosKVClusterSpec.class.getRecordComponents()) {
            Object value = changes.get(field.getName());
            assertThat(value).as("a change of %s", field.getName()).isNotNull();
            Map<?, ?> change = Map.of(field.getName(), value);
            PodTemplateSpec fresh = template(change, null);
            assertThat(template(change, older))
                    .as(field.getName())
                    .isEqualTo(fresh.equals(template(Map.of(), null)) ? kept : fresh);
        }
    }

    private static Map<String, Object> config(String... keys) {
        Map<String, String> config = new TreeMap<>();
        Stream.of(keys).forEach(key -> config.put(key, "9"));
        return Map.of("version", "0.5.0", "config", config);
    }

    /** The StatefulSet of release 0.4 for {@code config("alpha", "alpah")}. */
    private static StatefulSet withUnknownKey(int ready) {
        StatefulSet older = render(config("alpha"), null);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", "0.5.0");
        fields.put("config", config("alpha", "alpah").get("config"));
        fields.put("tls", true);
        older.getMetadata().setAnnotations(Map.of(Names.RENDERING, "8", Names.POD_SPEC, Applier.digestOf(fields)));
        older.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getEnv()
                .add(MISSPELLED);
        older.setStatus(new StatefulSetStatusBuilder().withReadyReplicas(ready).build());
        return older;
    }

    private static List<EnvVar> variables(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv();
    }

    @Test
    void keepsOlderTemplateUntilAKnownKeyChanges() {
        StatefulSet upgraded = render(config("alpha", "alpah"), withUnknownKey(1));
        upgraded.setStatus(withUnknownKey(1).getStatus());

        assertThat(variables(upgraded)).contains(MISSPELLED);
        assertThat(variables(render(config("alpha"), upgraded))).contains(MISSPELLED);
        assertThat(variables(render(config("alpha", "other"), upgraded))).contains(MISSPELLED);
        assertThat(variables(render(config("alpha", "alpah", "max-txn-ops"), upgraded)))
                .doesNotContain(MISSPELLED);
    }

    @Test
    void dropsUnknownKeyFromOlderTemplateThatNeverServed() {
        assertThat(variables(render(config("alpha", "alpah"), withUnknownKey(0))))
                .doesNotContain(MISSPELLED);
    }

    @Test
    void setsNoVariableTwice() {
        assertThat(variables(render(config("peer.addr", "max-txn-ops", "max.txn.ops"), null)))
                .extracting(EnvVar::getName)
                .doesNotHaveDuplicates();
    }

    @Test
    void keepsImmutableClaimTemplate() {
        StatefulSet old = render(Map.of(), null);
        StatefulSet changed = render(Map.of("storage", Map.of("size", "2Gi", "storageClassName", "fast")), old);
        assertThat(changed.getSpec().getVolumeClaimTemplates())
                .isEqualTo(old.getSpec().getVolumeClaimTemplates());
    }
}
