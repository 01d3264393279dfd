package dev.paxoskv.client.internal.http;

import static dev.paxoskv.client.ScriptedNode.SILENCE;
import static dev.paxoskv.client.ScriptedNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.ScriptedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class RoutesTest {
    private static InetAddress address(String literal) throws UnknownHostException {
        return InetAddress.getAllByName(literal)[0];
    }

    @EnabledOnOs(OS.LINUX) // has more than one loopback address
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachAddressOfANameIsAMember(boolean writes) throws IOException {
        List<InetAddress> both = List.of(address("127.0.0.1"), address("127.0.0.2"));
        try (ScriptedNode frozen = new ScriptedNode(both.get(0), 0);
                ScriptedNode healthy =
                        new ScriptedNode(both.get(1), URI.create(frozen.url()).getPort());
                RestClient rest = new RestClient(
                        () -> new Http(null, Duration.ofSeconds(10)),
                        new Routes(List.of(URI.create(frozen.url())), host -> both),
                        Terms.LIBRARY)) {
            frozen.readiness(SILENCE);
            healthy.answers(json("{}"));

            rest.send(writes ? KeyCalls.DELETE_ALL : KeyCalls.LIST);

            assertThat(healthy.requests()).hasSize(1);
            assertThat(frozen.requests()).hasSize(writes ? 0 : 1);
        }
    }

    @Test
    void aRouteKeepsItsAddressAndFollowsTheNameServer() throws UnknownHostException {
        InetAddress one = address("127.0.0.1");
        InetAddress two = address("127.0.0.2");
        InetAddress six = address("::1");
        List<InetAddress> records = new ArrayList<>(List.of(one, two, six));
        URI endpoint = URI.create("http://kv:4000");
        Routes routes = new Routes(List.of(endpoint), host -> List.copyOf(records));
        assertThat(routes.isSingle()).isFalse();
        routes.avoid(new Route(endpoint, 0));

        Collections.reverse(records);
        assertThat(routes.resolve(routes.all().get(0), "kv")).containsExactly(two, one, six);

        records.remove(two);
        assertThat(routes.resolve(routes.all().get(0), "kv")).containsExactly(one, six);
        assertThat(routes.isSingle()).isTrue();
    }
}
