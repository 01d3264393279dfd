package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.StatusResponse;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.tools.etcd.Store;
import dev.paxoskv.node.tools.etcd.StoreAccess;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members answer as etcd 3.5.16 does, with gRPC and the v2 API on one port. */
class V2ApiTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String KEYS = """
            {"action":"get","node":{"dir":true,"nodes":[{"key":"/password","value":"hunter2"}]}}""";
    private static final Vertx VERTX = Vertx.vertx();

    @AfterAll
    static void stop() {
        VERTX.close().toCompletionStage().toCompletableFuture().join();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.5.16 | 200 | KEYS                                 | CERTAIN  | has keys in its v2 API
            3.5.16 | 401 | {"errorCode":110}                    | CERTAIN  | requires a login
            3.5.16 | 200 | {"action":"get","node":{"dir":true}} | POSSIBLE | hides those
            3.5.16 | 500 | Not capable                          | UNKNOWN  | status 500
            3.5.16 | 404 | 404 page not found                   | NONE     | ''
            3.7.4  | 401 | of a proxy                           | NONE     | ''
            """)
    void judgesTheListOfTheRoot(String release, int status, String page, V2Api.Use use, String text) {
        V2Api found = find(member(release, status, page.replace("KEYS", KEYS)));

        assertThat(found.use()).isEqualTo(use);
        assertThat(found.text()).contains(text).doesNotContain("hunter2");
        assertThat(found.warning().isPresent()).isEqualTo(use != V2Api.Use.NONE);
    }

    @Test
    void oneMemberThatServesItIsEnough() {
        URI serving = member("3.5.16", 200, KEYS);

        assertThat(find(member("3.5.16", 404, ""), member("3.5.16", 500, ""), serving)
                        .text())
                .contains("has keys", serving + "/v2/keys/");
    }

    @Test
    void aSilentMemberIsSkippedOnlyIfAnotherAnswers() {
        URI silent = member("", 404, "");

        assertThat(find(silent).use()).isEqualTo(V2Api.Use.UNKNOWN);
        assertThat(find(silent, member("3.5.16", 404, "")).use()).isEqualTo(V2Api.Use.NONE);
    }

    private static V2Api find(URI... members) {
        StoreAccess access = new StoreAccess("--", () -> new ClientTls(null, null), null, null, TIMEOUT);
        try (Store store = new Store(List.of(members), access)) {
            return V2Api.at(store.members(), TIMEOUT);
        }
    }

    /** Without a release, the member refuses the call for its status. */
    private static URI member(String release, int status, String page) {
        byte[] answer = StatusResponse.newBuilder().setVersion(release).build().toByteArray();
        Buffer message =
                Buffer.buffer().appendByte((byte) 0).appendInt(answer.length).appendBytes(answer);
        var server = VERTX.createHttpServer()
                .requestHandler(request -> request.endHandler(_ -> {
                    if (String.valueOf(request.path()).equals("/v2/keys/")) {
                        request.response().setStatusCode(status).end(page);
                    } else {
                        request.response()
                                .putHeader("content-type", "application/grpc")
                                .putTrailer("grpc-status", release.isEmpty() ? "7" : "0")
                                .end(message);
                    }
                }));
        server.listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().join();
        return URI.create("http://127.0.0.1:" + server.actualPort());
    }
}
