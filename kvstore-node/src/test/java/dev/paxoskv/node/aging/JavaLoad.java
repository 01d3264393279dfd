package dev.paxoskv.node.aging;

import dev.paxoskv.node.aging.Connection.Kind;
import dev.paxoskv.node.aging.Connection.Names;
import dev.paxoskv.node.cluster.TestCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Makes random calls with a Java client. While less than a third of them were interrupted, each call gets a random moment
 * within the usual time of its kind, at which it is canceled or its connection is cut. The Go and Python clients do the same.
 */
final class JavaLoad<C extends Connection> {
    static final int WORKERS = 4;
    private static final int KEYS = 200;
    private static final long LATEST_MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final List<Kind<C>> weighted = new ArrayList<>();
    private final Map<String, Long> usualNanos = new ConcurrentHashMap<>();
    private final Work work;
    private final Tally tally;

    JavaLoad(List<Kind<C>> kinds, Work work, Tally tally) {
        this.work = work;
        this.tally = tally;
        Predicate<String> wanted = Pattern.compile(work.only()).asPredicate();
        kinds.stream()
                .filter(kind -> wanted.test(kind.name()))
                .forEach(kind -> weighted.addAll(Collections.nCopies(kind.weight(), kind)));
    }

    /** Uses one new connection after the other, until all workers together have done the work. */
    void reconnecting(int worker, Function<SplittableRandom, C> connect) {
        SplittableRandom random = new SplittableRandom(WORKERS * work.seed() + worker);
        while (!weighted.isEmpty()
                && (tally.calls() < work.calls() || tally.total(Tally.CONNECTED) < work.connections())) {
            try (C connection = connect.apply(random)) {
                long left = 1 + random.nextLong(1 + 2 * work.calls() / work.connections());
                do {
                    call(connection, random);
                } while (--left > 0 && connection.cancel());
            }
        }
    }

    /** Uses a connection that stays open, so that its end cannot release what its calls have left. */
    void staying(int worker, C connection) {
        SplittableRandom random = new SplittableRandom(WORKERS * work.seed() + worker);
        while (!weighted.isEmpty() && tally.calls() < work.calls()) {
            call(connection, random);
            connection.cancel();
        }
    }

    /** Returns when the call is complete, or when the caller must interrupt it. */
    private void call(C connection, SplittableRandom random) {
        Kind<C> kind = weighted.get(random.nextInt(weighted.size()));
        // most large answers are interrupted, because they are rare and hold the most
        boolean doomed =
                (random.nextInt(4) > 0 && kind.isLarge()) || 3 * tally.total(Tally.INTERRUPTED) < tally.calls();
        String lock = "lock-" + random.nextInt(100_000);
        Names names = new Names(
                "small/" + random.nextInt(KEYS), random.nextBoolean() && doomed ? AgedCluster.HELD_LOCK : lock);
        long moment = (long) (random.nextDouble() * usualNanos.getOrDefault(kind.name(), LATEST_MOMENT_NANOS));
        long begun = System.nanoTime();
        try {
            kind.start()
                    .apply(connection, names)
                    .get(doomed ? moment : TestCluster.PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
            usualNanos.put(kind.name(), Math.min(LATEST_MOMENT_NANOS, System.nanoTime() - begun));
            tally.add(kind.name(), Tally.OK, 1);
        } catch (ExecutionException failed) {
            tally.failed(kind.name(), String.valueOf(failed.getMessage()));
        } catch (TimeoutException late) {
            if (!doomed) {
                throw new IllegalStateException("a call of the kind " + kind.name() + " got no answer", late);
            }
            tally.add(kind.name(), Tally.INTERRUPTED, 1);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException("interrupted", stopped);
        }
    }

    /** Makes one call of each kind, and closes the connection. Returns the failures. */
    static <C extends Connection> List<String> tryAll(List<Kind<C>> kinds, C connection) {
        List<String> failures = new ArrayList<>();
        try (connection) {
            for (Kind<C> kind : kinds) {
                try {
                    kind.start()
                            .apply(connection, new Names("small/0", "free"))
                            .orTimeout(1, TimeUnit.MINUTES)
                            .join();
                } catch (RuntimeException failed) {
                    failures.add(kind.name() + " fails with " + connection + ": " + failed.getMessage());
                }
                connection.cancel();
            }
        }
        return failures;
    }
}
