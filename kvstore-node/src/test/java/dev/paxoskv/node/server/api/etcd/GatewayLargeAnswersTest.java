package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.statemachine.command.Operation;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Answers of the JSON gateway that are larger than the buffers of a socket. */
@Tag("ci")
@Timeout(300)
class GatewayLargeAnswersTest {
    private static final int KEYS = 100;
    private static final int VALUE_BYTES = 100_000;
    private static final String ALL = "{\"key\":\"AA==\",\"range_end\":\"AA==\",\"prev_kv\":true}";
    private static final String WATCH = "{\"create_request\":" + ALL + "}";
    private static final int TEXT = 0x81;
    private static final int PING = 0x89;
    private static final int PONG = 0x8a;

    private final byte[] value = new byte[VALUE_BYTES];
    private final Socket socket = new Socket();
    private LocalEtcd etcd;
    private DataInputStream in;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
        new SplittableRandom(1).nextBytes(value);
        for (int i = 0; i < KEYS; i++) {
            etcd.store
                    .write(Operation.Put.of(("key" + i).getBytes(UTF_8), value))
                    .join();
        }
        socket.setReceiveBufferSize(128 << 10);
        socket.setSoTimeout(120_000);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), etcd.port));
        in = new DataInputStream(socket.getInputStream());
    }

    @AfterEach
    void stop() throws IOException {
        socket.close();
        etcd.close();
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionListsKeysAndPreviousValues(HttpVersion version) throws IOException {
        String txn = "{\"success\":[{\"request_txn\":{\"success\":[{\"request_range\":" + ALL + "}]}},"
                + "{\"request_delete_range\":" + ALL + "}]}";
        Vertx vertx = Vertx.vertx();
        try {
            var client = vertx.createHttpClient(
                    new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
            byte[] body = client.request(HttpMethod.POST, etcd.port, "127.0.0.1", "/v3/kv/txn")
                    .compose(request -> request.send(txn).compose(HttpClientResponse::body))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .getBytes();
            assertAllValues(body, "/responses/0/response_txn/responses/0/response_range/kvs");
            assertAllValues(body, "/responses/1/response_delete_range/prev_kvs");
            awaitRelease();
        } finally {
            var _ = vertx.close();
        }
    }

    @Test
    void aListCountsUntilItsClientIsGone() throws IOException {
        assertThat(post("kv/range", ALL)).contains("200 OK", "content-length: 13");
        assertCountedOnce();
        socket.close();
        awaitRelease();
    }

    @Test
    void aRevisionIsOneChunkAndTheEndOfTheWatchWaitsForIt() throws IOException {
        assertThat(post("watch", WATCH)).contains("chunked");
        assertThat(chunk(chunkLength())).asString(UTF_8).endsWith("\"created\":true}}\n");
        deleteAll();
        int length = chunkLength();
        assertCountedOnce();
        etcd.store.watches().close();

        assertAllValues(chunk(length), "/result/events");
        String last = "";
        for (length = chunkLength(); length > 0; length = chunkLength()) {
            last = new String(chunk(length), UTF_8);
        }
        assertThat(last).startsWith("{\"error\":{\"code\":14,");
        awaitRelease();
    }

    @Test
    void aRevisionIsOneFrameAndAPongWaitsForIt() throws IOException {
        String handshake = """
                GET /v3/watch HTTP/1.1
                Host: localhost
                Connection: Upgrade
                Upgrade: websocket
                Sec-WebSocket-Version: 13
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==

                """;
        assertThat(ask(handshake.replace("\n", "\r\n"))).startsWith("HTTP/1.1 101");
        sendFrame(TEXT, WATCH);
        assertThat(in.readNBytes(frameLength(TEXT))).asString(UTF_8).endsWith("\"created\":true}}");
        deleteAll();
        int length = frameLength(TEXT);
        assertCountedOnce();
        sendFrame(PING, "hello");

        assertAllValues(in.readNBytes(length), "/result/events");
        assertThat(in.readNBytes(frameLength(PONG))).asString(UTF_8).isEqualTo("hello");
        awaitRelease();
        etcd.store.write(Operation.Put.of("a".getBytes(UTF_8), new byte[0])).join();
        assertThat(in.readNBytes(frameLength(TEXT))).asString(UTF_8).contains("\"key\":\"YQ==\"");
    }

    private void deleteAll() {
        etcd.store
                .write(new Operation.DeleteRange(new byte[1], new byte[1], false))
                .join();
    }

    private void assertAllValues(byte[] json, String pointer) throws IOException {
        int equal = 0;
        for (JsonNode each : new ObjectMapper().readTree(json).at(pointer).findValues("value")) {
            equal += Arrays.equals(each.binaryValue(), value) ? 1 : 0;
        }
        assertThat(equal)
                .as(new String(json, 0, Math.min(200, json.length), UTF_8))
                .isEqualTo(KEYS);
    }

    /** The JSON is a third larger than the message, so it does not fit within these bounds. */
    private void assertCountedOnce() {
        assertThat(unreadBytes()).isBetween(1.0 * KEYS * VALUE_BYTES, 1.1 * KEYS * VALUE_BYTES);
    }

    private void awaitRelease() {
        Await.until("the answer is released", Duration.ofMinutes(1), () -> unreadBytes() == 0);
    }

    private double unreadBytes() {
        return etcd.meters
                .get("paxoskv.budget.used")
                .tag("budget", "unread_bytes")
                .gauge()
                .value();
    }

    private String post(String path, String body) throws IOException {
        return ask("POST /v3/" + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body);
    }

    /** Returns the head of the response. */
    private String ask(String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return readUntil("\r\n\r\n");
    }

    private String readUntil(String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            text.append((char) in.readUnsignedByte());
        }
        return text.substring(0, text.length() - end.length());
    }

    private int chunkLength() throws IOException {
        return Integer.parseInt(readUntil("\r\n"), 16);
    }

    private byte[] chunk(int length) throws IOException {
        byte[] chunk = in.readNBytes(length);
        assertThat(readUntil("\r\n")).isEmpty();
        return chunk;
    }

    /** Sends a short frame with a mask of zeros. */
    private void sendFrame(int type, String text) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(6 + text.length());
        frame.put((byte) type).put((byte) (0x80 | text.length())).putInt(0).put(text.getBytes(UTF_8));
        socket.getOutputStream().write(frame.array());
    }

    private int frameLength(int type) throws IOException {
        assertThat(in.readUnsignedByte()).isEqualTo(type);
        int length = in.readUnsignedByte();
        return switch (length) {
            case 126 -> in.readUnsignedShort();
            case 127 -> Math.toIntExact(in.readLong());
            default -> length;
        };
    }
}
