package dev.paxoskv.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which volumes count as lost, if the only node has the name "here" and no labels. */
class VolumeNodesTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        true;  {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [gone]}]}
        true;  {matchExpressions: [{key: openebs.io/nodename, operator: In, values: [gone]}]}
        true;  {matchExpressions: [{key: topology.topolvm.io/node, operator: In, values: [gone]}]}
        true;  {matchFields: [{key: metadata.name, operator: In, values: [gone]}]}
        false; {matchExpressions: [{key: openebs.io/nodename, operator: In, values: [gone, here]}]}
        false; {matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [gone]}]}
        false; {matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [gone]}]}
        false; {matchExpressions: [{key: karpenter.sh/nodepool, operator: In, values: [gone]}]}
        false; {matchExpressions: [{key: node, operator: In, values: [gone]}]}, {matchExpressions: [{key: zone, operator: Exists}]}
        """)
    void losesOnlyVolumesOfNamedNodes(boolean lost, String terms) {
        VolumeNodeAffinity affinity =
                Serialization.unmarshal("required: {nodeSelectorTerms: [" + terms + "]}", VolumeNodeAffinity.class);
        assertThat(VolumeNodes.areGone(affinity, (key, value) -> key.equals(VolumeNodes.NAME) && value.equals("here")))
                .isEqualTo(lost);
    }
}
