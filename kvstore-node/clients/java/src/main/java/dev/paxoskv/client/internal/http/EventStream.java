package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.retry.RetryPolicy;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The events of a watch, from the first of several endpoints that serves them. When a connection breaks, it continues at the
 * next endpoint after the last event that it has received. Used by one thread; an interrupt ends it.
 */
public final class EventStream {
    /** A node sends something every 15 seconds. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(45);

    /** The time for the source of a token to replace one that has expired. */
    private static final Duration TOKEN_PATIENCE = Duration.ofSeconds(30);

    private static final int LONGEST_PROBLEM = 64 << 10;

    private final RestClient client;
    private final Call call;
    private final WatchMonitor monitor;
    private final Listener listener;
    private int maxEventBytes = 1 << 30;
    private final RetryPolicy retries = RetryPolicy.ofClient();
    private long last;
    private String cluster;
    private boolean persistent = true;
    private boolean served;
    private @Nullable Long tokenRejected;

    /** Learns how the stream is doing, in its thread. Each method can end it by throwing. */
    public interface Listener {
        /** Gets the reasons each time that no endpoint continues the stream. */
        void outage(String reasons);

        /** Gets the revision of the member at which the stream starts or continues. */
        default void connected(long revision) {}

        /** Gets, after each event, the revision up to which the receiver has all changes. */
        default void progress(long revision) {}

        /** Tells that the member is ready, and has nothing to send. */
        default void idle() {}

        /** Tells that the stream has left its member. */
        default void broken(UnavailableException reason) {}
    }

    /** Creates a stream in the cluster that the client knows now; {@link #read} opens it. */
    public EventStream(RestClient client, Call call, WatchMonitor monitor, Listener listener) {
        this.client = client;
        this.call = call;
        this.monitor = monitor;
        this.listener = listener;
        cluster = client.routes().cluster();
    }

    /** Gives up if no endpoint starts the stream. It is for callers that have not yet reached the cluster. */
    public void requireStart() {
        persistent = false;
    }

    public void setMaxEventBytes(int maxEventBytes) {
        this.maxEventBytes = maxEventBytes;
    }

    /**
     * Passes on the data of each event with changes, until the receiver returns false.
     *
     * @throws UnavailableException if a required start fails, or the thread is interrupted
     * @throws PaxosKvException if a node rejects the watch
     */
    public void read(Predicate<Answer> receiver) {
        while (true) {
            Rejections rejections = new Rejections(client);
            Round round = new Round(client, rejections);
            served = false;
            for (Route route = next(round); route != null; route = served ? null : next(round)) {
                if (!follow(route, receiver, rejections)) {
                    return;
                }
                listener.broken(new UnavailableException(
                        "the watch has left " + route.endpoint(), 0, rejections.code(), rejections.cause()));
            }
            if (client.isStopped()) {
                throw new UnavailableException("the watch has ended: " + client.stopReason(), 0, "");
            }
            if (!served) {
                reportOutage(rejections);
            }
            retries.pause();
        }
    }

    private @Nullable Route next(Round round) {
        return round.next(new Deadline(client.limits()), persistent);
    }

    private void reportOutage(Rejections rejections) {
        String text = "no endpoint serves the watch" + rejections.lines();
        if (!persistent) {
            throw new UnavailableException(text, 0, "", rejections.cause());
        }
        if (rejections.showAnotherCluster()) {
            client.routes().forgetCluster(client.routes().cluster()); // the next round finds its id
        } else {
            listener.outage(text + "\nretrying");
        }
    }

    /** Returns false if the receiver wants no more events, and true if the stream of this member has ended. */
    private boolean follow(Route route, Predicate<Answer> receiver, Rejections rejections) {
        Call resumed = last == 0 ? call : call.header("Last-Event-ID", Long.toString(last));
        try {
            return client.stream(route, client.routes().forCluster(resumed), (reply, http) -> {
                try {
                    if (reply.status() == 410) { // a restored cluster lacks the revision whatever its retention is
                        requireSameCluster(
                                route.endpoint(), reply.headers().getOrDefault(Routes.CLUSTER_HEADER, cluster));
                    }
                    if (reply.status() != 200) {
                        byte[] problem = reply.body().readNBytes(LONGEST_PROBLEM);
                        rejections.add(
                                route, passing(new Answer(route.endpoint(), reply.status(), reply.headers(), problem)));
                        return true;
                    }
                    start(route, reply, http);
                    return readEvents(route, reply, receiver, rejections);
                } finally {
                    http.close(); // the certificate of the connection may have expired
                }
            });
        } catch (IOException e) {
            rejections.add(route, e);
            return true;
        }
    }

    private void start(Route route, HttpReply reply, Http http) throws IOException {
        if (!reply.headers().getOrDefault("Content-Type", "").startsWith("text/event-stream")) {
            throw new IOException("it " + Answer.FOREIGN);
        }
        requireSameCluster(route.endpoint(), reply.headers().getOrDefault(Routes.CLUSTER_HEADER, cluster));
        client.routes().learnCluster(cluster);
        persistent = true;
        String header = reply.headers().getOrDefault("X-KV-Revision", "");
        long revision = header.matches("\\d{1,18}") ? Long.parseLong(header) : 0;
        tokenRejected = null;
        monitor.connected(revision);
        listener.connected(revision);
        http.allowSilence(LONGEST_SILENCE, monitor.interval(), () -> {
            monitor.silent(route);
            served = true;
            listener.idle();
        });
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
    private Problem passing(Answer answer) {
        Problem problem = Problem.of(answer);
        if (answer.status() >= 500 || answer.status() == 429 || problem.isPassing() || awaitsToken(problem)) {
            return problem;
        }
        throw problem.asException(false);
    }

    private boolean awaitsToken(Problem problem) {
        if (!persistent || !problem.code().equals("invalid_token")) {
            return false;
        }
        long since = Objects.requireNonNullElse(tokenRejected, System.nanoTime());
        tokenRejected = since;
        return System.nanoTime() - since < TOKEN_PATIENCE.toNanos();
    }

    private boolean readEvents(Route route, HttpReply reply, Predicate<Answer> receiver, Rejections rejections)
            throws IOException {
        EventReader events = new EventReader(reply.body(), maxEventBytes);
        boolean first = true;
        long waitingSince = System.nanoTime();
        for (EventReader.Event event = events.next(); event != null; event = events.next()) {
            Answer data = new Answer(route.endpoint(), reply.status(), reply.headers(), event.data());
            // a problem in the middle of a large event continues its line, and so loses its type
            if (event.type().equals("problem") || (event.type().isEmpty() && event.id() == 0)) {
                rejections.add(route, passing(data));
                return true;
            }
            if (event.id() > last) { // a lagging member can report less
                if (event.type().isEmpty() && !receiver.test(data)) {
                    return false;
                }
                last = event.id();
                retries.reset();
            }
            if (event.type().isEmpty()) {
                monitor.changed(event.id());
            } else if (event.type().equals("progress")) {
                monitor.progressed(last, System.nanoTime() - waitingSince);
            }
            listener.progress(last);
            served |= !first; // a member that is cut off sends the first event too
            first = false;
            waitingSince = System.nanoTime();
        }
        client.routes().avoid(route);
        served = true;
        return true;
    }
}
