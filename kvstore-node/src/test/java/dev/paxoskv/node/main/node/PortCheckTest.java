package dev.paxoskv.node.main.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.server.config.Binds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortCheckTest {
    private final List<String> warnings = new ArrayList<>();

    @Test
    void aWaitEndsWithItsProblemAndWarnsOnce() {
        Iterator<Optional<String>> problems = List.of(Optional.of("a"), Optional.of("b"), Optional.<String>empty())
                .iterator();

        assertThat(new NetworkWait(Duration.ofMinutes(1), warnings::add).until(problems::next))
                .isEmpty();
        assertThat(warnings).containsExactly("a; trying again for 60 seconds");
    }

    /** An address that is reserved for documentation, and a host that Java rejects without a query. */
    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1", "[none]"})
    void waitsForAMissingAddressAndThenAsksForAnother(String host) {
        assertThatThrownBy(() -> check(host, 0))
                .hasMessageContainingAll("cannot listen for peers on " + host, "an address of this machine");
        assertThat(warnings).hasSize(1);
    }

    @Test
    void doesNotWaitForAnAddressOfThisMachine() throws IOException {
        check("127.0.0.1", 0);
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThatThrownBy(() -> check("127.0.0.1", other.getLocalPort())).hasMessageContaining("Stop the process");
        }
        assertThat(warnings).isEmpty();
    }

    private void check(String host, int port) {
        List<Listener> peers = List.of(new Listener(host, port, Listener.Security.PLAIN));
        new PortCheck(new NetworkWait(Duration.ofMillis(1), warnings::add))
                .check(new Binds(peers, Optional.empty(), List.of(), List.of(), List.of()));
    }
}
