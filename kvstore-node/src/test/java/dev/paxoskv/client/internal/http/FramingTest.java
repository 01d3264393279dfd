package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged response must not pass for a complete one. */
class FramingTest {
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                CHUNKED + "1\r\nab\r\n0\r\n\r\n",
                CHUNKED + "7fffffffffffffff\r\nab",
                "HTTP/1.1 200 OK\r\nContent-Length: 9223372036854775807\r\n\r\nab",
                "HTTP/1.1 -12\r\n\r\nHTTP/1.1 204\r\n\r\n"
            })
    void rejects(String response) {
        InputStream in = new ByteArrayInputStream(response.getBytes(UTF_8));

        assertThatThrownBy(() -> ClientTargets.answer(in)).isInstanceOf(IOException.class);
    }
}
