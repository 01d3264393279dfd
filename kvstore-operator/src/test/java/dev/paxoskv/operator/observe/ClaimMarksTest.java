package dev.paxoskv.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.CommandWire;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.plan.ClaimView.Origin;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests claims on which an older operator has recorded no namespace. */
class ClaimMarksTest {

    @ParameterizedTest
    @CsvSource({
        "drill, {}, REPORTED_ELSEWHERE, shop",
        "shop, {}, UNRECORDED, shop",
        "moved, {clusterId: c1}, UNRECORDED, moved"
    })
    void takesNamespaceFromVolume(String namespace, String status, Origin origin, String recorded) {
        PaxosKVCluster resource = Serialization.unmarshal("""
            metadata: {name: demo, namespace: %s}
            spec: {version: 1.0.0}
            status: %s
            """.formatted(namespace, status), PaxosKVCluster.class);
        AdminWire.Status node = CommandWire.parse("""
            {"member_id":"m1","cluster_id":"c1","members":[{"member_id":"m1","peer_address":"demo-0.demo-peers.shop.svc:3000"}]}
            """, AdminWire.Status.class).orElseThrow();
        assertThat(ClaimMarks.origin(resource, Map.of(), node)).isEqualTo(origin);
        assertThat(ClaimMarks.ofNode(resource, node))
                .containsEntry(Names.NAMESPACE, recorded)
                .containsEntry(ClaimMarks.CLUSTER_ID, "c1");
    }
}
