package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class MalformedRequestsTest extends HttpTestBase {

    /** The client does not ask to close the connection, and reads until the server does. */
    @ParameterizedTest
    @CsvSource({
        "GET /api/v1/kv/a, Accept: */*, Host header",
        "GET /api/v1/kv/a, Host: a:b:c, Host header",
        "GET ?a, Host: localhost, start with /",
        "GET a, Host: localhost, start with /",
        "OPTIONS *, Host: localhost, start with /",
        "GET /%zz, Host: localhost, %25",
        "GET /api/v1/%zz, Host: localhost, %25"
    })
    void theNodeSaysWhatIsWrongAndClosesTheConnection(String request, String header, String advice) {
        String head = request + " HTTP/1.1\r\n" + header + "\r\n\r\n";

        Response answer = RawHttp.parse(raw().exchange(head.getBytes(ISO_8859_1), false), false);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.header("Connection")).isEqualTo("close");
        assertThat(answer.asString()).contains("\"bad_request\"", advice);
    }
}
