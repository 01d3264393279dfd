package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.EgressSpec;
import dev.paxoskv.operator.api.v1alpha1.FollowSpec;
import dev.paxoskv.operator.api.v1alpha1.NetworkPolicySpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The NetworkPolicy for the connections that the members, the archiver and the jobs of a cluster open. */
final class EgressPolicy extends OwnedObject<NetworkPolicy> {

    /** A policy sees the port of the pod, and the DNS pods of OpenShift listen on the second. */
    private static final List<Integer> DNS_PORTS = List.of(53, 5353);

    EgressPolicy() {
        super(NetworkPolicy.class);
    }

    @Override
    String name(String cluster) {
        return cluster + "-egress";
    }

    @Override
    boolean isWanted(PaxosKVClusterSpec spec) {
        return PeerPolicy.isEnabled(spec)
                && egress(spec)
                        .filter(egress -> !Boolean.FALSE.equals(egress.enabled()))
                        .isPresent();
    }

    private static Optional<EgressSpec> egress(PaxosKVClusterSpec spec) {
        return Optional.ofNullable(spec.networkPolicy()).map(NetworkPolicySpec::egress);
    }

    @Override
    NetworkPolicy render(PaxosKVCluster cluster) {
        String name = cluster.getMetadata().getName();
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .addToMatchLabels("app.kubernetes.io/instance", name)
                .addToMatchLabels("app.kubernetes.io/managed-by", Names.MANAGER)
                .endPodSelector()
                .withPolicyTypes("Egress")
                .withEgress(toMembers(name), toDns())
                .addAllToEgress(FollowSpec.of(cluster).map(EgressPolicy::toEtcd).stream()
                        .toList())
                .addAllToEgress(egress(cluster.getSpec()).map(EgressSpec::rules).orElse(List.of()))
                .endSpec()
                .build();
    }

    /** {@link PeerPolicy} keeps the jobs from the peer port, except those of a recovery. */
    private static NetworkPolicyEgressRule toMembers(String cluster) {
        return new NetworkPolicyEgressRuleBuilder()
                .addNewTo()
                .withNewPodSelector()
                .withMatchLabels(Names.selector(cluster))
                .endPodSelector()
                .endTo()
                .withPorts(
                        PeerPolicy.port(Names.PEER_PORT),
                        PeerPolicy.port(Names.HTTP_PORT),
                        PeerPolicy.port(Names.GRPC_PORT))
                .build();
    }

    /** To all ports, because a cut-over also tries those for peers and metrics. */
    private static NetworkPolicyEgressRule toEtcd(FollowSpec etcd) {
        List<String> pods = IntStream.range(0, PaxosKVClusterSpec.MAX_REPLICAS)
                .mapToObj(ordinal -> Names.pod(etcd.statefulSet(), ordinal))
                .toList();
        return new NetworkPolicyEgressRuleBuilder()
                .addNewTo()
                .withNewPodSelector()
                .addNewMatchExpression()
                .withKey(EtcdAccess.POD_NAME)
                .withOperator("In")
                .withValues(pods)
                .endMatchExpression()
                .endPodSelector()
                .endTo()
                .build();
    }

    /** To any address, because the resolver may be a cache on the Kubernetes node. */
    private static NetworkPolicyEgressRule toDns() {
        return new NetworkPolicyEgressRuleBuilder()
                .withPorts(DNS_PORTS.stream()
                        .map(PeerPolicy::port)
                        .flatMap(tcp ->
                                Stream.of(tcp, tcp.edit().withProtocol("UDP").build()))
                        .toList())
                .build();
    }
}
