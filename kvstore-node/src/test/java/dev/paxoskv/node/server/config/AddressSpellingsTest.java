package dev.paxoskv.node.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.platform.network.Listener.Security;
import dev.paxoskv.node.server.config.Topology.Addresses;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressSpellingsTest {
    /** Each list has the spellings of one address. */
    private static final List<List<String>> ADDRESSES = List.of(
            List.of("[fd00::1]:3000", "[FD00:0::0001]:3000", "[fd00:0:0:0:0:0:0:1]:3000"),
            List.of("[fd00::1]:3001"),
            List.of("[fd00::10]:3000"),
            List.of("[fd00:1::]:3000", "[fd00:1:0:0:0:0:0:0]:3000", "[fd00:1::0]:3000"),
            List.of("[::1]:3000", "[0::1]:3000", "[::0.0.0.1]:3000"),
            List.of("[64:ff9b::10.0.0.1]:3000", "[64:ff9b::a00:1]:3000"),
            List.of("[fe80::1%eth0]:3000", "[fe80::1%2]:3000"),
            List.of("10.0.0.1:3000"),
            List.of("n1.example:3000", "N1.Example.:3000"));

    @Test
    void theSettingsTheCoreAndTheClientAgree() {
        List<String> all = ADDRESSES.stream().flatMap(List::stream).toList();
        for (List<String> spellings : ADDRESSES) {
            for (String one : spellings) {
                Address parsed = Address.parse(one, "test");
                assertThat(parsed).hasToString(one).hasSameHashCodeAs(Address.parse(spellings.getFirst(), "test"));
                assertThat(all.stream().filter(other -> parsed.equals(Address.parse(other, "test"))))
                        .isEqualTo(spellings);
                assertThat(all.stream().filter(other -> ListedPeer.same(one, other)))
                        .isEqualTo(spellings);
                assertThat(all.stream().filter(other -> Hosts.sameAddress(one, other)))
                        .isEqualTo(spellings);
            }
        }
    }

    @Test
    void twoNodesCannotShareAnAddressInTwoSpellings() {
        assertThatThrownBy(() -> topology("[fd00::1]:3000", "[fd00:0::1]:3000")).hasMessageContaining("is used twice");
        assertThat(topology("[fd00::1]:3000", "[fd00::2]:3000").nodes()).hasSize(2);
    }

    @Test
    void twoSpellingsAreOneSocket() {
        assertThat(ListenUrls.parse(List.of("http://[::1]:2379", "https://[0::1]:2379"), "test", true))
                .singleElement()
                .matches(socket -> socket.security() == Security.BOTH);
    }

    @Test
    void eachSpellingOfAllInterfacesIsNoHost() {
        assertThat(Address.parse("[::0]:3000", "test")).hasToString(":3000");
    }

    @Test
    void missingBracketsAreNamed() {
        assertThatThrownBy(() -> Address.parse("fd00::1:3000", "test")).hasMessageContaining("in brackets");
    }

    private static Topology topology(String first, String second) {
        return new Topology(
                1,
                Path.of("data"),
                List.of(
                        Addresses.fromPeer(1, Address.parse(first, "test")),
                        Addresses.fromPeer(2, Address.parse(second, "test"))));
    }
}
