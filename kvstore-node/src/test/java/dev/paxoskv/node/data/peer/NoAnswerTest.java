package dev.paxoskv.node.data.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.NodePorts;
import io.grpc.Status;
import java.net.ConnectException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class NoAnswerTest {
    @Test
    void aProbeTellsAnUnusableAddressFromAClosedPort() {
        String closed = NodePorts.free(1).getFirst().peerAddress();
        assertThat(QuorumProbe.ask(List.of(closed, "no host:1"), null))
                .isEqualTo(new QuorumProbe.Result(List.of(), Set.of(), Set.of(), Set.of("no host:1")));
    }

    @Test
    void onlyARefusalProvesThatNoNodeRuns() {
        assertThat(of(new ConnectException("Verbindungsaufbau abgelehnt"))).isEqualTo(NoAnswer.VACANT);
        assertThat(of(new SSLHandshakeException("bad certificate"))).isEqualTo(NoAnswer.REJECTING);
        // as on a machine without IPv6
        assertThat(of(new ConnectException("connect(..) failed with error(-99): Cannot assign requested address")))
                .isEqualTo(NoAnswer.SILENT);
        assertThat(of(new UnsupportedAddressTypeException())).isEqualTo(NoAnswer.SILENT);
    }

    private static NoAnswer of(Throwable cause) {
        return NoAnswer.of(Status.UNAVAILABLE.withCause(cause).asRuntimeException());
    }
}
