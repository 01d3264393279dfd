package dev.paxoskv.node.admission;

import dev.paxoskv.node.replica.request.Limit;
import dev.paxoskv.node.replica.request.RequestException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;

/** Counts what a node has rejected, for each limit. Thread-safe. */
public final class Rejections {
    private final Map<Limit, LongAdder> counts = new EnumMap<>(Limit.class);

    public Rejections() {
        for (Limit limit : Limit.values()) {
            counts.put(limit, new LongAdder());
        }
    }

    public void count(Limit limit) {
        Objects.requireNonNull(counts.get(limit)).increment();
    }

    /** Counts an error that a client gets, if a limit has caused it. */
    public void count(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        Limit limit = cause instanceof RequestException rejection ? rejection.limit() : null;
        if (limit != null) {
            count(limit);
        }
    }

    /** The number since the start of the node. */
    public long total(Limit limit) {
        return Objects.requireNonNull(counts.get(limit)).sum();
    }
}
