package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import io.restassured.RestAssured;
import io.restassured.config.DecoderConfig;
import io.restassured.config.EncoderConfig;
import io.restassured.config.RestAssuredConfig;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.BeforeEach;

/** Empties the store before every test, and connects to the HTTP server. */
abstract class HttpTestBase {

    private static final RestAssuredConfig UNCHANGED_BODIES = RestAssuredConfig.config()
            .encoderConfig(EncoderConfig.encoderConfig()
                    .defaultContentCharset(StandardCharsets.UTF_8)
                    .appendDefaultContentCharsetToContentTypeIfUndefined(false))
            .decoderConfig(DecoderConfig.decoderConfig().noContentDecoders());

    /** The port of the server. Only the thread of the test can read it from the configuration. */
    private static volatile int port;

    @Inject
    LocalKeyValueService store;

    @Inject
    LocalClusterAdmin cluster;

    @BeforeEach
    void emptyStore() {
        port = ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
        store.reset();
        cluster.reset();
    }

    /** Starts a request with a connection of its own. Its target is sent as given, and its body has no media type. */
    static RequestSpecification request() {
        return RestAssured.given()
                .config(UNCHANGED_BODIES)
                .port(port)
                .urlEncodingEnabled(false)
                .noContentType()
                .header("Connection", "close")
                .filter((request, expected, rest) -> {
                    Object body = request.getBody();
                    // Filters see a default media type. It is not sent, and without it only bytes can be encoded.
                    if (body instanceof String text
                            && String.valueOf(request.getContentType()).startsWith("text/plain")) {
                        request.body(text.getBytes(StandardCharsets.UTF_8));
                    }
                    Response response = rest.next(request, expected);
                    // REST Assured would read the body, and so release the connection, only when a test asks for it
                    response.asByteArray();
                    return response;
                });
    }

    static RequestSpecification jsonRequest() {
        return request().contentType(ContentType.JSON);
    }

    /** Returns a client for malformed requests, paths that are not normalized, and the behaviour of connections. */
    static RawHttp raw() {
        return new RawHttp(port);
    }

    /** Returns the body of a response, which must have the status 200. */
    static JsonObject json(Response response) {
        assertThat(response.statusCode()).as(response.asString()).isEqualTo(200);
        return new JsonObject(response.asString());
    }

    static JsonObject assertProblem(Response response, int status, String code) {
        assertThat(response.header("Content-Type")).isEqualTo("application/problem+json");
        JsonObject problem = new JsonObject(response.asString());
        assertThat(problem.getString("code")).as(response.asString()).isEqualTo(code);
        assertThat(problem.getString("type")).isEqualTo("tag:paxoskv.dev,2026:" + code);
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(problem.getInteger("status")).isEqualTo(status);
        assertThat(problem.getString("revision")).isNotEmpty();
        return problem;
    }

    static int port() {
        return port;
    }

    static String serverUrl() {
        return "http://localhost:" + port;
    }

    void put(String key, String value) {
        put(key.getBytes(StandardCharsets.UTF_8), value);
    }

    void put(byte[] key, String value) {
        store.write(Put.of(key, value.getBytes(StandardCharsets.UTF_8))).join();
    }
}
