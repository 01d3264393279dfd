package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Counts and logs what a node has rejected, for each limit. Thread-safe. */
public final class Rejections {
    private static final Logger LOG = Logger.getLogger(Rejections.class);
    private static final long LOG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Limit, Count> counts = new EnumMap<>(Limit.class);
    private final LongSupplier nanoTime;

    private record Count(LongAdder total, AtomicLong recentUntil, AtomicLong nextLog) {}

    public Rejections() {
        this(System::nanoTime);
    }

    Rejections(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        long now = nanoTime.getAsLong();
        for (Limit limit : Limit.values()) {
            counts.put(limit, new Count(new LongAdder(), new AtomicLong(now), new AtomicLong(now)));
        }
    }

    public void count(Limit limit) {
        Count count = of(limit);
        long now = nanoTime.getAsLong();
        count.total().increment();
        count.recentUntil().set(now + RECENT_NANOS);
        long due = count.nextLog().get();
        if (now - due >= 0 && count.nextLog().compareAndSet(due, now + LOG_PAUSE_NANOS)) {
            LOG.warnf(
                    "rejecting requests because %s (limit %s); %d rejected since the start",
                    limit.cause(), limit.label(), total(limit));
        }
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
        return of(limit).total().sum();
    }

    /** The sum for the limits of the node itself. The limit of a class is intended, and no overload. */
    public long overloaded() {
        return ofNode().mapToLong(this::total).sum();
    }

    /** The limits of the node itself that have rejected something in the last minute. */
    public List<Limit> recent() {
        long now = nanoTime.getAsLong();
        return ofNode().filter(limit -> of(limit).recentUntil().get() - now > 0).toList();
    }

    private static Stream<Limit> ofNode() {
        return Stream.of(Limit.values()).filter(limit -> limit != Limit.CLASS);
    }

    private Count of(Limit limit) {
        return Objects.requireNonNull(counts.get(limit));
    }
}
