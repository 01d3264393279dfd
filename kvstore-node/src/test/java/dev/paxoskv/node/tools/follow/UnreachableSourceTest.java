package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.tools.etcd.StoreFailure;
import io.grpc.Status;
import java.net.NoRouteToHostException;
import java.net.URI;
import org.junit.jupiter.api.Test;

class UnreachableSourceTest {
    @Test
    void aVanishedPodIsNoProblemOfCertificates() {
        Status status = Status.UNAVAILABLE.withCause(new NoRouteToHostException("null: etcd/10.0.0.1:2379"));
        assertThat(new StoreFailure(URI.create("http://etcd"), status, "--source-"))
                .hasMessage("http://etcd: no route to host");
    }
}
