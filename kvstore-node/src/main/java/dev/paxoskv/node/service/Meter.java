package dev.paxoskv.node.service;

import dev.paxoskv.node.insight.Traffic;
import dev.paxoskv.node.insight.Usage;
import dev.paxoskv.node.insight.Vitals;
import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.service.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Counts the requests that read or write the store, over all protocols, and knows the streams of watchers. Thread-safe. */
final class Meter {
    /** The limit for the watchers that a report looks at. */
    private static final int MAX_WATCHERS = 20_000;

    private final KeyValueService node;
    private final Vitals vitals = new Vitals(System::nanoTime);
    private final Traffic traffic =
            new Traffic(System.nanoTime(), bound -> ThreadLocalRandom.current().nextInt(bound));
    private final Set<Subscription<?>> streams = ConcurrentHashMap.newKeySet();

    Meter(KeyValueService node) {
        this.node = node;
    }

    Vitals vitals() {
        return vitals;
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
                            outcome,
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

    Usage usage(Usage.Question question) {
        return Usage.of(
                traffic,
                System.nanoTime(),
                streams.stream().flatMap(Subscription::watched).limit(MAX_WATCHERS),
                question);
    }
}
