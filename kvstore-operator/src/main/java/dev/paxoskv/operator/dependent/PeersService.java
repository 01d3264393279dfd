package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.Map;

/** Gives each pod a DNS name. It includes pods that are not ready, because members need each other to become ready. */
final class PeersService extends OwnedObject<Service> {

    static final String ROLE = "peers";

    PeersService() {
        super(Service.class);
    }

    @Override
    String name(String cluster) {
        return Names.peers(cluster);
    }

    @Override
    Service render(PaxosKVCluster cluster) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withLabels(Map.of(Names.SERVICE, ROLE))
                .endMetadata()
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(Names.selector(cluster.getMetadata().getName()))
                .withPorts(ClientService.port("peer", Names.PEER_PORT, "tcp"))
                .addAllToPorts(ClientService.ports(cluster))
                .endSpec()
                .build();
    }
}
