package dev.paxoskv.operator.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of the Service for clients. */
class ClientServiceTest {

    private static ServiceSpec service(String type) {
        PaxosKVCluster cluster = Serialization.unmarshal("""
            apiVersion: paxoskv.dev/v1alpha1
            kind: PaxosKVCluster
            metadata: {name: demo, namespace: shop}
            spec:
              version: 1.0.0
              storage: {size: 1Gi}
              service:
                type: %s
                loadBalancerClass: example.org/internal
                loadBalancerSourceRanges: [10.0.0.0/8]
            """.formatted(type), PaxosKVCluster.class);
        return new ClientService().render(cluster).getSpec();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {}                     | {}                                       | https
        {allowPlaintext: true} | {}                                       | tcp
        {mode: Disabled}       | {tls: {mode: Disabled, accepted: true}}  | tcp
        {mode: Disabled}       | {}                                       |
        {}                     | {tls: {mode: Disabled, accepted: false}} |
        {}                     | {clusterId: c000000000000001}            |
        """)
    void tellsProxiesWhetherThePortsHaveTls(String tls, String status, @Nullable String protocol) {
        PaxosKVCluster cluster = Serialization.unmarshal(
                "metadata: {name: demo}\nspec: {tls: " + tls + "}\nstatus: " + status, PaxosKVCluster.class);
        assertThat(new ClientService().render(cluster).getSpec().getPorts())
                .extracting(ServicePort::getAppProtocol)
                .containsExactly(protocol, protocol);
        assertThat(new PeersService().render(cluster).getSpec().getPorts())
                .extracting(ServicePort::getAppProtocol)
                .containsExactly("tcp", protocol, protocol);
    }

    @Test
    void limitsClientsOfLoadBalancer() {
        ServiceSpec balanced = service("LoadBalancer");
        assertThat(balanced.getType()).isEqualTo("LoadBalancer");
        assertThat(balanced.getLoadBalancerClass()).isEqualTo("example.org/internal");
        assertThat(balanced.getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
    }

    /** The API server rejects these fields for other types. */
    @Test
    void omitsSettingsOfLoadBalancerForOtherTypes() {
        ServiceSpec plain = service("ClusterIP");
        assertThat(plain.getLoadBalancerClass()).isNull();
        assertThat(plain.getLoadBalancerSourceRanges()).isNullOrEmpty();
    }
}
