package dev.paxoskv.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests resources that Kubernetes stores, but that exceed the default limits of the parser. */
class JsonLimitsTest {

    private static PaxosKVCluster withSidecar(String key, int depth) {
        ObjectMapper mapper = new ObjectMapper();
        new JsonLimits().customize(mapper);
        KubernetesSerialization client = new KubernetesSerialization(mapper, false);
        String json = "{\"spec\":{\"podTemplate\":{\"sidecars\":[{\"%s\":%s}]}}}"
                .formatted(key, "[".repeat(depth) + "]".repeat(depth));
        return client.clone(client.unmarshal(json, PaxosKVCluster.class));
    }

    @Test
    void readsLongKey() {
        assertThat(withSidecar("k".repeat(60_000), 1).problem()).isEmpty();
    }

    @Test
    void readsDeepValue() {
        assertThat(withSidecar("args", 991).problem()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {992, 10_000})
    void namesValueThatIsTooDeep(int depth) {
        assertThat(withSidecar("args", depth).problem().orElseThrow())
                .startsWith("spec.podTemplate.sidecars[0].args[0]")
                .endsWith("is nested too deeply");
    }
}
