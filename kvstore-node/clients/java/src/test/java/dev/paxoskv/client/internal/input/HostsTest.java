package dev.paxoskv.client.internal.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostsTest {
    @ParameterizedTest
    @CsvSource({
        "KV.Example.org., kv.example.org, true",
        "kv.example.org.., kv.example.org., false",
        "kv.example.org.., kv.example.org, false",
        "[FD00::1], fd00:0:0:0:0:0:0:01, true",
        "[fd00::1], [fd00::2], false",
        "100.00.0.001, 100.0.0.1, true",
        "10.0.0.1., 10.0.0.1, false"
    })
    void comparesSpellings(String one, String other, boolean same) {
        assertThat(Hosts.same(one, other)).isEqualTo(same);
        assertThat(Hosts.canonical(Hosts.canonical(one))).isEqualTo(Hosts.canonical(one));
    }

    @Test
    void comparesPortsToo() {
        assertThat(Hosts.sameAddress("N1.:3000", "n1:3000")).isTrue();
        assertThat(Hosts.sameAddress("[::1]", "[0::1]")).isTrue();
        assertThat(Hosts.sameAddress("n1:3000", "n1:3001")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "n1, n1:3000",
        "10.0.0.1, 10.0.0.1:3000",
        "fd00::1, [fd00::1]:3000",
        "[fd00::1], [fd00::1]:3000",
        "fe80::1%eth0, [fe80::1%eth0]:3000"
    })
    void splitsWhatItJoins(String host, String address) {
        assertThat(Hosts.join(host, 3000)).isEqualTo(address);
        assertThat(Hosts.withDefaultHost(":3000", host)).isEqualTo(address);
        assertThat(Hosts.withDefaultHost(address, "other")).isEqualTo(address);
        assertThat(Hosts.isHostAndPort(address)).isTrue();
        assertThat(Hosts.bare(Hosts.of(address))).isEqualTo(Hosts.bare(host));
        assertThat(Hosts.port(address)).isEqualTo(3000);
    }

    @Test
    void anAddressNeedsAHostAndAPort() {
        assertThat(List.of("", ":1", "a", "a:", "a:0", "a:65536", "a:+1", "[::1]", "::1:3000", "[:::1]:1", "[a]:1"))
                .noneMatch(Hosts::isHostAndPort);
        assertThat(List.of("a:1", "a:65535")).allMatch(Hosts::isHostAndPort);
    }

    @Test
    void classifiesHosts() {
        assertThat(List.of("0.0.0.0", "::", "[::]", "[::0]", "[0:0:0:0:0:0:0:0]"))
                .allMatch(Hosts::isWildcard);
        assertThat(List.of("", "[::1]", "[fd00::]", "10.0.0.0")).noneMatch(Hosts::isWildcard);
        assertThat(List.of("LOCALHOST.", "127.1.2.3", "[::1]", "::1")).allMatch(Hosts::isLoopback);
        assertThat(List.of("", "127.example.org", "127.0.0.256", "[::]")).noneMatch(Hosts::isLoopback);
        assertThat(List.of("a", "my_db.example.", "a.".repeat(10_000))).allMatch(Hosts::isName);
        assertThat(List.of("", ".", "a..", ".a", "a:1", "a/b")).noneMatch(Hosts::isName);
    }
}
