package dev.paxoskv.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.http.RestClient;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the clients of many nodes. */
class NodeClientsTest {

    private static final NodeAddress NODE = new NodeAddress("127.0.0.1", null);

    private Instant now = Instant.EPOCH;
    private final NodeClients clients = new NodeClients(Duration.ofSeconds(1), Duration.ofSeconds(10), 4000, () -> now);

    @Test
    void keepsOnlyTheClientsThatAreInUse() {
        NodeAddress gone = new NodeAddress("127.0.0.2", null);
        RestClient used = clients.of(NODE);
        RestClient unused = clients.of(gone);
        for (int i = 0; i < 2; i++) {
            now = now.plusSeconds(6);
            assertThat(clients.of(NODE)).isSameAs(used);
        }
        assertThat(clients.of(gone)).isNotSameAs(unused);
    }

    /** A pod of another cluster can get the same address. */
    @Test
    void clustersShareNoConnections() {
        RestClient one = clients.of(secured("127.0.0.1", "one"));
        assertThat(clients.of(secured("127.0.0.1", "one"))).isSameAs(one);
        assertThat(clients.of(secured("127.0.0.1", "two"))).isNotSameAs(one);
        assertThat(clients.of(NODE)).isNotSameAs(one);
    }

    @Test
    void addressesPodsWithIpv6() {
        assertThat(clients.endpoint(secured("::1", "one"))).hasToString("https://[::1]:4000");
    }

    private static NodeAddress secured(String host, String cluster) {
        return new NodeAddress(host, new ClusterTrust("", cluster + "-peers.shop.svc", null));
    }
}
