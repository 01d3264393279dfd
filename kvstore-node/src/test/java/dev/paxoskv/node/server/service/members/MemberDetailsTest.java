package dev.paxoskv.node.server.service.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.node.paxos.model.MemberId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberDetailsTest {

    @ParameterizedTest
    @ValueSource(strings = {"a`id`:4000", "a$(id):4000", "a;b:4000", "a'b:4000"})
    void anAddressHasNothingThatAShellWouldRun(String address) {
        assertThatExceptionOfType(AdminException.class)
                .isThrownBy(() -> new MemberDetails(MemberId.NONE, "", address, "", ""))
                .withMessageContaining("a host name or an IP address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv_1:3000", "n-1.example.org.:3000", "10.0.0.1:3000", "[fd00::1]:3000"})
    void acceptsHostNamesAndIpAddresses(String address) {
        assertThat(new MemberDetails(MemberId.NONE, "", address, "", "").peerAddress())
                .isEqualTo(address);
    }
}
