package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The events of a watch, from the first of several endpoints that serves them. When a connection breaks, it continues at the
 * next endpoint after the last event that it has received. Used by one thread; an interrupt ends it.
 */
public final class EventStream {
    /** A node sends something every 15 seconds. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(45);

    private static final int LONGEST_PROBLEM = 64 << 10;

    private final RestClient client;
    private final Call call;
    private final Consumer<String> outages;
    private int maxEventBytes = 1 << 30;
    private LongConsumer progress = revision -> {};
    private @Nullable WatchMonitor monitor;
    private Backoff backoff = new Backoff();
    private long last;
    private String cluster = "";

    /**
     * Creates a stream; {@link #read} opens it.
     *
     * @param outages gets the reasons each time that no endpoint continues the stream
     */
    public EventStream(RestClient client, Call call, Consumer<String> outages) {
        this.client = client;
        this.call = call;
        this.outages = outages;
    }

    /** Also leaves a member that is cut off or overloaded, and keeps trying if no endpoint serves the first request. */
    public void setMonitor(WatchMonitor monitor) {
        this.monitor = monitor;
    }

    public void setMaxEventBytes(int maxEventBytes) {
        this.maxEventBytes = maxEventBytes;
    }

    /** Reports each revision up to which the receiver has all changes. The first report comes when the stream starts. */
    public void onProgress(LongConsumer progress) {
        this.progress = progress;
    }

    /**
     * Passes on the data of each event with changes, until the receiver returns false.
     *
     * @throws UnavailableException if no endpoint starts the stream, or the thread is interrupted
     * @throws PaxosKvException if a node rejects the watch
     */
    public void read(Predicate<Answer> receiver) {
        List<URI> endpoints = client.pool().endpoints();
        while (true) {
            List<String> rejections = new ArrayList<>();
            for (URI endpoint : endpoints) {
                if (!follow(endpoint, receiver, rejections)) {
                    return;
                }
            }
            if (!rejections.isEmpty()) {
                String text = "no endpoint serves the watch\n  " + String.join("\n  ", rejections);
                if (last == 0 && monitor == null) {
                    throw new UnavailableException(text, 0, "");
                }
                if (monitor == null || rejections.size() == endpoints.size()) {
                    outages.accept(text + "\nretrying");
                }
            }
            backoff.pause(Long.MAX_VALUE);
        }
    }

    /** Returns false if the receiver wants no more events, and true if the stream of this endpoint has ended. */
    private boolean follow(URI endpoint, Predicate<Answer> receiver, List<String> rejections) {
        Call resumed = last == 0 ? call : call.header("Last-Event-ID", Long.toString(last));
        try {
            boolean more = client.stream(endpoint, resumed, (reply, http) -> {
                try {
                    start(endpoint, reply, http);
                    return readEvents(endpoint, reply, receiver, rejections);
                } finally {
                    http.close(); // the certificate of the connection may have expired
                }
            });
            rejections.clear();
            return more;
        } catch (IOException e) {
            if (client.isStopped()) {
                throw new UnavailableException("the watch has ended: " + client.stopReason(), 0, "");
            }
            rejections.add(endpoint + ": " + client.reason(e));
            return true;
        }
    }

    private void start(URI endpoint, HttpReply reply, Http http) throws IOException {
        if (reply.status() != 200) {
            throw rejection(new Answer(
                    endpoint, reply.status(), reply.headers(), reply.body().readNBytes(LONGEST_PROBLEM)));
        }
        requireSameCluster(endpoint, reply.headers().getOrDefault("X-KV-Cluster-Id", cluster));
        WatchMonitor checks = monitor;
        if (checks == null) {
            http.allowSilence(LONGEST_SILENCE);
        } else if (!reply.headers().getOrDefault("Content-Type", "").startsWith("text/event-stream")) {
            throw new IOException("it " + Answer.FOREIGN);
        } else {
            checks.connected();
            http.allowSilence(LONGEST_SILENCE, checks.interval(), () -> checks.silent(endpoint));
        }
    }

    /** The revisions of another cluster do not continue the watch. As after a compaction, the caller must read again. */
    private void requireSameCluster(URI endpoint, String found) {
        if (!cluster.isEmpty() && !cluster.equals(found)) {
            throw new CompactedException(
                    "the watch began in cluster " + cluster + ", but " + endpoint + " belongs to cluster " + found
                            + "; check the endpoints, and read the keys again",
                    0,
                    "compacted");
        }
        cluster = found;
    }

    /** Returns the reason if another endpoint may be able to serve the request, and throws otherwise. */
    private IOException rejection(Answer answer) {
        Problem problem = Problem.of(answer);
        if (answer.status() == 503 || answer.status() == 429 || (monitor != null && monitor.mayPass(problem))) {
            return new IOException(problem.summary());
        }
        throw problem.asException(false);
    }

    private boolean readEvents(URI endpoint, HttpReply reply, Predicate<Answer> receiver, List<String> rejections)
            throws IOException {
        EventReader events = new EventReader(reply.body(), maxEventBytes);
        boolean first = true;
        for (EventReader.Event event = events.next(); event != null; event = events.next()) {
            Answer data = new Answer(endpoint, reply.status(), reply.headers(), event.data());
            // a problem in the middle of a large event continues its line, and so loses its type
            if (event.type().equals("problem") || (event.type().isEmpty() && event.id() == 0)) {
                throw rejection(data);
            }
            if (event.id() > last) { // a lagging member can report less
                if (event.type().isEmpty() && !receiver.test(data)) {
                    return false;
                }
                last = event.id();
                backoff = new Backoff();
                progress.accept(last);
            }
            if (monitor != null && event.type().equals("progress")) {
                monitor.progressed(last);
            }
            if (!first) { // a member that is cut off sends the first event too
                rejections.clear();
            }
            first = false;
        }
        return true;
    }
}
