package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import org.jspecify.annotations.Nullable;

/** The NetworkPolicy of the archiver. It admits the operator, and those who may scrape the members. */
final class ArchiverPolicy extends OwnedObject<NetworkPolicy> {

    private final @Nullable String operatorNamespace;

    ArchiverPolicy(@Nullable String operatorNamespace) {
        super(NetworkPolicy.class);
        this.operatorNamespace = operatorNamespace;
    }

    @Override
    String name(String cluster) {
        return Names.archiver(cluster);
    }

    @Override
    boolean isWanted(PaxosKVClusterSpec spec) {
        return spec.archive() != null && PeerPolicy.isEnabled(spec);
    }

    @Override
    NetworkPolicy render(PaxosKVCluster cluster) {
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(Archiver.selector(cluster.getMetadata().getName()))
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .withIngress(
                        PeerPolicy.fromOperator(operatorNamespace, Names.ARCHIVER_PORT),
                        new NetworkPolicyIngressRuleBuilder()
                                .withPorts(PeerPolicy.port(Names.ARCHIVER_PORT))
                                .withFrom(PeerPolicy.clients(cluster.getSpec().networkPolicy()))
                                .build())
                .endSpec()
                .build();
    }
}
