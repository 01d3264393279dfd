package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.WatchEvent;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Fuzz targets for what the Java client reads from a server. The result must not depend on how the bytes arrive. */
public final class ClientTargets {
    private static final int MAX_EVENT_BYTES = 512;
    private static final String CHANGES = """
            {"revision":"7","changes":[{"type":"put","key":"a","value_base64":"/w==","version":"1"}],"time":"2026-03-01T10:42:00Z"}""";

    private ClientTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        return List.of(
                new FuzzTarget(
                        "client HTTP",
                        samples(
                                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nETag: \"7\"\r\n\r\nab",
                                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1;x\r\na\r\n1\r\nb\r\n0\r\nA: b\r\n\r\n",
                                "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n",
                                "HTTP/1.0 503 X\r\nContent-Type: application/problem+json\r\nRetry-After: 1\r\n\r\n"
                                        + "{\"code\":\"no_leader\",\"detail\":\"x\",\"outcome\":\"none\"}"),
                        Set.of(IOException.class),
                        ClientTargets::response),
                new FuzzTarget(
                        "client events",
                        samples(
                                "id: 7\ndata: " + CHANGES + "\n\n",
                                ": x\r\nevent: progress\r\nid: 8\r\ndata: {}\r\n\r\n"),
                        Set.of(IOException.class, PaxosKvException.class),
                        input -> assertThat(events(new ByteArrayInputStream(input)))
                                .isEqualTo(events(new Trickle(input)))),
                new FuzzTarget(
                        "client changes",
                        samples(CHANGES),
                        Set.of(IllegalArgumentException.class),
                        input -> Wire.read(input, WatchEvent.class)));
    }

    private static List<byte[]> samples(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    private static void response(byte[] input) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(input);
        Answer answer = answer(in);
        assertThat(answer(new Trickle(input)).body()).isEqualTo(answer.body());
        if (!answer.isForeignSuccess() && !answer.isSuccess()) {
            assertThat(Problem.of(answer).asException(true).getMessage()).isNotBlank();
        }
        if (answer.headers().containsKey("Content-Length")
                || answer.header("Transfer-Encoding").equals("chunked")) {
            InputStream truncated = new ByteArrayInputStream(input, 0, input.length - in.available() - 1);
            assertThatThrownBy(() -> answer(truncated)).isInstanceOf(IOException.class);
        }
    }

    static Answer answer(InputStream in) throws IOException {
        HttpReply reply = ReplyReader.read("GET", HttpBody.line(in), in, new NoConnection());
        return new Answer(
                URI.create("http://localhost"),
                reply.status(),
                reply.headers(),
                reply.body().readAllBytes());
    }

    private static List<String> events(InputStream in) throws IOException {
        List<String> events = new ArrayList<>();
        EventReader reader = new EventReader(in, MAX_EVENT_BYTES);
        for (EventReader.Event event = reader.next(); event != null; event = reader.next()) {
            assertThat(event.data().length).isBetween(1, MAX_EVENT_BYTES);
            events.add(event.type() + " " + event.id() + " " + new String(event.data(), ISO_8859_1));
        }
        return events;
    }

    /** Returns one byte for each read. */
    private static final class Trickle extends ByteArrayInputStream {
        Trickle(byte[] bytes) {
            super(bytes);
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) {
            return super.read(into, offset, Math.min(length, 1));
        }
    }

    private static final class NoConnection implements HttpBody.Connection {
        @Override
        public void ended(boolean kept) {}

        @Override
        public void close() {}
    }
}
