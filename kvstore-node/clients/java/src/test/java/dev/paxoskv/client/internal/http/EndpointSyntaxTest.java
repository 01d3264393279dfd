package dev.paxoskv.client.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointSyntaxTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localhost:4000                | http://localhost:4000    | localhost | 4000
            HTTP://LocalHost:4000/        | http://localhost:4000    | localhost | 4000
            :4000                         | http://localhost:4000    | localhost | 4000
            http://kv_1:4000/api/v1       | http://kv_1:4000         | kv_1      | 4000
            https://kv/api/v1/kv/         | https://kv               | kv        | 443
            kv/Behind/Proxy/api/v1/       | http://kv/Behind/Proxy   | kv        | 80
            [::1]:4000                    | http://[::1]:4000        | [::1]     | 4000
            http://[::1]                  | http://[::1]             | [::1]     | 80
            """)
    void readsWhatCurlAndEtcdctlAccept(String text, String url, String host, int port) {
        URI endpoint = Endpoints.parse(text, () -> false, Terms.LIBRARY);

        assertThat(endpoint).hasToString(url);
        assertThat(Endpoints.host(endpoint)).isEqualTo(host);
        assertThat(Endpoints.port(endpoint)).isEqualTo(port);
    }

    @Test
    void readsListsWithSpacesAndLineEnds() {
        assertThat(Endpoints.parseAll(" a:1, b:2\r\nhttp://c:3,", () -> true, Terms.LIBRARY))
                .map(URI::toString)
                .containsExactly("https://a:1", "https://b:2", "http://c:3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4000                        | write localhost:4000
            a:70000                     | the port must be from 1 to 65535
            a:1;b:2                     | separate addresses with commas
            ::1:4000                    | in brackets
            unix:///run/kv.sock         | must start with http:// or https://
            http://ann:hunter2@a:1      | password(user, password)
            a:1/api/v1/kv/color         | remove the path /api/v1/kv/color
            a:1?x=1                     | expected a URL
            ,                           | endpoints is empty
            """)
    void namesTheFix(String text, String fix) {
        assertThatThrownBy(() -> Endpoints.parseAll(text, () -> false, Terms.LIBRARY))
                .hasMessageContaining(fix)
                .hasMessageNotContaining("hunter2");
    }
}
