package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.FollowSpec;
import dev.paxoskv.operator.api.v1alpha1.NetworkPolicySpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.CommandPod;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The NetworkPolicy of the members. It opens the peer port to the members only, because access to it is enough to stop a
 * cluster. The operator and its jobs can always reach the HTTP port, regardless of the configured clients.
 */
final class PeerPolicy extends OwnedObject<NetworkPolicy> {

    private static final Map<String, String> OPERATOR = Map.of("app.kubernetes.io/name", Names.MANAGER);

    private final @Nullable String operatorNamespace;

    PeerPolicy(@Nullable String operatorNamespace) {
        super(NetworkPolicy.class);
        this.operatorNamespace = operatorNamespace;
    }

    @Override
    String name(String cluster) {
        return Names.peers(cluster);
    }

    @Override
    NetworkPolicy render(PaxosKVCluster cluster) {
        Map<String, String> members = Names.selector(cluster.getMetadata().getName());
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(members)
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .withIngress(rules(
                        cluster.getSpec().networkPolicy(), cluster.getMetadata().getName(), members))
                .addAllToIngress(FollowSpec.of(cluster).map(_ -> fromCutover(cluster)).stream()
                        .toList())
                .addAllToIngress(cluster.getSpec().recovery() == null ? List.of() : List.of(fromRecovery(cluster)))
                .endSpec()
                .build();
    }

    private List<NetworkPolicyIngressRule> rules(
            @Nullable NetworkPolicySpec spec, String cluster, Map<String, String> members) {
        List<NetworkPolicyIngressRule> rules = new ArrayList<>();
        rules.add(new NetworkPolicyIngressRuleBuilder()
                .addNewFrom()
                .withNewPodSelector()
                .withMatchLabels(members)
                .endPodSelector()
                .endFrom()
                .withPorts(port(Names.PEER_PORT), port(Names.HTTP_PORT))
                .build());
        rules.add(fromOperator(operatorNamespace, Names.HTTP_PORT));
        rules.add(new NetworkPolicyIngressRuleBuilder()
                .addNewFrom()
                .withNewPodSelector()
                .addToMatchLabels(CommandJob.CLIENT_OF, cluster)
                .endPodSelector()
                .endFrom()
                .withPorts(port(Names.HTTP_PORT))
                .build());
        rules.add(new NetworkPolicyIngressRuleBuilder()
                .withPorts(port(Names.HTTP_PORT), port(Names.GRPC_PORT))
                .withFrom(clients(spec))
                .build());
        return rules;
    }

    /** A cut-over tries the port to which it sends etcd's clients. */
    private static NetworkPolicyIngressRule fromCutover(PaxosKVCluster cluster) {
        return new NetworkPolicyIngressRuleBuilder()
                .addNewFrom()
                .withNewPodSelector()
                .addToMatchLabels(CommandJob.CLIENT_OF, cluster.getMetadata().getName())
                .endPodSelector()
                .endFrom()
                .withPorts(port(Names.GRPC_PORT))
                .build();
    }

    /** A recovery checks at the peer port that no old member runs. */
    private static NetworkPolicyIngressRule fromRecovery(PaxosKVCluster cluster) {
        return new NetworkPolicyIngressRuleBuilder()
                .addNewFrom()
                .withNewPodSelector()
                .withMatchLabels(CommandPod.selector(cluster.getMetadata().getName(), Names.RECOVERY))
                .endPodSelector()
                .endFrom()
                .withPorts(port(Names.PEER_PORT))
                .build();
    }

    /** Any pod can have the label, so the namespace counts too. Only an operator outside of Kubernetes has none. */
    static NetworkPolicyIngressRule fromOperator(@Nullable String namespace, int port) {
        return new NetworkPolicyIngressRuleBuilder()
                .addNewFrom()
                .withNewNamespaceSelector()
                .addToMatchLabels("kubernetes.io/metadata.name", Objects.requireNonNullElse(namespace, Names.MANAGER))
                .endNamespaceSelector()
                .withNewPodSelector()
                .withMatchLabels(OPERATOR)
                .endPodSelector()
                .endFrom()
                .withPorts(port(port))
                .build();
    }

    /** The peers that may connect as clients. Empty if every pod may connect. */
    static List<NetworkPolicyPeer> clients(@Nullable NetworkPolicySpec spec) {
        List<NetworkPolicyPeer> clients = new ArrayList<>();
        if (spec != null && spec.clients() != null) {
            clients.add(new NetworkPolicyPeerBuilder()
                    .withPodSelector(spec.clients())
                    .build());
        }
        if (spec != null && spec.from() != null) {
            clients.addAll(spec.from());
        }
        return clients;
    }

    static NetworkPolicyPort port(int port) {
        return new NetworkPolicyPortBuilder()
                .withProtocol("TCP")
                .withPort(new IntOrString(port))
                .build();
    }

    @Override
    boolean isWanted(PaxosKVClusterSpec spec) {
        return isEnabled(spec);
    }

    static boolean isEnabled(PaxosKVClusterSpec spec) {
        NetworkPolicySpec policy = spec.networkPolicy();
        return policy == null || !Boolean.FALSE.equals(policy.enabled());
    }
}
