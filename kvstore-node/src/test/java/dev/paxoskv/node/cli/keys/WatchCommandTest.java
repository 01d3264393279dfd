package dev.paxoskv.node.cli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchCommandTest {
    private static final String STREAM = "text/event-stream";
    private static final String START = "event: progress\nid: 6\ndata: {\"revision\":\"6\"}\n\n";
    private static final String PUT = "id: 7\ndata: {\"revision\":\"7\",\"changes\":["
            + "{\"type\":\"put\",\"key\":\"a\",\"value\":\"two\\nlines\",\"mod_revision\":\"7\"}]}\n\n";
    private static final String DELETE =
            "id: 9\ndata: {\"revision\":\"9\",\"changes\":[{\"type\":\"delete\",\"key\":\"a\"}]}\n\n";

    private final FakeNode first = new FakeNode();
    private final FakeNode second = new FakeNode();

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private CommandLineRun watch(String... arguments) {
        String[] all = new String[arguments.length + 3];
        all[0] = "watch";
        all[1] = "--timeout=10m";
        all[2] = "--endpoints=" + first.url() + "," + second.url();
        System.arraycopy(arguments, 0, all, 3, arguments.length);
        return CommandLineRun.of(all);
    }

    @Test
    void changesArePrintedAndAnotherNodeContinues() {
        first.answering(200, STREAM, START + PUT);
        second.answering(200, STREAM, DELETE);

        CommandLineRun run = watch("a", "--limit", "2");

        assertThat(run.text()).isEqualTo("7\tput\ta\ttwo\\nlines\n9\tdelete\ta\n");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(first.requests()).containsExactly("GET /api/v1/watch?key=a");
        assertThat(second.lastEventIds()).containsExactly("7");
    }

    /** The connection fails within the response: a chunk is announced, but does not arrive. */
    @Test
    void anotherNodeContinuesAfterABrokenConnection() throws Exception {
        String broken =
                "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\nff\r\n"
                        .formatted((START + PUT).length(), START + PUT);
        second.answering(200, STREAM, DELETE);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                answerOnce(server, "HTTP/1.1 204 Ready\r\nConnection: close\r\n\r\n");
                answerOnce(server, broken);
            });

            CommandLineRun run = CommandLineRun.of(
                    "watch",
                    "a",
                    "--limit",
                    "2",
                    "--endpoints",
                    "http://localhost:" + server.getLocalPort() + "," + second.url());

            assertThat(run.text()).isEqualTo("7\tput\ta\ttwo\\nlines\n9\tdelete\ta\n");
        }
        assertThat(second.lastEventIds()).containsExactly("7");
    }

    private static void answerOnce(ServerSocket server, String response) {
        try (Socket socket = server.accept()) {
            BufferedReader request = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            while (!request.readLine().isEmpty()) {
                // the head of the request
            }
            socket.getOutputStream().write(response.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void withoutAnyNodeItFails() {
        first.close();
        second.close();

        assertThat(watch("a").exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    }

    @Test
    void itNeedsAKeyOrAPrefix() {
        assertThat(watch().exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(watch("a", "--prefix", "b").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(watch("a", "--limit", "0").exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
