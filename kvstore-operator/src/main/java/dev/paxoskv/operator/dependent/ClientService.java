package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.ServiceSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsStatus;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The Service for clients. It routes HTTP and gRPC to the ready members. */
final class ClientService extends OwnedObject<Service> {

    ClientService() {
        super(Service.class);
    }

    @Override
    String name(String cluster) {
        return cluster;
    }

    @Override
    Service render(PaxosKVCluster cluster) {
        ServiceSpec spec = cluster.getSpec().service();
        ServiceSpec.Type type = spec == null || spec.type() == null ? ServiceSpec.Type.ClusterIP : spec.type();
        ServiceSpec balanced = type == ServiceSpec.Type.LoadBalancer ? spec : null;
        Map<String, String> annotations = spec == null || spec.annotations() == null ? Map.of() : spec.annotations();
        return new ServiceBuilder()
                .withNewMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withType(type.name())
                .withLoadBalancerClass(balanced == null ? null : balanced.loadBalancerClass())
                .withLoadBalancerSourceRanges(balanced == null ? null : balanced.loadBalancerSourceRanges())
                .withSelector(Names.selector(cluster.getMetadata().getName()))
                .withPorts(ports(cluster))
                .endSpec()
                .build();
    }

    /** The ports of the members for clients. */
    static List<ServicePort> ports(PaxosKVCluster cluster) {
        String protocol = appProtocol(cluster);
        return List.of(port("http", Names.HTTP_PORT, protocol), port("grpc", Names.GRPC_PORT, protocol));
    }

    /** Null for plain text, which a service mesh infers from the names of the ports. Both kinds pass as tcp. */
    private static @Nullable String appProtocol(PaxosKVCluster cluster) {
        TlsSpec spec = Objects.requireNonNullElse(cluster.getSpec().tls(), TlsSpec.NONE);
        PaxosKVClusterStatus status = Objects.requireNonNullElse(cluster.getStatus(), PaxosKVClusterStatus.NONE);
        TlsStatus now = status.tls();
        boolean wasPlain = now == null ? status.clusterId() != null : now.mode() == TlsSpec.Mode.Disabled;
        if (spec.mode() == null ? wasPlain : spec.mode() == TlsSpec.Mode.Disabled) {
            return now != null && now.accepted() ? "tcp" : null;
        }
        return Boolean.TRUE.equals(spec.allowPlaintext()) ? "tcp" : "https";
    }

    static ServicePort port(String name, int port, @Nullable String appProtocol) {
        return new ServicePortBuilder()
                .withName(name)
                .withProtocol("TCP")
                .withAppProtocol(appProtocol)
                .withPort(port)
                .withTargetPort(new IntOrString(name))
                .build();
    }
}
