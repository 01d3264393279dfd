package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the HTTP client with a server that sends prepared bytes. */
class HttpTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final byte[] NO_BODY = {};

    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private ServerSocket server;
    private Http http;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        http = new Http(null, TIMEOUT);
    }

    @AfterEach
    void stop() throws IOException {
        http.close();
        server.close();
    }

    private static void background(Runnable task) {
        new Thread(task).start();
    }

    private URI endpoint() {
        return URI.create("http://localhost:" + server.getLocalPort());
    }

    /** Accepts a connection for each list, answers its requests one by one, and closes it. */
    @SafeVarargs
    private void answering(List<String>... connections) {
        background(() -> {
            for (List<String> responses : connections) {
                try (Socket socket = server.accept()) {
                    for (String response : responses) {
                        requests.add(head(socket.getInputStream()));
                        socket.getOutputStream().write(response.getBytes(ISO_8859_1));
                    }
                    socket.shutdownOutput();
                    socket.getInputStream().readAllBytes(); // unread bytes would reset the connection
                } catch (IOException e) {
                    return; // the test is over
                }
            }
        });
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        for (String line = HttpBody.line(in); !line.isEmpty(); line = HttpBody.line(in)) {
            head.append(line).append('\n');
        }
        return head.toString();
    }

    private String get(String path) throws IOException {
        HttpReply reply = http.send(endpoint(), "GET", path, NO_BODY, Map.of("X-Test", "1"));
        try (InputStream body = reply.body()) {
            return reply.status() + " " + new String(body.readAllBytes(), ISO_8859_1);
        }
    }

    @Test
    void keepsTheConnectionForTheNextRequest() throws Exception {
        answering(List.of(
                "HTTP/1.1 200 OK\r\ncontent-length: 3\r\n\r\nabc",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;x=y\r\nde\r\n1\r\nf\r\n0\r\nTrailer: 1\r\n\r\n",
                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n"));

        assertThat(get("/a?b=c")).isEqualTo("200 abc");
        assertThat(get("/")).isEqualTo("200 def");
        assertThat(get("/")).isEqualTo("204 ");
        assertThat(requests.take())
                .isEqualTo("GET /a?b=c HTTP/1.1\nHost: localhost:" + server.getLocalPort() + "\nX-Test: 1\n");
    }

    @Test
    void connectsAgainWhenTheServerClosesTheConnection() throws Exception {
        answering(
                List.of("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 1\r\n\r\na"),
                List.of("HTTP/1.0 200 OK\r\n\r\nuntil the end"),
                List.of("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"));

        assertThat(get("/")).isEqualTo("200 a");
        assertThat(get("/")).isEqualTo("200 until the end");
        assertThat(get("/")).isEqualTo("404 ");
    }

    @Test
    void detectsTruncatedAndInvalidAnswers() {
        answering(
                List.of("HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nab"),
                List.of("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n"),
                List.of("HTTP/1.1 200 OK\r\nContent-Length: -3\r\n\r\n"),
                List.of("SSH-2.0-OpenSSH\r\n\r\n"),
                List.of(""));

        assertThatThrownBy(() -> get("/")).isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> get("/")).isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> get("/")).hasMessageContaining("invalid length");
        assertThatThrownBy(() -> get("/")).hasMessageContaining("not HTTP/1.1");
        assertThatThrownBy(() -> get("/")).isInstanceOf(EOFException.class);
    }

    /** The server rejects the request after its head, and does not read the body. */
    @Test
    void readsTheAnswerToABodyThatTheServerDoesNotRead() throws Exception {
        answering(List.of("HTTP/1.1 413 Too Large\r\nContent-Length: 1\r\nConnection: close\r\n\r\nx"));

        HttpReply reply = http.send(endpoint(), "PUT", "/", new byte[10], Map.of());

        assertThat(reply.status()).isEqualTo(413);
        assertThat(requests.take()).contains("PUT / HTTP/1.1\n", "Content-Length: 10\n");
    }

    @Test
    void aServerThatIsDownIsAConnectException() throws IOException {
        server.close();

        assertThatThrownBy(() -> get("/")).isInstanceOf(ConnectException.class);
        // an unknown interface fails like an unknown name, and needs no DNS server
        assertThatThrownBy(() -> http.send(URI.create("http://[::1%missing]:1"), "GET", "/", NO_BODY, Map.of()))
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void aServerThatSendsNothingTimesOut() throws IOException {
        http.setTimeout(Duration.ofMillis(50)); // the server accepts the connection, and never answers

        assertThatThrownBy(() -> get("/")).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aResponseThatTricklesTimesOut() throws IOException {
        background(() -> {
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
                for (int sent = 0; sent < 10_000; sent++) {
                    socket.getOutputStream().write('x');
                    LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
                }
            } catch (IOException e) {
                // the client has given up
            }
        });
        http.setTimeout(Duration.ofMillis(300));

        assertThatThrownBy(() -> get("/")).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aHeaderCannotContainAnother() {
        assertThatThrownBy(() -> http.send(endpoint(), "GET", "/", NO_BODY, Map.of("A", "b\r\nC: d")))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
