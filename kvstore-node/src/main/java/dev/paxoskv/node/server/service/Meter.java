package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.insight.FlowLoad;
import dev.paxoskv.node.server.insight.Traffic;
import dev.paxoskv.node.server.insight.Usage;
import dev.paxoskv.node.server.insight.Vitals;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Counts the requests that read or write the store, over all protocols, and knows the streams of watchers. Thread-safe. */
final class Meter {
    /** The limit for the watchers that a report looks at. */
    private static final int MAX_WATCHERS = 20_000;

    private final ReplicatedStore node;
    private final Turns turns;
    private final Vitals vitals = new Vitals(System::nanoTime);
    private final Traffic traffic = newTraffic();

    /** Apart from the requests, which many watchers would crowd out of the sample. */
    private final Traffic events = newTraffic();

    private final Set<Subscription<?>> streams = ConcurrentHashMap.newKeySet();

    Meter(ReplicatedStore node, Turns turns) {
        this.node = node;
        this.turns = turns;
    }

    private static Traffic newTraffic() {
        return new Traffic(
                System.nanoTime(), bound -> ThreadLocalRandom.current().nextInt(bound));
    }

    Vitals vitals() {
        return vitals;
    }

    /** The flows that were delayed or rejected lately, the worst first. */
    List<FlowLoad> flows() {
        return turns.flows();
    }

    /** The open streams. */
    Set<Subscription<?>> streams() {
        return streams;
    }

    /** Runs for each request, so the usual case takes no lock and allocates nothing. */
    void ended(
            RequestContext request, Operation operation, boolean write, Recorder kind, Outcome outcome, long started) {
        long now = System.nanoTime();
        long nanos = now - started;
        vitals.served(
                write,
                outcome == Outcome.UNAVAILABLE || outcome == Outcome.UNKNOWN || outcome == Outcome.FAILED,
                nanos);
        int weight = traffic.weigh(now, request.sentBytes());
        if (weight > 0) {
            traffic.add(operation, write, request.sentBytes(), request.client(kind.api()), weight, now);
        }
        if (traffic.wantsSlow(nanos)) {
            traffic.addSlow(
                    operation,
                    write,
                    request.client(kind.api()),
                    new Traffic.Served(
                            System.currentTimeMillis(),
                            node.status().name(),
                            kind.operation(),
                            nanos,
                            outcome.name().toLowerCase(Locale.ROOT),
                            request.stages()));
        }
    }

    /** Counts the keys and values of a reply as read by a request. */
    static <R extends Reply> R sent(RequestContext request, R reply) {
        if (reply instanceof Reply.RangeReply range) {
            for (KeyValue entry : range.kvs()) {
                sent(request, entry);
            }
        } else if (reply instanceof Reply.TxnReply txn) {
            for (Reply each : txn.responses()) {
                sent(request, each);
            }
        }
        return reply;
    }

    static KeyValue sent(RequestContext request, KeyValue entry) {
        request.sent((long) entry.key().length + entry.value().length);
        return entry;
    }

    /** Counts the keys and values of events as read by the client of a stream. The usual case takes no lock. */
    void delivered(RequestContext stream, WatchRequest watch, List<KeyChange> changes) {
        long bytes = 0;
        for (KeyChange change : changes) {
            KeyValue previous = watch.previous() ? change.previous() : null;
            bytes += change.key().length
                    + change.version().value().length
                    + (previous == null ? 0 : previous.value().length);
        }
        stream.sent(bytes);
        long now = System.nanoTime();
        int weight = events.weigh(now, bytes);
        if (weight > 0) {
            events.addEvents(Usage.Watched.of(watch.from(), watch.to(), stream.client("watch")), bytes, weight, now);
        }
    }

    Usage usage(Usage.Question question) {
        long now = System.nanoTime();
        Stream<Usage.Watched> watchers =
                streams.stream().flatMap(Subscription::watched).limit(MAX_WATCHERS);
        return Usage.merge(
                List.of(Usage.of(traffic, now, Stream.empty(), question), Usage.of(events, now, watchers, question)),
                question.limit());
    }
}
