package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.Map;

/** Lets a ServiceMonitor find the archiver. */
final class ArchiverService extends OwnedObject<Service> {

    static final String ROLE = "archiver";

    ArchiverService() {
        super(Service.class);
    }

    @Override
    String name(String cluster) {
        return Names.archiver(cluster);
    }

    @Override
    boolean isWanted(PaxosKVClusterSpec spec) {
        return spec.archive() != null;
    }

    @Override
    Service render(PaxosKVCluster cluster) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withLabels(Map.of(Names.SERVICE, ROLE))
                .endMetadata()
                .withNewSpec()
                .withClusterIP("None")
                .withSelector(Archiver.selector(cluster.getMetadata().getName()))
                .withPorts(ClientService.port(Archiver.PORT, Names.ARCHIVER_PORT, "http"))
                .endSpec()
                .build();
    }
}
