package dev.paxoskv.node.platform.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the choice of a proxy. Nothing here opens a connection. */
class ForwardProxyTest {
    private static final URI SECURE = URI.create("https://s3.test");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https | HTTPS_PROXY=http://p:1/                 | the proxy p:1 of HTTPS_PROXY
            https | HTTPS_PROXY=p:1 https_proxy=q:2         | the proxy q:2 of https_proxy
            https | HTTPS_PROXY=p:1 https_proxy=            | the proxy p:1 of HTTPS_PROXY
            https | HTTPS_PROXY=p:1 all_proxy=q:2           | the proxy p:1 of HTTPS_PROXY
            https | ALL_PROXY=my_proxy                      | the proxy my_proxy:1080 of ALL_PROXY
            https | HTTPS_PROXY=HTTP://user:secret@[::1]:1  | the proxy [::1]:1 of HTTPS_PROXY
            https | HTTP_PROXY=p:1 http_proxy=p:1           | direct
            https | HTTPS_PROXY=p:1 no_proxy=a NO_PROXY=*   | the proxy p:1 of HTTPS_PROXY
            https | ALL_PROXY=socks5://p:1 NO_PROXY=s3.test | direct
            http  | http_proxy=p:1 https_proxy=q:2          | the proxy p:1 of http_proxy
            http  | HTTP_PROXY=p:1 HTTPS_PROXY=p:1          | direct
            http  | all_proxy=p:1                           | the proxy p:1 of all_proxy
            """)
    void choosesTheVariableAsCurlDoes(String scheme, String variables, String expected) throws IOException {
        Map<String, String> environment = Stream.of(variables.split(" ", -1))
                .map(variable -> variable.split("=", 2))
                .collect(Collectors.toMap(variable -> variable[0], variable -> variable[1]));

        assertThat(ForwardProxy.of(URI.create(scheme + "://s3.test"), environment)
                        .map(ForwardProxy::toString)
                        .orElse("direct"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            corp.test            | corp.test            | othercorp.test
            a, .corp.test        | minio.CORP.test.:900 | corp.test.other
            a *.corp.test        | a.b.corp.test        | b
            my_minio             | my_minio:9000        | minio:9000
            corp.test:9000       | minio.corp.test:9000 | minio.corp.test
            corp.test:443        | corp.test            | corp.test:9000
            10.0.0.1,0.2         | 10.0.0.1:9000        | 10.0.0.2
            172.16.0.0/12        | 172.31.255.1         | 172.32.0.1
            0.0.0.0/0            | 200.1.1.1            | [::1]
            ::1                  | [0:0::1]:9000        | [::2]
            [::1]:9000           | [::1]:9000           | [::1]
            fd00::/8,10.0.0.0/33 | [fd12::1]            | 10.0.0.0
            """)
    void noProxyExemptsOnlyItsHosts(String entries, String exempt, String other) throws IOException {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "p:1", "NO_PROXY", entries);

        assertThat(ForwardProxy.of(URI.create("https://" + exempt), environment))
                .isEmpty();
        assertThat(ForwardProxy.of(URI.create("https://" + other), environment)).isPresent();
    }

    @Test
    void anAsteriskExemptsAllHosts() throws IOException {
        assertThat(ForwardProxy.of(SECURE, Map.of("HTTPS_PROXY", "p:1", "no_proxy", "*")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"socks5://u:secret@p:1", "https://u:secret@p", "u:secret%@p", "u:secret@p:65536", "u:secret"})
    void anUnusableProxyIsNamedWithoutItsPassword(String value) {
        assertThatThrownBy(() -> ForwardProxy.of(SECURE, Map.of("HTTPS_PROXY", value)))
                .hasMessageStartingWith("invalid HTTPS_PROXY: expected http://")
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }
}
