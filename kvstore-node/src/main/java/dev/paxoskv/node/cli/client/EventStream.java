package dev.paxoskv.node.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.console.Causes;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.http.Http;
import dev.paxoskv.node.cli.http.HttpReply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Server-Sent Events from the first of several endpoints that serves them. When a connection breaks, it continues at the next
 * endpoint after the last event that it has received. Used by one thread.
 */
public final class EventStream implements AutoCloseable {
    /** A node sends something every 15 seconds. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(45);

    private static final byte[] NO_BODY = {};
    private static final int LONGEST_PROBLEM = 64 << 10;

    private final List<URI> endpoints;
    private final Waiting waiting;
    private final Http http;
    private String lastId = "";

    /**
     * Creates a stream; {@link #read} opens it.
     *
     * @param options the endpoints, and the timeout until a response starts
     * @param waiting tells the user when no endpoint serves
     */
    public EventStream(EndpointOptions options, Waiting waiting) {
        this.http = options.http();
        this.endpoints = options.addresses();
        this.waiting = waiting;
    }

    /** Passes on the data of each event, until the receiver returns false. */
    public void read(String path, Predicate<String> receiver) {
        while (true) {
            List<String> rejections = new ArrayList<>();
            for (URI endpoint : endpoints) {
                try {
                    if (!readFrom(endpoint, path, receiver)) {
                        return;
                    }
                    rejections.clear();
                } catch (IOException e) {
                    rejections.add(endpoint + ": " + Causes.of(e));
                }
                http.close(); // the connection may have failed within a response, or its certificate has expired
            }
            if (!rejections.isEmpty()) {
                String text = "no endpoint serves the watch\n  " + String.join("\n  ", rejections);
                if (lastId.isEmpty()) {
                    throw new CommandFailure(ExitCode.UNAVAILABLE, text);
                }
                waiting.pause(text + "\nretrying");
            }
        }
    }

    /** Returns false if the receiver wants no more events, and true if the stream has ended. */
    private boolean readFrom(URI endpoint, String path, Predicate<String> receiver) throws IOException {
        Map<String, String> headers = lastId.isEmpty() ? Map.of() : Map.of("Last-Event-ID", lastId);
        HttpReply response = http.send(endpoint, "GET", path, NO_BODY, headers);
        try (InputStream body = response.body()) {
            if (response.status() != 200) {
                reject(new Answer(endpoint, response.status(), response.headers(), body.readNBytes(LONGEST_PROBLEM)));
            }
            http.allowSilence(LONGEST_SILENCE);
            return readEvents(endpoint, response, receiver);
        }
    }

    /** Continues if another endpoint may be able to serve the request; any other error ends the command. */
    private static void reject(Answer answer) throws IOException {
        Problem problem = Problem.of(answer);
        if (answer.status() == 503 || answer.status() == 429) {
            throw new IOException(problem.summary());
        }
        throw problem.asFailure();
    }

    private boolean readEvents(URI endpoint, HttpReply response, Predicate<String> receiver) throws IOException {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(response.body(), UTF_8))) {
            for (Event event = next(lines); event != null; event = next(lines)) {
                if (event.type().equals("problem")) {
                    throw Problem.of(new Answer(
                                    endpoint,
                                    response.status(),
                                    response.headers(),
                                    event.data().getBytes(UTF_8)))
                            .asFailure();
                }
                if (event.type().isEmpty() && !receiver.test(event.data())) {
                    return false;
                }
                lastId = event.id().isEmpty() ? lastId : event.id();
            }
            return true;
        }
    }

    /** An event. Missing fields are empty strings. */
    private record Event(String type, String id, String data) {}

    private static @Nullable Event next(BufferedReader lines) throws IOException {
        String type = "";
        String id = "";
        String data = "";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.isEmpty() && !data.isEmpty()) {
                return new Event(type, id, data);
            }
            if (line.startsWith("event: ")) {
                type = line.substring("event: ".length());
            } else if (line.startsWith("id: ")) {
                id = line.substring("id: ".length());
            } else if (line.startsWith("data: ")) {
                data = line.substring("data: ".length());
            }
        }
        return null;
    }

    @Override
    public void close() {
        http.close();
    }
}
