package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListenerTest {

    @ParameterizedTest
    @ValueSource(strings = {"[::]", "::", "[::0]", "[0:0:0:0:0:0:0:0]"})
    void allInterfacesNeedNoIpv6(String host) {
        assertThat(at(host).address()).isEqualTo(new InetSocketAddress("0.0.0.0", 2379));
        assertThat(at(host).isSameSocket(at("0.0.0.0"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[::1]", "[::10]", "[fd00::]", "127.0.0.1", "localhost"})
    void oneInterfaceStaysOne(String host) {
        assertThat(at(host).bindHost()).isEqualTo(host);
    }

    private static Listener at(String host) {
        return new Listener(host, 2379, Listener.Security.PLAIN);
    }
}
