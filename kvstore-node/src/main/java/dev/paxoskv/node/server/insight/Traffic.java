package dev.paxoskv.node.server.insight;

import dev.paxoskv.node.server.browse.Place;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A random sample of the recent requests of a node, and its last slow ones. Thread-safe.
 *
 * <p>A request that is not in the sample costs a random number: no lock and no allocation. The share of the others falls with the load, so
 * that about {@link #PER_SECOND} remain. Each stands for those that were left out. Unlike counters for the top keys, samples can be grouped by any
 * prefix, and filtered for any user, afterwards.
 */
public final class Traffic {
    /** The time that a report covers. */
    public static final int WINDOW_SECONDS = 60;

    static final int PER_SECOND = 100;
    static final int MAX_SAMPLES = 8192;
    static final int MAX_KEY_BYTES = 256;
    static final int MAX_SLOW = 64;
    private static final int SLOW_PER_SECOND = 8;
    private static final int SAMPLES_OF_TXN = 4;
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** A read is as likely to be sampled as one request for each such part of its answer, so that rare large lists are not missed. */
    private static final int BYTES_OF_REQUEST = 16 << 10;

    private final IntUnaryOperator dice;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Deque<Usage.Slow> slow = new ArrayDeque<>();

    /** One of this number of requests is sampled. */
    private volatile int stride = 1;

    private volatile long periodStart;
    private volatile int slowLeft = SLOW_PER_SECOND;
    private int taken;
    private long represented;

    /** The samples are complete since this time. */
    private long since;

    enum Kind {
        READ,
        WRITE,
        /** Events for a watcher. They are no request, so only their bytes count. */
        EVENTS
    }

    /**
     * An operation that stands for {@code weight} of them.
     *
     * @param place null if it has no key
     */
    record Sample(
            long time,
            long weight,
            Kind kind,
            long bytes,
            @Nullable Place place,
            Client client) {}

    /** The samples of a number of seconds, and the slow requests. */
    record Recent(List<Sample> samples, double seconds, List<Usage.Slow> slow) {}

    /**
     * Creates an empty sample. All times are those of {@link System#nanoTime()}.
     *
     * @param dice returns a random number from 0 up to its argument, exclusive; on any thread
     */
    public Traffic(long now, IntUnaryOperator dice) {
        this.dice = dice;
        periodStart = now;
        since = now;
    }

    /** Decides about a request: returns the weight with which to {@link #add} it, or 0. */
    public int weigh(long now, long readBytes) {
        if (now - periodStart >= SECOND) {
            nextPeriod(now);
        }
        int oneOf = (int) Math.max(1, stride / cost(readBytes));
        return oneOf == 1 || dice.applyAsInt(oneOf) == 0 ? oneOf : 0;
    }

    private static long cost(long readBytes) {
        return 1 + readBytes / BYTES_OF_REQUEST;
    }

    private synchronized void nextPeriod(long now) {
        long elapsed = now - periodStart;
        if (elapsed >= SECOND) {
            stride = (int) Math.max(1, Math.ceil((double) represented * SECOND / elapsed / PER_SECOND));
            taken = 0;
            represented = 0;
            slowLeft = SLOW_PER_SECOND;
            periodStart = now;
        }
    }

    /** Adds a request. Of a large transaction, it takes a random operation from each of a few parts. */
    public void add(Operation request, boolean write, long readBytes, Client client, int weight, long now) {
        List<Operation> all = operations(request, write);
        int parts = Math.min(SAMPLES_OF_TXN, all.size());
        for (int part = 0; part < parts; part++) {
            int from = all.size() * part / parts;
            int size = all.size() * (part + 1) / parts - from;
            Operation one = all.get(from + dice.applyAsInt(size));
            long bytes = write ? bytes(one) : readBytes / all.size();
            add(
                    new Sample(now, (long) weight * size, write ? Kind.WRITE : Kind.READ, bytes, placeOf(one), client),
                    Math.min(stride, weight * cost(readBytes)));
        }
    }

    /** Adds events that were sent to a watcher. */
    public void addEvents(Usage.Watched watcher, long bytes, int weight, long now) {
        add(
                new Sample(now, weight, Kind.EVENTS, bytes, watcher.place(), watcher.client()),
                Math.min(stride, weight * cost(bytes)));
    }

    private synchronized void add(Sample sample, long requests) {
        if (samples.size() == MAX_SAMPLES) {
            since = samples.removeFirst().time();
        }
        samples.addLast(sample);
        represented += requests;
        if (++taken > 3 * PER_SECOND / 2) { // the load rises
            taken = PER_SECOND;
            stride = (int) Math.min(Integer.MAX_VALUE, 2L * stride);
        }
    }

    /** Whether to {@link #addSlow add} a request that took this long. During an overload, most are left out. */
    public boolean wantsSlow(long nanos) {
        return nanos >= SLOW_NANOS && slowLeft > 0;
    }

    /** Adds a slow request. */
    public void addSlow(Operation request, boolean write, Client client, Served how) {
        Usage.Slow entry = new Usage.Slow(
                how.endMillis(),
                how.member(),
                how.operation(),
                placeOf(operations(request, write).getFirst()),
                client,
                Vitals.millis(how.nanos()),
                how.outcome(),
                how.stages());
        synchronized (this) {
            slowLeft = slowLeft - 1;
            slow.addFirst(entry);
            if (slow.size() > MAX_SLOW) {
                slow.removeLast();
            }
        }
    }

    /** How a request went. */
    public record Served(long endMillis, String member, String operation, long nanos, String outcome, String stages) {}

    Recent recent(long now) {
        List<Sample> all;
        List<Usage.Slow> slowest;
        long nanos;
        synchronized (this) {
            all = new ArrayList<>(samples);
            slowest = List.copyOf(slow);
            nanos = Math.clamp(now - since, SECOND, WINDOW_SECONDS * SECOND);
        }
        all.removeIf(sample -> now - sample.time() > nanos);
        return new Recent(all, (double) nanos / SECOND, slowest);
    }

    /** The writes or the reads that a request asks for if its conditions hold, else if they do not. Never empty. */
    private static List<Operation> operations(Operation request, boolean write) {
        List<Operation> found = new ArrayList<>();
        collect(request, write, found);
        return found.isEmpty() ? List.of(request) : found;
    }

    private static void collect(Operation operation, boolean write, List<Operation> found) {
        if (operation instanceof Txn txn) {
            int before = found.size();
            txn.success().forEach(each -> collect(each, write, found));
            if (found.size() == before) {
                txn.failure().forEach(each -> collect(each, write, found));
            }
        } else if (!write || !(operation instanceof Range)) {
            found.add(operation);
        }
    }

    private static int bytes(Operation operation) {
        return switch (operation) {
            case Put put -> put.key().length + put.value().length;
            case TokenWrite write -> write.key().length + write.value().length;
            case Operation _ -> 0;
        };
    }

    private static @Nullable Place placeOf(Operation operation) {
        return switch (operation) {
            case Put put -> place(put.key(), false);
            case TokenWrite write -> place(write.key(), false);
            case Range range -> place(range.key(), range.rangeEnd());
            case DeleteRange delete -> place(delete.key(), delete.rangeEnd());
            case Operation _ -> null;
        };
    }

    /** A range that is no prefix counts for its first key. */
    private static Place place(byte[] key, byte[] rangeEnd) {
        boolean everything = key.length == 1 && key[0] == 0 && Arrays.equals(key, rangeEnd);
        return everything ? new Place(new byte[0], true) : place(key, Arrays.equals(rangeEnd, Keys.prefixEnd(key)));
    }

    /** A long key counts for its start. */
    static Place place(byte[] key, boolean prefix) {
        return key.length > MAX_KEY_BYTES ? new Place(Arrays.copyOf(key, MAX_KEY_BYTES), true) : new Place(key, prefix);
    }
}
